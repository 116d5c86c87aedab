package org.ordeal.workloads.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.ordeal.checks.delivery.BatchCheck;
import org.ordeal.history.LogOperations;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.workloads.application.ClientLibrary.LocalDecision;
import org.ordeal.workloads.application.ClientLibrary.Received;
import org.ordeal.workloads.client.MessageSizes;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/**
 * Sends of every kind, recorded. A message that the broker holds back is acknowledged with its
 * value alone, since the offset that the broker names is of another queue. Thread-safe.
 */
public final class Producers {

  private static final String LATER = "later.";

  private final ClientLibrary library;
  private final Recorder recorder;
  private final MessageSizes sizes;

  /** Processes for the messages behind the first of a batch. */
  private final Queue<RecordedProcess> idle = new ConcurrentLinkedQueue<>();

  public Producers(ClientLibrary library, Recorder recorder, MessageSizes sizes) {
    this.library = library;
    this.recorder = recorder;
    this.sizes = sizes;
  }

  public void send(RecordedProcess process, Layout.Queue queue) {
    WholeMessage message = begin(process, queue.key(), sizes.message(process.uniqueValue()));
    Operations.complete(process, message.value(), library.send(queue, List.of(message)));
  }

  private static WholeMessage begin(RecordedProcess process, String key, WholeMessage message) {
    process.invoke(LogOperations.SEND, key, null, message.value());
    return message;
  }

  /** Sends a batch: one {@code send} for each message, so that the checks find them all. */
  public void sendBatch(RecordedProcess first, Layout.Queue queue, int size) {
    String batch = first.uniqueValue();
    List<RecordedProcess> processes = new ArrayList<>();
    List<WholeMessage> messages = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      RecordedProcess process = i == 0 ? first : idle.poll();
      processes.add(process == null ? recorder.newProcess() : process);
      messages.add(
          begin(
              processes.get(i),
              queue.key(),
              sizes.inBatchOf(size).message(BatchCheck.value(batch, i, size))));
    }
    Sent sent = library.send(queue, messages);
    Long start = sent.offset();
    for (int i = 0; i < size; i++) {
      Long offset = start == null || start < 0 ? start : Long.valueOf(start + i);
      Operations.complete(
          processes.get(i), messages.get(i).value(), new Sent(sent.outcome(), offset, sent.node()));
    }
    idle.addAll(processes.subList(1, size));
  }

  /** Sends {@code "<milliseconds>ms-<unique>"}; see {@link ClientLibrary#sendLater}. */
  public void sendLater(RecordedProcess process, Layout.Queue queue, long delayMillis, int level) {
    WholeMessage message =
        begin(process, queue.key(), sizes.message(delayMillis + "ms-" + process.uniqueValue()));
    Sent sent = library.sendLater(queue, message, delayMillis, level);
    if (sent.outcome().kind() == Certainty.ACKNOWLEDGED) {
      process.ok(sent.node(), message.value());
    } else {
      Operations.complete(process, message.value(), sent);
    }
  }

  /**
   * Sends a half message and ends its transaction. The decision stands in its value, so that every
   * producer gives the same answer, whether or not the sender is still running.
   *
   * @param later whether nothing is decided until the broker asks
   */
  public void transact(
      RecordedProcess process, String topic, LocalDecision decision, boolean later) {
    String value = (later ? LATER : "") + word(decision) + "-" + process.uniqueValue();
    LocalDecision now = later ? LocalDecision.UNKNOWN : decision;
    List<Object> told = List.of(value, word(now));
    boolean[] decided = {false};
    SendOutcome outcome =
        library.transact(
            topic,
            begin(process, topic, sizes.message(value)),
            () -> {
              process.ok(null, value);
              process.invoke(DeliveryOperations.END, topic, null, told);
              decided[0] = true;
              return now;
            });
    if (decided[0]) {
      process.ok(null, told); // It is on its way; nobody is told whether it arrives.
    } else {
      Operations.complete(process, value, new Sent(outcome, null, null));
    }
  }

  /**
   * Returns what answers the broker's questions about half messages.
   *
   * @param topics of the load: answers about the messages of a warm-up are not recorded
   */
  public static Function<Received, LocalDecision> checker(Recorder recorder, List<String> topics) {
    RecordedProcess process = recorder.newProcess();
    return half -> {
      String intent = half.value().replace(LATER, "");
      LocalDecision decision =
          intent.startsWith(DeliveryOperations.COMMIT)
              ? LocalDecision.COMMIT
              : intent.startsWith(DeliveryOperations.ROLLBACK)
                  ? LocalDecision.ROLLBACK
                  : LocalDecision.UNKNOWN;
      List<Object> told = List.of(half.value(), word(decision));
      if (topics.contains(half.topic())) {
        synchronized (process) {
          process.invoke(DeliveryOperations.ANSWER, half.topic(), null, told);
          process.ok(null, told);
        }
      }
      return decision;
    };
  }

  private static String word(LocalDecision decision) {
    return decision.name().toLowerCase(Locale.ROOT);
  }
}
