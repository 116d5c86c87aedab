package org.ordeal.history.anomaly;

import java.util.Optional;
import org.ordeal.history.text.Labeled;

/** The kinds of damage in a store of Apache RocketMQ, in the order in which to repair them. */
public enum DamageKind implements Labeled {
  BROKEN_LOG(
      "Records of the commit log are missing or fail their checksum. A start may truncate the log there.",
      Repair.LOG),
  TORN_MESSAGE("Messages have zeros in place of their properties.", Repair.LOG),
  WRONG_FILE_SIZE("A file has another size than the other files of its log or queue.", Repair.LOG),
  DIVERGED_LOG("Replicas have different messages at the same positions of their logs.", Repair.LOG),
  LONGER_REPLICA(
      "The master, which is the first store given, lacks messages of a slave.", Repair.LOG),
  BROKEN_EPOCHS("The epoch file is unreadable, or contradicts that of a replica.", Repair.LOG),
  MISSING_EPOCHS("Without epochs, replicas cannot find where their logs differ.", Repair.LOG),
  STRAY_FILE("A foreign file keeps the broker from starting.", "Move it out of the store."),
  EMPTY_FILE("An empty file keeps the broker from starting.", "Delete the empty file."),
  BROKEN_CONFIG(
      "Neither a configuration file nor its .bak file can be read.",
      "Stop the broker, and copy the file from a backup or a replica that passes."),
  MISSING_TOPIC(
      "The broker has messages of a topic that it does not know.",
      "Create the topic again with 'mqadmin updateTopic', with as many queues as before."),
  CLOSED_QUEUE(
      "A group has not consumed a queue that readQueueNums now leaves out.",
      "Raise readQueueNums with 'mqadmin updateTopic -r' until the group has caught up."),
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
      "Entries of the timer log were lost.",
      "Stop the broker, and move timerwheel*, timerlog and config/timercheck aside. The broker then delivers all timer messages of its log again.");

  /** One sentence: what is wrong. */
  public final String meaning;

  private final String remedy;

  DamageKind(String meaning, String remedy) {
    this.meaning = meaning;
    this.remedy = remedy;
  }

  /** Returns the steps of the repair, given a sound store with all messages of the damaged one. */
  public String remedy(Optional<String> source) {
    return remedy.equals(Repair.LOG) ? source.map(Repair.COPY::formatted).orElse(remedy) : remedy;
  }

  private static final class Repair {
    static final String LOG =
        "Do not replace this store, and copy it before any start: no given store passes and has all its messages. Check it with the other replicas of its own group, or save its messages first. The how-to 'After an incident' has the steps.";
    static final String COPY =
        "Stop both brokers, move this store aside, and put a copy of %s in its place: that store passes and has all its messages. The how-to 'After an incident' has the steps.";
    static final String REBUILD =
        "Stop the broker, move consumequeue and checkpoint aside, create an empty file abort, and start it with recheckReputOffsetFromCq=true and commitLogRecoverMaxNum=100000. It rebuilds its queues from the log. Repair a broken log first, or the rebuild truncates it.";
  }
}
