package org.ordeal.explore.search;

import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.anomaly.LostWrite.WriteDamage.BLANK_START;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.Moment;
import org.ordeal.explore.results.FailureGroup.Story;
import org.ordeal.explore.results.Timeline;
import org.ordeal.explore.results.Timeline.Lane;
import org.ordeal.explore.results.Timeline.Sign;
import org.ordeal.explore.results.Timeline.Tick;
import org.ordeal.explore.search.Image.MissingWrite;
import org.ordeal.faults.disk.crash.CrashImage;
import org.ordeal.faults.disk.crash.CrashPoint;
import org.ordeal.faults.disk.crash.DiskEvent;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.UnsyncedWrite;
import org.ordeal.faults.disk.crash.UnsyncedWrite.WriteKind;
import org.ordeal.faults.disk.trace.Page;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;

/** An image by the rules of the fault disk. */
record Crash(Recording recording, CrashPoint point, CrashImage image) implements Image {

  private static final int MAX_TOLD = 12;
  private static final int MAX_DRAWN = 3;
  private static final int EVENTS_BEFORE = 12;

  @Override
  public void writeTo(Path directory) throws IOException {
    point.store(image).writeTo(directory);
  }

  @Override
  public Moment moment() {
    if (recording.first != null) {
      // A recovery acknowledges nothing, and may lose nothing that the first crash has left.
      return recording.first.moment();
    }
    int any = Ledger.NEVER;
    int log = Ledger.NEVER;
    for (UnsyncedWrite write : lostWrites()) {
      any = Math.min(any, write.event());
      // A lost name may be that of a directory above the log.
      if (write.kind() == WriteKind.METADATA || recording.holdsMessages(write.path())) {
        log = Math.min(log, write.event());
      }
    }
    boolean intact = log == Ledger.NEVER || logOf(image) == logOf(point.losing(List.of()));
    return new Moment(image.point(), any, intact ? Ledger.NEVER : log);
  }

  private long logOf(CrashImage one) {
    return point.store(one).only(recording::holdsMessages).hash();
  }

  /** Returns the first event that it lacks in a kind of file, or {@link Ledger#NEVER}. */
  int firstLost(FileKind kind) {
    return (image.lost().isEmpty() ? Stream.<UnsyncedWrite>empty() : lostWrites().stream())
        .filter(write -> recording.kindOf(write.path()) == kind)
        .map(UnsyncedWrite::event)
        .reduce(Ledger.NEVER, Math::min);
  }

  boolean lacks(FileKind kind) {
    return firstLost(kind) != Ledger.NEVER;
  }

  /** Returns the bytes of a regular file; -1 if there is none. */
  long sizeOf(String path) {
    var content = point.store(image).files().get(path);
    return content == null ? -1 : content.size();
  }

  private List<UnsyncedWrite> lostWrites() {
    return point.lost(image).stream().map(point.writes()::get).toList();
  }

  @Override
  public List<MissingWrite> losses() {
    Set<Integer> lost = point.lost(image);
    Set<Integer> named = Set.copyOf(image.lost());
    // Of the versions of a page, the first lost one stands for all.
    Predicate<Integer> implied =
        write -> {
          int needs = point.writes().get(write).needs();
          return named.contains(needs) && point.writes().get(needs).page() >= 0;
        };
    return Stream.concat(
            image.lost().stream().filter(implied.negate()).map(write -> loss(write, false)),
            image.torn().stream().map(tear -> loss(tear.write(), true)))
        .filter(loss -> lost.contains(loss.write()))
        .toList();
  }

  private MissingWrite loss(int number, boolean torn) {
    UnsyncedWrite write = point.writes().get(number);
    return new MissingWrite(
        number, torn, write.kind() == WriteKind.METADATA, recording.classOf(write.path()));
  }

  @Override
  public Crash expanded() {
    Set<Integer> lost = new TreeSet<>(point.lost(image));
    image.torn().forEach(tear -> lost.remove(tear.write()));
    lost.addAll(image.lost());
    return new Crash(
        recording, point, new CrashImage(image.point(), List.copyOf(lost), image.torn()));
  }

  @Override
  public Crash with(List<MissingWrite> losses) {
    List<Integer> torn =
        losses.stream().filter(MissingWrite::torn).map(MissingWrite::write).toList();
    return new Crash(
        recording,
        point,
        new CrashImage(
            image.point(),
            losses.stream().filter(loss -> !loss.torn()).map(MissingWrite::write).toList(),
            image.torn().stream().filter(tear -> torn.contains(tear.write())).toList()));
  }

  private List<LostWrite> described() {
    // A tear that has written none of its page's data is a plain loss.
    CrashImage untorn = point.losing(losses().stream().map(MissingWrite::write).toList());
    boolean same = point.store(untorn).hash() == point.store(image).hash();
    return point.describe(same ? untorn : with(losses()).image);
  }

