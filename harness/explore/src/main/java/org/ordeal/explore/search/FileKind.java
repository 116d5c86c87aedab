package org.ordeal.explore.search;

import java.util.List;
import java.util.stream.Stream;
import org.ordeal.faults.disk.FileClass;
import org.ordeal.history.text.Labeled;

/** The classes of files, split by the service of the broker that reads them. */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
enum FileKind implements Labeled {
  COMMIT_LOG(FileClass.COMMIT_LOG, ""),
  QUEUE(FileClass.QUEUE, "", COMMIT_LOG),
  INDEX(FileClass.INDEX, "", COMMIT_LOG),
  CHECKPOINT(FileClass.CHECKPOINT, "", COMMIT_LOG, QUEUE, INDEX),
  EPOCHS(FileClass.EPOCH, "", COMMIT_LOG),
  OTHER_FILE(FileClass.OTHER, ""),
  TOPICS(FileClass.CONFIG, "topics"),
  TIMER_QUEUE(FileClass.QUEUE, "wheel_timer", COMMIT_LOG),
  TIMER_LOG(FileClass.TIMER, "", COMMIT_LOG),
  TIMER_WHEEL(FileClass.TIMER, "timerwheel", TIMER_LOG),
  TIMER_CHECKPOINT(FileClass.CONFIG, "timercheck", TIMER_QUEUE, TIMER_LOG, TIMER_WHEEL),
  DELAY_QUEUE(FileClass.QUEUE, "SCHEDULE_TOPIC", COMMIT_LOG),
  DELAY_OFFSETS(FileClass.CONFIG, "delayOffset", DELAY_QUEUE),
  HALF_QUEUE(FileClass.QUEUE, "TRANS_HALF", COMMIT_LOG),
  DECISION_QUEUE(FileClass.QUEUE, "TRANS_OP_HALF", HALF_QUEUE),
  REVIVE_QUEUE(FileClass.QUEUE, "REVIVE_LOG", COMMIT_LOG),
  RETRY_QUEUE(FileClass.QUEUE, "%RETRY%", COMMIT_LOG),
  GROUP_OFFSETS(FileClass.CONFIG, "consumerOffset", QUEUE, REVIVE_QUEUE, RETRY_QUEUE),
  GROUPS(FileClass.CONFIG, "subscriptionGroup"),
  OTHER_CONFIGURATION(FileClass.CONFIG, "");

  final FileClass files;
  private final String pathPart;
  final List<FileKind> refersTo;

  FileKind(FileClass files, String pathPart, FileKind... refersTo) {
    this.files = files;
    this.pathPart = pathPart;
    this.refersTo = List.of(refersTo);
  }

  static FileKind of(FileClass files, String path) {
    return Stream.of(values())
        .filter(kind -> kind.files == files && path.contains(kind.pathPart))
        .reduce((one, other) -> one.pathPart.isEmpty() ? other : one)
        .orElseThrow();
  }

  /** Returns whether the message store alone makes no use of such a file. */
  boolean needsBroker() {
    return compareTo(TOPICS) >= 0;
  }
}
