package org.ordeal.explore.search;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.ImageResult;
import org.ordeal.explore.recovery.Recoverer;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Confirmation;
import org.ordeal.explore.results.FailureGroup.Story;
import org.ordeal.explore.search.Image.MissingWrite;
import org.ordeal.explore.search.Shrinker.Shrunk;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;

/**
 * The failing images, grouped by anomaly and cause. The helper proposes groups, and only the
 * process confirms one. The cause is the set of kinds of write that the shrunk image lacks.
 *
 * <p>Each {@linkplain ImageResult#independent independent} anomaly of an image joins a group of its
 * own, and a group takes only images with the same damage to the same kind of file. A violation can
 * still hide a second cause, an anomaly that seems to follow from it, or a check that it cut short.
 * So the image is recovered again with the writes of the violation's cause given back, and is
 * judged like any other. Thread-safe, but only one thread may use the process.
 */
public final class FailingImages {

  /** Images that the process is given before a proposal counts as not confirmed. */
  private static final int MAX_TRIES = 3;

  /**
   * If a cause needs no loss, the first so many images are tested for another, then one in so many.
   */
  private static final int RETEST = 8;

  /** A group and its smallest image. */
  public record Kept(FailureGroup group, Image image) {}

  private record FailingImage(Image image, ImageAnomaly anomaly) {}

  private static final class ImageGroup {
    Shrunk smallest;
    Confirmation standing;
    final List<Image> untried = new ArrayList<>();
    int tries;
    long images = 1;
    boolean awaitsShrinking;

    ImageGroup(Shrunk smallest, Confirmation standing) {
      this.smallest = smallest;
      this.standing = standing;
    }

    ImageAnomaly anomaly() {
      return smallest.anomaly();
    }

    List<String> cause() {
      return smallest.image().kinds();
    }

    /** Returns whether an image lacks writes of this group's kinds, and has the group's damage. */
    boolean explains(Image expanded, ImageAnomaly shown) {
      List<String> cause = cause();
      Image suspect =
          expanded.with(expanded.losses().stream().filter(l -> cause.contains(l.kind())).toList());
      return suspect.kinds().containsAll(cause) && isAlike(suspect, shown);
    }

    /** A cause that needs a torn page or an empty file does not explain an image without one. */
    boolean isAlike(Image image, ImageAnomaly shown) {
      return anomaly().details().observed() == shown.details().observed()
          && damage(image).containsAll(damage(smallest.image()));
    }

    FailureGroup told(String directory) {
      Story story = smallest.image().story(anomaly());
      List<String> cause =
          smallest.image().losses().stream()
              .map(MissingWrite::describe)
              .distinct()
              .sorted()
              .toList();
      return new FailureGroup(
          anomaly(), standing, cause, images, smallest.complete(), story, directory, null);
    }
  }

  private final Recoverer process;
  private final BooleanSupplier inTime;
  private final Consumer<String> news;
  private final List<ImageGroup> groups = new ArrayList<>();

  /** Violations whose images the process has yet to recover without their causes. */
  private final Deque<FailingImage> unhealed = new ArrayDeque<>();

  private final Map<AnomalyKind, Object> shrinking = new ConcurrentHashMap<>();

  /**
   * Begins without groups.
   *
   * @param inTime whether there is still time for shrinking
   * @param news takes a line when a group is confirmed
   */
  public FailingImages(Recoverer process, BooleanSupplier inTime, Consumer<String> news) {
    this.process = process;
    this.inTime = inTime;
    this.news = news;
  }

  /**
   * Returns the top folders in which an image lacks writes, with the damage beyond a plain loss.
   */
  private static Set<String> damage(Image image) {
    ImageEvidence evidence = image.evidence();
    Set<String> damage = new HashSet<>();
    for (LostWrite write : evidence.writes()) {
      damage.add(topFolder(write.path()) + ": " + WriteDamage.LOST);
      damage.add(topFolder(write.path()) + ": " + write.damage());
    }
    evidence.emptyFiles().forEach(file -> damage.add(topFolder(file) + ": an empty file"));
    return damage;
  }

  private static String topFolder(String path) {
    return path.replaceFirst("/.*", "");
  }

  /** Returns whether a process has shown a violation in a shrunk image. */
  synchronized boolean hasFailure() {
    return groups.stream()
        .filter(group -> group.standing == Confirmation.CONFIRMED && group.smallest.complete())
        .anyMatch(group -> !group.anomaly().waived());
  }

