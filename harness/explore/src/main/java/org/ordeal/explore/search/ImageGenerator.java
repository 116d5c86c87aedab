package org.ordeal.explore.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.results.ExplorationResults.OperationClass;
import org.ordeal.explore.search.CrashTargets.CrashTarget;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.faults.disk.crash.CrashImage;
import org.ordeal.faults.disk.crash.CrashPoint;
import org.ordeal.faults.disk.crash.DiskEvent;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.UnsyncedWrite;
import org.ordeal.faults.disk.crash.UnsyncedWrite.WriteKind;
import org.ordeal.faults.disk.trace.Page;

/**
 * Generates random images that differ from all earlier ones. The events of the records fall into
 * classes by operation and file, as in Pathfinder (Gu et al., OOPSLA 2025); the classes take turns,
 * the rarest first. So one rename gets as many images as a thousand appends. Thread-safe.
 */
public final class ImageGenerator {

  /** A class is exhausted after so many attempts in a row that gave nothing new. */
  private static final int MAX_REPEATS = 40;

  private static final String TARGET = "targeted: ";
  private static final String ACKNOWLEDGEMENT = "acknowledgement: ";
  private static final String SEVERAL_PAGES = "write several pages";
  private static final int SECTOR_BYTES = 512;

  /** The ways to damage a store around one write. */
  private enum WriteLoss {
    LOSE_IT,
    TEAR_IT,
    LOSE_ITS_CLASS,
    LOSE_ALL,
    KEEP_ITS_CLASS,
    LOSE_HALF,
    LOSE_FEW,
    TEAR_SOME,
    LOSE_NOTHING
  }

  private record TracePoint(Recording recording, int number) {}

  /** An image and its class, which {@link #judged} takes. */
  public record Generated(Image image, String operation, long hash) {}

  private static final class WriteClass {
    final String name;
    final FileClass files;
    final List<TracePoint> events = new ArrayList<>();
    long generated;
    long images;
    long byProcess;
    boolean exhausted;

    WriteClass(String name, FileClass files) {
      this.name = name;
      this.files = files;
    }
  }

  private final Random random;
  private final Map<String, WriteClass> classes = new LinkedHashMap<>();

  /**
   * For each content, the latest point with which it was generated: that has the most obligations.
   */
  private final Map<Long, Integer> seen = new HashMap<>();

  private final Set<Long> distinct = new HashSet<>();

  public ImageGenerator(long seed) {
    random = new Random(seed);
  }

  /** Adds the events of a record. */
  public synchronized void add(Recording recording) {
    Set<String> pages = new HashSet<>();
    for (int number = 0; number < recording.events().size(); number++) {
      DiskEvent event = recording.events().get(number);
      FileClass files = recording.classOf(event.path());
      String verb = event.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      boolean several = event.kind() == EventType.WRITE && event.length() > Page.BYTES;
      // Every long append to a log ends on a new page.
      if (event.kind() == EventType.WRITE
          && pages.add(event.lastPage() + event.path())
          && !(several && files == FileClass.COMMIT_LOG)) {
        // What a new page begins with may be the rest of an entry.
        verb = event.lastPage() == 0 ? "write the first page" : "write a new page";
      } else if (several) {
        verb = SEVERAL_PAGES;
      }
      String name = files.label() + ": " + verb;
      if (event.kind() == EventType.MARK) {
        RequestType action = RequestType.valueOf(event.detail().split(" ", 2)[0]);
        name = ACKNOWLEDGEMENT + action.name().toLowerCase(Locale.ROOT);
        files =
            switch (action) {
              case OFFSET, TOPIC -> FileClass.CONFIG;
              case TIMER, DELAY, POP -> FileClass.TIMER;
              case SEND, HALF, COMMIT, ROLLBACK -> FileClass.COMMIT_LOG;
            };
      }
      if (recording.first != null) {
        name = "second crash, during recovery: " + files.label();
      }
      FileClass own = files;
      classes
          .computeIfAbsent(name, key -> new WriteClass(key, own))
          .events
          .add(new TracePoint(recording, number));
    }
  }

  /** Returns the image of a target. Each state is a class of its own, for random images too. */
  synchronized Generated imageOf(CrashTarget target) {
    Crash crash = target.crash();
    String name = TARGET + target.state();
    WriteClass state =
        classes.computeIfAbsent(name, _ -> new WriteClass(name, FileClass.COMMIT_LOG));
    state.events.add(new TracePoint(crash.recording(), Math.max(0, crash.image().point() - 1)));
    state.generated++;
    return new Generated(crash, name, crash.point().store(crash.image()).hash());
  }

  /** Returns the image of a record's end, with nothing lost. */
  public static Image intact(Recording recording) {
    CrashPoint end = recording.record.at(recording.events().size());
    return new Crash(recording, end, end.losing(List.of()));
  }

  /** Returns an image from the second half of a record that leaves a recovery much to do. */
  public synchronized Image damaged(Recording recording) {
    int events = recording.events().size();
    CrashPoint point = recording.record.at(random.nextInt(events / 2, events));
    return new Crash(recording, point, point.generate(random, 0.5, 0.1));
  }

