package org.ordeal.explore.search;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.results.ExplorationResults.AimStatus;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.faults.disk.crash.CrashPoint;
import org.ordeal.faults.disk.crash.DiskEvent;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.UnsyncedWrite;

/**
 * The images that every exploration tries first, whatever its seed. Each {@link FileKind} is
 * missing, empty, older than the files that it refers to, and newer, if the disk model allows it.
 * Other states follow that a short random search would meet only by luck. Not thread-safe.
 */
final class CrashTargets {
  /** Maximum points of the record at which one state is arranged. */
  private static final int MAX_POINTS = 8;

  private static final String AIMED = "a state of a file";

  /** A state of a file: the writes to drop for it, and the test that an image has it. */
  record Aim(FileKind kind, String state, Predicate<UnsyncedWrite> lost, Predicate<Crash> holds) {
    String name() {
      return kind.label() + ": " + state;
    }
  }

  /** An image, the noun phrase under which it is counted, and the aims that hold in it. */
  record CrashTarget(String state, Crash crash, List<Aim> aims) {}

  final Map<String, AimStatus> statuses = new LinkedHashMap<>();
  final List<CrashTarget> forStore = new ArrayList<>();

  /** A whole broker takes seconds to start, so its aims share images. */
  final List<CrashTarget> forBroker = new ArrayList<>();

  private final Recording load;
  private final List<DiskEvent> events;
  private final Map<Integer, CrashPoint> replayed = new HashMap<>();

  CrashTargets(Recording load, RecordedSyncs syncs) {
    this.load = load;
    this.events = load.events();
    // Time may end before the last start. All services need the topics; pairs of files are next.
    olderAndNewer(FileKind.TOPICS);
    emptyAndMissing(FileKind.TOPICS);
    Set<FileKind> others = EnumSet.complementOf(EnumSet.of(FileKind.TOPICS));
    others.forEach(this::olderAndNewer);
    others.forEach(this::emptyAndMissing);
    // The store loads the queues of all services, so it tries their images too.
    forBroker.stream()
        .filter(target -> target.aims.getFirst().kind.files == FileClass.QUEUE)
        .forEach(target -> forStore.add(new CrashTarget(AIMED, target.crash, List.of())));
    List<Integer> early = syncs.early().stream().map(LedgerEntry::acknowledged).toList();
    add("an acknowledged message that is not durable", early, _ -> true);
    acknowledgements();
    rolls();
    holes();
    // A checkpoint must claim nothing that is not durable.
    add("a new checkpoint", after(EventType.SYNC, FileClass.CHECKPOINT), _ -> true, 3 * MAX_POINTS);
    replayed.clear();
  }

  private void olderAndNewer(FileKind kind) {
    List<Integer> writes = load.after(e -> e.kind() == EventType.WRITE && is(kind, e.path()));
    List<Integer> candidates = new ArrayList<>(writes);
    // A write that is still unsynced at an acknowledgement is the most likely to be owed.
    candidates.addAll(load.after(event -> event.kind() == EventType.MARK && !writes.isEmpty()));
    Predicate<Crash> older =
        crash -> crash.lacks(kind) && kind.refersTo.stream().noneMatch(crash::lacks);
    plan(candidates, new Aim(kind, "older", write -> is(kind, write.path()), older));
    for (FileKind other : kind.refersTo) {
      Predicate<Crash> newer =
          crash -> {
            int lost = crash.firstLost(other);
            return writes.stream().anyMatch(at -> lost < at && at <= crash.image().point())
                && !crash.lacks(kind);
          };
      Predicate<UnsyncedWrite> pages = write -> write.page() >= 0 && is(other, write.path());
      plan(writes, new Aim(kind, "newer than " + other.label(), pages, newer));
    }
  }

  /** Aims at the newest file of a kind, just before and after it is created or replaced. */
  private void emptyAndMissing(FileKind kind) {
    Predicate<DiskEvent> begins =
        e -> List.of(EventType.CREATE, EventType.RENAME, EventType.RESIZE).contains(e.kind());
    String file =
        load.after(begins.and(event -> is(kind, event.path()))).reversed().stream()
            .filter(at -> crash(at, _ -> false).sizeOf(events.get(at - 1).path()) >= 0)
            .map(at -> events.get(at - 1).path())
            .filter(path -> !path.endsWith(".bak") && !path.endsWith(".tmp"))
            .findFirst()
            .orElse("");
    List<Integer> candidates =
        load.after(begins.and(event -> event.path().equals(file))).stream()
            .flatMap(at -> Stream.of(at - 1, at))
            .toList();
    Predicate<Crash> empty = crash -> crash.sizeOf(file) == 0;
    Predicate<Crash> missing =
        crash -> crash.image().point() >= candidates.getFirst() && crash.sizeOf(file) < 0;
    plan(candidates, new Aim(kind, "empty", _ -> false, empty));
    plan(candidates, new Aim(kind, "missing", w -> w.path().equals(file), missing));
  }