  /** Takes an outcome of the helper, and shrinks the image with it if the cause may be new. */
  public void proposed(Recoverer helper, Image image, ImageResult outcome)
      throws IOException, InterruptedException {
    for (ImageAnomaly anomaly : outcome.independent()) {
      Optional<ImageGroup> group;
      // Many lanes meet a common failure at once. One shrinks it; the others may have another
      // cause.
      synchronized (shrinking.computeIfAbsent(anomaly.kind(), _ -> new Object())) {
        group = count(image, anomaly, g -> !g.awaitsShrinking);
        if (group.isEmpty()) {
          shrink(helper, image, anomaly);
        }
      }
      Image healed = healed(image, anomaly).orElse(null);
      if (healed != null) {
        proposed(helper, healed, helper.recover(healed, healed.moment()));
      } else if (group.filter(this::retest).isPresent()
          && !shows(helper, image.with(List.of()), group.get())) {
        // A cause that needs no loss explains only an image that also fails without its losses.
        shrink(helper, image, anomaly);
      }
    }
  }

  private synchronized boolean retest(ImageGroup group) {
    boolean due = group.images < RETEST || group.images % RETEST == 0;
    return due && !group.anomaly().waived() && inTime.getAsBoolean();
  }

  /**
   * Returns an image without the causes of a violation. It is empty if the image has no such loss
   * to give back, or if there is no time to shrink what it would show.
   */
  private synchronized Optional<Image> healed(Image image, ImageAnomaly anomaly) {
    List<String> causes =
        explaining(image, anomaly)
            .filter(group -> group.smallest.complete())
            .flatMap(group -> group.cause().stream())
            .toList();
    List<MissingWrite> rest = new ArrayList<>(image.losses());
    boolean smaller = !anomaly.waived() && rest.removeIf(loss -> causes.contains(loss.kind()));
    return smaller && inTime.getAsBoolean() ? Optional.of(image.with(rest)) : Optional.empty();
  }

  private Stream<ImageGroup> explaining(Image image, ImageAnomaly anomaly) {
    Image expanded = image.expanded();
    return groups.stream()
        .filter(group -> group.anomaly().resembles(anomaly))
        .filter(group -> anomaly.waived() || group.explains(expanded, anomaly));
  }

  /** Counts an image for the first group that can explain it. */
  private synchronized Optional<ImageGroup> count(
      Image image, ImageAnomaly anomaly, Predicate<ImageGroup> eligible) {
    Optional<ImageGroup> first = explaining(image, anomaly).filter(eligible).findFirst();
    first.ifPresent(group -> join(group, image));
    return first;
  }

  private static void join(ImageGroup group, Image image) {
    group.images++;
    if (group.standing != Confirmation.CONFIRMED
        && group.tries + group.untried.size() < MAX_TRIES) {
      group.untried.add(image);
    }
  }

  private void shrink(Recoverer helper, Image image, ImageAnomaly anomaly)
      throws IOException, InterruptedException {
    Shrunk shrunk = new Shrunk(image, anomaly, false);
    try {
      shrunk = new Shrinker(helper, inTime, image, anomaly).shrink();
    } finally {
      ImageGroup group = new ImageGroup(shrunk, Confirmation.PROPOSED);
      group.untried.add(shrunk.image());
      add(group);
    }
  }

  /**
   * Adds a group, or merges it into that of the same anomaly, cause and damage. The cause of a
   * large image is not known yet, so its group takes no shrunk group in, and replaces none.
   */
  private synchronized void add(ImageGroup group) {
    for (ImageGroup same : groups) {
      if (same.anomaly().resembles(group.anomaly())
          && same.awaitsShrinking == group.awaitsShrinking
          && (group.anomaly().waived()
              || (same.cause().equals(group.cause())
                  && same.isAlike(group.smallest.image(), group.anomaly())))) {
        same.images += group.images - 1;
        join(same, group.smallest.image());
        if (group.standing == Confirmation.CONFIRMED && same.standing != Confirmation.CONFIRMED) {
          same.smallest = group.smallest;
          same.standing = Confirmation.CONFIRMED;
          same.untried.clear();
          dropExplainedBy(same);
        }
        return;
      }
    }
    groups.add(group);
  }

  /** Takes an outcome of the process. Shrinking is left to {@link #work}. */
  public void shown(Image image, ImageResult outcome) {
    outcome.independent().forEach(anomaly -> shown(image, anomaly));
  }

  private synchronized void shown(Image image, ImageAnomaly anomaly) {
    unhealed.add(new FailingImage(image, anomaly));
    if (count(image, anomaly, g -> g.standing == Confirmation.CONFIRMED).isEmpty()) {
      Shrunk whole = new Shrunk(image, anomaly, image.losses().isEmpty());
      ImageGroup group = new ImageGroup(whole, Confirmation.CONFIRMED);
      group.awaitsShrinking = !anomaly.waived() && !whole.complete();
      add(group);
      news.accept(anomaly.describe());
    }
  }