  @Override
  public ImageEvidence evidence() {
    List<LostWrite> writes = new ArrayList<>(described());
    losses().stream()
        .map(loss -> point.writes().get(loss.write()))
        .filter(this::wasSkipped)
        .map(w -> new LostWrite(w.path(), WriteDamage.SKIPPED_BY_FLUSH, w.description()))
        .forEach(writes::add);
    var files = point.store(image).files();
    List.copyOf(writes).stream()
        .filter(w -> files.containsKey(w.path()) && files.get(w.path()).page(0) == Page.ZEROS)
        .forEach(w -> writes.add(new LostWrite(w.path(), BLANK_START, w.description())));
    if (recording.first != null) {
      writes.addAll(recording.first.evidence().writes());
    }
    files.values().removeIf(content -> content.size() > 0);
    return new ImageEvidence(kinds(), writes, List.copyOf(files.keySet()));
  }

  /** Returns whether an earlier file of the same directory was synced after a write. */
  private boolean wasSkipped(UnsyncedWrite write) {
    String directory = write.path().replaceFirst("[^/]*$", "");
    return recording.events().stream()
        .limit(image.point())
        .skip(write.event() + 1L)
        .filter(event -> event.kind() == EventType.SYNC && event.path().startsWith(directory))
        .anyMatch(event -> event.path().compareTo(write.path()) < 0);
  }

  @Override
  public Story story(ImageAnomaly anomaly) {
    List<String> losses =
        new ArrayList<>(described().stream().map(LostWrite::description).toList());
    if (losses.size() > MAX_TOLD) {
      int more = losses.size() - MAX_TOLD;
      losses = new ArrayList<>(losses.subList(0, MAX_TOLD));
      losses.add("and %d more".formatted(more));
    }
    if (losses.isEmpty()) {
      // The kernel hands over the pages of memory maps only for a sync or an acknowledgement.
      losses.add("it may lack what went into memory maps since the last acknowledgement");
    }
    String moment = "The power failed after %s.".formatted(lastEvent());
    if (recording.first != null) {
      Story first = recording.first.story(anomaly);
      moment =
          "%s It failed again during the recovery, after %s."
              .formatted(first.moment(), lastEvent());
      first.losses().forEach(losses::add);
    }
    return new Story(
        moment, losses, timeline(recording.first == null ? anomaly.acknowledged() - 1 : -1));
  }

  private String lastEvent() {
    if (image.point() == 0) {
      return "no event";
    }
    DiskEvent last = recording.events().get(image.point() - 1);
    return "event %d, %s"
        .formatted(
            image.point(),
            last.kind() == EventType.MARK
                ? "the acknowledgement of " + last.detail().toLowerCase(Locale.ROOT)
                : last.kind().name().toLowerCase(Locale.ROOT) + " " + last.path());
  }

  /** Draws the lost pages with their neighbours, the log, and the acknowledgements. */
  private Timeline timeline(int affected) {
    List<UnsyncedWrite> drawn =
        losses().stream().limit(MAX_DRAWN).map(loss -> point.writes().get(loss.write())).toList();
    int latest = affected >= 0 ? affected : image.point();
    int earliest = drawn.stream().map(UnsyncedWrite::event).reduce(latest, Math::min);
    int from = Math.max(0, earliest - EVENTS_BEFORE);
    List<Lane> rows = new ArrayList<>();
    for (UnsyncedWrite write : drawn) {
      if (write.page() < 0) {
        rows.add(row(write.path(), from, -1, write.path()::equals));
      }
      for (long page = Math.max(0, write.page() - 1);
          write.page() >= 0 && page <= write.page() + 1;
          page++) {
        rows.add(
            row("page %d of %s".formatted(page, write.path()), from, page, write.path()::equals));
      }
    }
    rows.add(row("the commit log", from, -1, recording::holdsMessages));
    rows.removeIf(row -> row.ticks().stream().allMatch(tick -> tick.sign() == Sign.SYNCED));
    List<Tick> acknowledgements = new ArrayList<>();
    for (int event = from; event < image.point(); event++) {
      if (recording.events().get(event).kind() == EventType.MARK) {
        acknowledgements.add(
            new Tick(event, event == affected ? Sign.AFFECTED : Sign.ACKNOWLEDGED));
      }
    }
    rows.add(new Lane("acknowledgements", acknowledgements));
    List<DiskEvent> shown = recording.events().subList(from, image.point());
    long nanos = shown.isEmpty() ? 0 : shown.getLast().nanos() - shown.getFirst().nanos();
    return new Timeline(from, image.point(), nanos / 1_000_000, rows.stream().distinct().toList());
  }

  /** Returns the events of some files, or of one page of them if that is not negative. */
  private Lane row(String label, int from, long page, Predicate<String> files) {
    Set<Integer> lost =
        lostWrites().stream()
            .filter(write -> files.test(write.path()) && (page < 0 || write.page() == page))
            .map(UnsyncedWrite::event)
            .collect(toSet());
    List<Tick> ticks = new ArrayList<>();
    for (int number = from; number < image.point(); number++) {
      DiskEvent event = recording.events().get(number);
      if (event.kind() == EventType.MARK || !files.test(event.path())) {
        continue;
      }
      boolean onPage =
          event.kind() == EventType.WRITE && event.firstPage() <= page && page <= event.lastPage();
      if (event.kind() == EventType.SYNC) {
        ticks.add(new Tick(number, Sign.SYNCED));
      } else if (page < 0 || onPage) {
        ticks.add(new Tick(number, lost.contains(number) ? Sign.LOST : Sign.WRITTEN));
      }
    }
    return new Lane(label, ticks);
  }
}