  /** Returns the next image; empty if no class gives a new one. */
  public synchronized Optional<Generated> next() {
    while (true) {
      Optional<WriteClass> turn =
          classes.values().stream()
              .filter(each -> !each.exhausted)
              .min(
                  Comparator.comparingLong((WriteClass each) -> each.generated)
                      .thenComparingInt(each -> each.events.size()));
      if (turn.isEmpty()) {
        return Optional.empty();
      }
      WriteClass operations = turn.get();
      for (int repeats = 0; repeats < MAX_REPEATS; repeats++) {
        // Only a hole within a long write tests a checksum, and a short search has few such images.
        boolean hole = operations.name.endsWith(SEVERAL_PAGES) && random.nextInt(4) > 0;
        Generated generated =
            generate(
                operations,
                hole
                    ? WriteLoss.TEAR_IT
                    : WriteLoss.values()[random.nextInt(WriteLoss.values().length)]);
        int point = generated.image.moment().point();
        if (seen.getOrDefault(generated.hash, -1) < point) {
          seen.put(generated.hash, point);
          operations.generated++;
          return Optional.of(generated);
        }
      }
      operations.exhausted = true;
    }
  }

  private Generated generate(WriteClass operations, WriteLoss damage) {
    TracePoint event = operations.events.get(random.nextInt(operations.events.size()));
    Recording recording = event.recording;
    List<DiskEvent> events = recording.events();
    // A write may stay unsynced while later requests are acknowledged.
    int later = random.nextBoolean() ? 0 : random.nextInt(1 << random.nextInt(3, 9));
    int at = Math.min(events.size(), event.number + 1 + later);
    while (at < events.size() && events.get(at).kind() == EventType.MARK) {
      at++;
    }
    CrashPoint point = recording.record.at(at);
    if (events.get(event.number).kind() == EventType.WRITE
        && damage != WriteLoss.LOSE_ALL
        && damage != WriteLoss.LOSE_NOTHING
        && select(point, write -> write.event() == event.number).isEmpty()) {
      // The write has been synced since: crash while it can still be damaged.
      at = event.number + 1;
      point = recording.record.at(at);
    }
    CrashImage image = point.losing(List.of());
    if (!point.writes().isEmpty()) {
      Predicate<UnsyncedWrite> ofClass =
          write -> recording.classOf(write.path()) == operations.files;
      List<Integer> near = select(point, write -> write.event() == event.number);
      near = near.isEmpty() ? select(point, ofClass) : near;
      int write =
          near.isEmpty()
              ? random.nextInt(point.writes().size())
              : near.get(random.nextInt(near.size()));
      image =
          switch (damage) {
            case LOSE_IT -> point.losing(List.of(write));
            case TEAR_IT -> tear(point, at, write);
            case LOSE_ITS_CLASS -> point.losing(select(point, ofClass));
            case LOSE_ALL -> point.losingAll();
            case KEEP_ITS_CLASS ->
                point.losing(select(point, ofClass.negate().and(each -> each.page() >= 0)));
            case LOSE_HALF -> point.generate(random, 0.5, 0);
            case LOSE_FEW -> point.generate(random, 0.9, 0.1);
            case TEAR_SOME -> point.generate(random, 1, 0.4);
            case LOSE_NOTHING -> image;
          };
    }
    return new Generated(
        new Crash(recording, point, image), operations.name, point.store(image).hash());
  }

  static List<Integer> select(CrashPoint point, Predicate<UnsyncedWrite> wanted) {
    List<UnsyncedWrite> writes = point.writes();
    return IntStream.range(0, writes.size())
        .filter(i -> wanted.test(writes.get(i)))
        .boxed()
        .toList();
  }

  private CrashImage tear(CrashPoint point, int at, int write) {
    if (point.writes().get(write).kind() != WriteKind.PAGE) {
      return point.losing(List.of(write));
    }
    int cut = SECTOR_BYTES * random.nextInt(1, Page.BYTES / SECTOR_BYTES);
    boolean head = random.nextBoolean();
    return new CrashImage(
        at,
        List.of(),
        List.of(new CrashImage.Tear(write, head ? 0 : cut, head ? cut : Page.BYTES)));
  }

  /** Counts an image that has an outcome. */
  public synchronized void judged(Generated generated, boolean byProcess) {
    WriteClass operations = Objects.requireNonNull(classes.get(generated.operation));
    operations.images += distinct.add(generated.hash) ? 1 : 0;
    operations.byProcess += byProcess ? 1 : 0;
  }

  /** Returns the number of judged images with different content. */
  public synchronized long distinct() {
    return distinct.size();
  }

  /** Returns the counts of each class, the rarest first. */
  public synchronized List<OperationClass> classes() {
    return classes.values().stream()
        .map(each -> new OperationClass(each.name, each.events.size(), each.images, each.byProcess))
        .sorted(Comparator.comparingLong(OperationClass::events))
        .toList();
  }
}
