package org.ordeal.explore.search;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.faults.disk.StoreLayout;
import org.ordeal.faults.disk.crash.DiskEvent;
import org.ordeal.faults.disk.crash.DiskEvent.EventType;
import org.ordeal.faults.disk.crash.DiskRecord;

/** The record of a disk under the load, or under the recovery from a first crash. Immutable. */
public final class Recording {

  final DiskRecord record;
  final @Nullable Image first;
  private final Map<String, FileKind> kinds;
  private final boolean knowsLog;

  /**
   * Classifies the files of a record.
   *
   * @param first the image with which the record begins; null for the record of the load
   */
  public Recording(DiskRecord record, StoreLayout layout, @Nullable Image first) {
    this.record = record;
    this.first = first;
    this.kinds =
        record.events().stream()
            .map(DiskEvent::path)
            .distinct()
            .collect(toMap(Function.identity(), path -> FileKind.of(classOf(layout, path), path)));
    this.knowsLog = kinds.containsValue(FileKind.COMMIT_LOG);
  }

  /** A directory has the class of the files in it. */
  private static FileClass classOf(StoreLayout layout, String path) {
    FileClass own = layout.classOf(path);
    return own == FileClass.OTHER && !path.isEmpty() ? layout.classOf(path + "/0") : own;
  }

  List<DiskEvent> events() {
    return record.events();
  }

  /** Returns the points that follow some events. */
  List<Integer> after(Predicate<DiskEvent> wanted) {
    return IntStream.rangeClosed(1, events().size())
        .filter(point -> wanted.test(events().get(point - 1)))
        .boxed()
        .toList();
  }

  List<Integer> acknowledgements(RequestType type) {
    return after(event -> event.kind() == EventType.MARK && event.detail().startsWith(type + " "));
  }

  FileClass classOf(String path) {
    return kindOf(path).files;
  }

  FileKind kindOf(String path) {
    return kinds.getOrDefault(path, FileKind.OTHER_FILE);
  }

  /** Returns whether a file may hold messages; in a store of unknown layout, any file may. */
  boolean holdsMessages(String path) {
    return !knowsLog || classOf(path) == FileClass.COMMIT_LOG;
  }

  /** Returns a class of files as a noun phrase. */
  static String describe(FileClass files) {
    return switch (files) {
      case COMMIT_LOG -> "the commit log";
      case QUEUE -> "a queue";
      case INDEX -> "an index";
      case CHECKPOINT -> "a checkpoint";
      case CONFIG -> "the configuration";
      case EPOCH -> "a file of epochs or identity";
      case TIMER -> "the timer store";
      case OTHER -> "another file";
    };
  }
}
