package org.ordeal.history.anomaly;

import org.ordeal.history.text.Labeled;

/** The kinds of damage in a store of Apache RocketMQ, in the order of a report. */
public enum DamageKind implements Labeled {
  FAILED_START("The named release does not start on this store, or cannot save its state."),
  BROKEN_LOG(
      "Records of the commit log are missing or fail their checksum. A start may truncate the log there."),
  TORN_MESSAGE("Messages have zeros in place of their properties."),
  WRONG_FILE_SIZE("A file of the wrong size keeps the broker from starting."),
  WRONG_FILE_TYPE(
      "A folder in place of a file, or the reverse, keeps the broker from starting or from saving."),
  DOUBLE_FILE("A file of the log exists twice. A start may take the wrong one, and drop messages."),
  DIVERGED_LOG("Replicas have different messages at the same positions of their logs."),
  LONGER_REPLICA("The master, which is the first store given, lacks messages of a slave."),
  BROKEN_EPOCHS("The epoch file is unreadable, or contradicts that of a replica."),
  MISSING_EPOCHS("Without epochs, replicas cannot find where their logs differ."),
  STRAY_FILE("A foreign file keeps the broker from starting."),
  EMPTY_FILE("An empty file keeps the broker from starting."),
  BROKEN_CONFIG("Neither a configuration file nor its .bak file can be read."),
  MISSING_TOPIC("The broker has messages of a topic that it does not know."),
  MISSING_GROUP("The broker has offsets of a group whose settings it has lost."),
  CLOSED_QUEUE("A group has not consumed a queue that readQueueNums now leaves out."),
  WRONG_ENTRY("Queue entries do not point to the messages of their offsets."),
  TORN_ENTRY("Queue entries are partly zero, so consumers skip their messages."),
  HIDDEN_MESSAGE("Messages are in the commit log and in no queue."),
  MOVED_MESSAGE("Messages are served at other offsets than they were stored with."),
  REUSED_OFFSET(
      "Several messages were stored with one offset, and a queue serves only one of them."),
  PROGRESS_AHEAD(
      "The progress of a group or of delays is beyond the end of its queue, so new messages are skipped."),
  LOST_PROGRESS(
      "The progress of groups, delays or timers is gone, so messages are skipped or repeated."),
  EXPIRED_MESSAGE("Messages were deleted with their log files before they were delivered."),
  BROKEN_TIMERS("Entries of the timer log were lost."),
  UNDELIVERED_MESSAGE(
      "Timers or delayed messages are in the commit log, and the broker does not deliver them.");

  /** One sentence: what is wrong. */
  public final String meaning;

  DamageKind(String meaning) {
    this.meaning = meaning;
  }
}