  /** Adds an aim to a planned image, or else crashes at the last candidate at which it holds. */
  private void plan(List<Integer> candidates, Aim aim) {
    statuses.put(aim.name(), AimStatus.NOT_TRIED);
    for (int i = 0; aim.kind.needsBroker() && !candidates.isEmpty() && i < forBroker.size(); i++) {
      List<Aim> aims = Stream.concat(forBroker.get(i).aims.stream(), Stream.of(aim)).toList();
      var lost = aims.stream().map(Aim::lost).reduce(_ -> false, Predicate::or);
      Crash shared = crash(forBroker.get(i).crash.image().point(), lost);
      if (aims.stream().allMatch(each -> each.holds.test(shared))) {
        forBroker.set(i, new CrashTarget(AIMED, shared, aims));
        return;
      }
    }
    candidates.reversed().stream()
        .map(at -> new CrashTarget(AIMED, crash(at, aim.lost), List.of(aim)))
        .filter(image -> aim.holds.test(image.crash))
        .findFirst()
        .ifPresentOrElse(
            (aim.kind.needsBroker() ? forBroker : forStore)::add,
            () -> statuses.put(aim.name(), AimStatus.IMPOSSIBLE));
  }

  private Crash crash(int at, Predicate<UnsyncedWrite> lost) {
    CrashPoint point = replayed.computeIfAbsent(at, load.record::at);
    return new Crash(load, point, point.losing(ImageGenerator.select(point, lost)));
  }

  private boolean is(FileKind kind, String path) {
    return load.kindOf(path) == kind;
  }

  private void acknowledgements() {
    for (RequestType type : RequestType.values()) {
      int most = type == RequestType.SEND ? 2 * MAX_POINTS : 2;
      add("only synced writes at an acknowledgement", load.acknowledgements(type), _ -> true, most);
    }
    Predicate<UnsyncedWrite> log = pagesOf(FileClass.COMMIT_LOG);
    List<Integer> ahead =
        after(EventType.WRITE, FileClass.QUEUE).stream().filter(point -> has(point, log)).toList();
    add("queues ahead of the log", ahead, log);
  }

  /** Crashes at the first write to each further file, and at the acknowledgement that follows. */
  private void rolls() {
    List<Integer> sends = load.acknowledgements(RequestType.SEND);
    Set<String> files = new HashSet<>();
    Set<String> directories = new HashSet<>();
    for (FileClass kind : List.of(FileClass.QUEUE, FileClass.COMMIT_LOG, FileClass.INDEX)) {
      for (int point : after(EventType.WRITE, kind)) {
        String path = events.get(point - 1).path();
        if (!files.add(path) || directories.add(path.replaceFirst("[^/]*$", ""))) {
          continue;
        }
        List<Integer> next = sends.stream().filter(send -> send > point).limit(1).toList();
        String state = "a roll of " + Recording.describe(kind);
        add(state, List.of(point), pagesOf(path));
        add(state, List.of(point), pagesOf(kind).and(pagesOf(path).negate()));
        add(state, next, _ -> true);
        add(state, next, pagesOf(kind).and(pagesOf(path).negate()));
        if (kind == FileClass.COMMIT_LOG) {
          // Some sends later, the busy queues have entries for the new file.
          List<Integer> later =
              sends.stream().filter(send -> send > point).skip(8).limit(1).toList();
          add("queues behind a roll of the log", later, pagesOf(FileClass.QUEUE));
          files.stream()
              .filter(file -> load.classOf(file) == FileClass.QUEUE)
              .sorted()
              .forEach(queue -> add("one queue behind the others", later, pagesOf(queue)));
        }
      }
    }
  }

  /** Takes a page out of the middle of a long write. */
  private void holes() {
    for (int point : after(EventType.WRITE, FileClass.COMMIT_LOG)) {
      DiskEvent write = events.get(point - 1);
      if (write.lastPage() - write.firstPage() >= 2) {
        add(
            "a hole in the log",
            List.of(point),
            pagesOf(write.path()).and(page -> page.page() == write.firstPage() + 1));
      }
    }
  }

  private List<Integer> after(EventType operation, FileClass files) {
    return load.after(event -> event.kind() == operation && load.classOf(event.path()) == files);
  }

  private Predicate<UnsyncedWrite> pagesOf(FileClass files) {
    return write -> write.page() >= 0 && load.classOf(write.path()) == files;
  }

  private static Predicate<UnsyncedWrite> pagesOf(String path) {
    return write -> write.page() >= 0 && write.path().equals(path);
  }

  private boolean has(int point, Predicate<UnsyncedWrite> unsynced) {
    return !crash(point, unsynced).image().lost().isEmpty();
  }

  private void add(String state, List<Integer> points, Predicate<UnsyncedWrite> lost) {
    add(state, points, lost, MAX_POINTS);
  }

  /**
   * Adds evenly spread points, the last first. Where nothing would be lost, the state is not there.
   */
  private void add(String state, List<Integer> points, Predicate<UnsyncedWrite> lost, int most) {
    for (int i = points.size() - 1; i >= 0; i -= Math.ceilDiv(points.size(), most)) {
      if (has(points.get(i), lost)) {
        forStore.add(new CrashTarget(state, crash(points.get(i), lost), List.of()));
      }
    }
  }
}
