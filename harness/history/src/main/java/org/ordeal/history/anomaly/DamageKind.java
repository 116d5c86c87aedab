package org.ordeal.history.anomaly;

import org.ordeal.history.text.Labeled;

/** The kinds of damage in a store of Apache RocketMQ, in the order in which to repair them. */
public enum DamageKind implements Labeled {
  BROKEN_LOG(
      "Records of the commit log are missing or fail their checksum. A start may truncate the log there.",
      Repair.COPY),
  TORN_MESSAGE("Messages have zeros in place of their properties.", Repair.COPY),
  WRONG_FILE_SIZE("A file has another size than the other files of its log or queue.", Repair.COPY),
  DIVERGED_LOG(
      "Replicas have different messages at the same positions of their logs.", Repair.COPY),
  LONGER_REPLICA(
      "A slave has messages that its master, the first store given, lacks.", Repair.COPY),
  BROKEN_EPOCHS("The epoch file is unreadable, or contradicts that of a replica.", Repair.COPY),
  EMPTY_FILE("An empty file keeps the broker from starting.", "Delete the empty file."),
  BROKEN_CONFIG(
      "Neither a configuration file nor its .bak file can be read.",
      "Stop the broker, and copy the file from a replica or a backup."),
  MISSING_TOPIC(
      "The broker has messages of a topic that it does not know.",
      "Create the topic again with 'mqadmin updateTopic'."),
  WRONG_ENTRY("Queue entries do not point to the messages of their offsets.", Repair.REBUILD),
  TORN_ENTRY("Queue entries are partly zero, so consumers skip their messages.", Repair.REBUILD),
  HIDDEN_MESSAGE("Messages are in the commit log and in no queue.", Repair.REBUILD),
  MOVED_MESSAGE("Messages are served at other offsets than they were stored with.", Repair.REBUILD),
  REUSED_OFFSET(
      "Several messages were stored with one offset, and a queue serves only one of them.",
      "Read each message by its position with 'mqadmin queryMsgById', and send it again."),
  PROGRESS_AHEAD(
      "The progress of a group or of delays is beyond the end of its queue, so new messages are skipped.",
      "If this is a slave, check it together with its master. Else stop the broker, and set the offset in the file to the end of the queue."),
  BROKEN_TIMERS(
      "The timer wheel or the timer log points to entries that were lost.",
      "Stop the broker, and move timerwheel*, timerlog and config/timercheck aside. The broker then delivers all timer messages of its log again.");

  /** One sentence: what is wrong. */
  public final String meaning;

  /** The steps of the repair, as sentences. */
  public final String remedy;

  DamageKind(String meaning, String remedy) {
    this.meaning = meaning;
    this.remedy = remedy;
  }

  private static final class Repair {
    static final String COPY =
        "Stop the broker and move its store aside: it may have the only copy of some messages. Give it a copy of a sound replica's store; of the master's, if replicas differ. The how-to 'After an incident' has the steps.";
    static final String REBUILD =
        "Stop the broker, move consumequeue and checkpoint aside, create an empty file abort, and start it with recheckReputOffsetFromCq=true and commitLogRecoverMaxNum=100000. It rebuilds its queues from the log. Repair a broken log first, or the rebuild truncates it.";
  }
}