  /**
   * Does the most urgent work of the process: tries a proposal, shrinks what it has found, or
   * recovers one of its images without the cause that shrinking has named.
   *
   * @param helper shrinks in place of the process where both agree; null if there is none
   * @return false if there was none
   */
  public boolean work(@Nullable Recoverer helper, boolean mayShrink)
      throws IOException, InterruptedException {
    Optional<ImageGroup> proposal = first(group -> !group.untried.isEmpty() && group.tries == 0);
    Optional<ImageGroup> large =
        first(group -> mayShrink && group.awaitsShrinking && inTime.getAsBoolean());
    if (proposal.isEmpty() && large.isPresent()) {
      ImageGroup group = large.get();
      Image image = group.smallest.image();
      Shrunk shrunk = null;
      if (helper != null && shows(helper, image, group)) {
        shrunk = new Shrinker(helper, inTime, image, group.anomaly()).shrink();
      }
      if (shrunk == null || !shows(process, shrunk.image(), group)) {
        shrunk = new Shrinker(process, inTime, image, group.anomaly()).shrink();
      }
      synchronized (this) {
        groups.remove(group);
        group.smallest = shrunk;
        group.awaitsShrinking = false;
        add(group);
      }
      return true;
    }
    proposal = proposal.or(() -> first(group -> !group.untried.isEmpty()));
    if (proposal.isPresent()) {
      confirm(proposal.get());
      return true;
    }
    while (!unhealed.isEmpty() && first(group -> group.awaitsShrinking).isEmpty()) {
      FailingImage next = unhealed.remove();
      Image healed = healed(next.image, next.anomaly).orElse(null);
      if (healed != null) {
        shown(healed, process.recover(healed, healed.moment()));
        return true;
      }
    }
    return false;
  }

  private static boolean shows(Recoverer recoverer, Image image, ImageGroup group)
      throws IOException, InterruptedException {
    return recoverer.recover(image, image.moment()).like(group.anomaly()).isPresent();
  }

  private synchronized Optional<ImageGroup> first(Predicate<ImageGroup> wanted) {
    return groups.stream().filter(wanted).min(order());
  }

  private static Comparator<ImageGroup> order() {
    return Comparator.comparing((ImageGroup group) -> group.anomaly().waived())
        .thenComparingInt(group -> group.anomaly().rank());
  }

  private void confirm(ImageGroup group) throws IOException, InterruptedException {
    Image image;
    synchronized (this) {
      image = group.untried.removeFirst();
      group.tries++;
    }
    ImageResult outcome = process.recover(image, image.moment());
    Optional<ImageAnomaly> shown = outcome.like(group.anomaly());
    synchronized (this) {
      group.standing = shown.isPresent() ? Confirmation.CONFIRMED : Confirmation.NOT_CONFIRMED;
      if (shown.isPresent()) {
        boolean shrunk = group.tries == 1 && group.smallest.complete();
        group.smallest = new Shrunk(image, shown.get(), shrunk);
        group.awaitsShrinking = !shrunk && !shown.get().waived();
        if (group.awaitsShrinking) {
          unhealed.add(new FailingImage(image, shown.get()));
        }
        group.untried.clear();
        news.accept(shown.get().describe());
        dropExplainedBy(group);
      }
      outcome.independent().stream()
          .filter(anomaly -> !anomaly.resembles(group.anomaly()))
          .forEach(anomaly -> shown(image, anomaly));
    }
  }

  /**
   * Drops the large images of the process that a shrunk group explains, instead of shrinking them.
   */
  private synchronized void dropExplainedBy(ImageGroup group) {
    groups.removeIf(
        large ->
            group.smallest.complete()
                && large.awaitsShrinking
                && large.anomaly().resembles(group.anomaly())
                && group.explains(large.smallest.image().expanded(), large.anomaly()));
  }

  /** Drops all large images that a shrunk group explains, when a search ends early. */
  synchronized void dropExplained() {
    List.copyOf(groups).forEach(this::dropExplainedBy);
  }

  /** Returns the groups, the worst first, each with the name of a directory for its image. */
  public synchronized List<Kept> groups() {
    List<Kept> kept = new ArrayList<>();
    for (ImageGroup group :
        groups.stream()
            .sorted(
                Comparator.comparing((ImageGroup group) -> group.standing).thenComparing(order()))
            .toList()) {
      String directory = "images/%d-%s".formatted(kept.size() + 1, group.anomaly().kind().id());
      kept.add(new Kept(group.told(directory), group.smallest.image()));
    }
    return kept;
  }
}
