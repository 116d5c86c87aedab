package org.ordeal.workloads.application;

import static org.ordeal.workloads.client.MasterRoute.OnFailure.BY_OUTCOME;
import static org.ordeal.workloads.client.MasterRoute.OnFailure.NO_EFFECT;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.RecallMessageRequestHeader;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.BatchCheck;
import org.ordeal.history.LogOperations;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.workloads.application.ClientLibrary.Received;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.MasterRoute;
import org.ordeal.workloads.client.MasterRoute.MasterCall;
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
 * value alone, since the offset that the broker names is of another queue. A {@code mark} is that
 * of a {@link MessageVariant}, or empty. Thread-safe.
 */
public final class Producers {

  private static final String LATER = "later.";

  /** Too short to roll in the timer wheel, and long enough for the recall to be in time. */
  private static final long RECALLED_MILLIS = 6_501;

  private static final long REQUEST_MILLIS = 3_000;

  private final ClientLibrary library;
  private final ClientEnvironment environment;
  private final MessageSizes sizes;

  /** Processes for the messages behind the first of a batch. */
  private final Queue<RecordedProcess> idle = new ConcurrentLinkedQueue<>();

  public Producers(ClientLibrary library, ClientEnvironment environment, MessageSizes sizes) {
    this.library = library;
    this.environment = environment;
    this.sizes = sizes;
  }

  public void send(RecordedProcess process, Layout.Queue queue, String mark) {
    WholeMessage message = begin(process, queue.key(), sizes.message(process.uniqueValue() + mark));
    Operations.complete(process, message.value(), library.send(queue, List.of(message)));
  }

  private static WholeMessage begin(RecordedProcess process, String key, WholeMessage message) {
    process.invoke(LogOperations.SEND, key, null, message.value());
    return message;
  }

  /** Sends a batch: one {@code send} for each message, so that the checks find them all. */
  public void sendBatch(RecordedProcess first, Layout.Queue queue, int size, String mark) {
    String batch = first.uniqueValue() + mark;
    List<RecordedProcess> processes = new ArrayList<>();
    List<WholeMessage> messages = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      RecordedProcess process = i == 0 ? first : idle.poll();
      processes.add(process == null ? environment.recorder().newProcess() : process);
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
  public void sendLater(
      RecordedProcess process, Layout.Queue queue, long delayMillis, int level, String mark) {
    hold(process, queue, delayMillis + "ms-" + process.uniqueValue() + mark, level);
  }

  /** Returns the handle that recalls the message; null if there is none. */
  private @Nullable String hold(
      RecordedProcess process, Layout.Queue queue, String value, int level) {
    WholeMessage message = begin(process, queue.key(), sizes.message(value));
    Sent sent = library.sendLater(queue, message, DeliveryOperations.delayMillis(value), level);
    if (sent.outcome().kind() == Certainty.ACKNOWLEDGED) {
      process.ok(sent.node(), message.value());
    } else {
      Operations.complete(process, message.value(), sent);
    }
    return sent.recallHandle();
  }

  /** Sends a timer, and recalls it. */
  public void recall(RecordedProcess process, Layout.Queue queue) throws InterruptedException {
    String value = RECALLED_MILLIS + "ms-" + process.uniqueValue();
    RecallMessageRequestHeader header = new RecallMessageRequestHeader();
    header.setRecallHandle(hold(process, queue, value, 0));
    header.setTopic(queue.topic());
    header.setProducerGroup(ClassicLibrary.TRANSACTION_GROUP);
    List<Object> told = List.of(value, DeliveryOperations.ROLLBACK);
    MasterCall call =
        master -> {
          environment.sender().requests().recallMessage(master, header, REQUEST_MILLIS);
          return told;
        };
    if (header.getRecallHandle() != null) {
      MasterRoute.of(environment, queue.group(), false, REQUEST_MILLIS)
          .record(process, DeliveryOperations.RECALL, queue.key(), told, BY_OUTCOME, call);
    }
  }

  /** Sends what the broker must refuse. If it acknowledges instead, it owes the message. */
  public void sendInvalid(RecordedProcess process, Layout.Queue queue, InvalidSend invalid)
      throws InterruptedException {
    String value = process.uniqueValue() + "-" + invalid.label();
    RemotingCommand request = invalid.request(queue, new WholeMessage(value, 64));
    MasterCall call =
        master -> {
          try {
            long offset =
                environment.wire().ask(master, request, REQUEST_MILLIS, Producers::offset);
            Object placed = List.of(offset, value);
            RecordedProcess owed = environment.recorder().newProcess();
            owed.invoke(LogOperations.SEND, queue.key(), null, value);
            owed.ok(null, MessageType.of(queue.topic()).isHeld() ? value : placed);
            return ResponseCode.SUCCESS;
          } catch (MQBrokerException refused) {
            return refused.getResponseCode();
          }
        };
    MasterRoute.of(environment, queue.group(), false, REQUEST_MILLIS)
        .record(process, DeliveryOperations.INVALID_SEND, queue.key(), value, NO_EFFECT, call);
  }

  private static long offset(RemotingCommand answer) {
    var fields = answer.getExtFields();
    return Long.parseLong(fields == null ? "0" : fields.getOrDefault("queueOffset", "0"));
  }

  /**
   * Sends a half message and ends its transaction. The decision stands in its value, so that every
   * producer gives the same answer, whether or not the sender is still running.
   *
   * @param later whether nothing is decided until the broker asks
   */
  public void transact(
      RecordedProcess process,
      String topic,
      TransactionDecision decision,
      boolean later,
      String mark) {
    String value = (later ? LATER : "") + word(decision) + "-" + process.uniqueValue() + mark;
    TransactionDecision now = later ? TransactionDecision.UNKNOWN : decision;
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
  public static Function<Received, TransactionDecision> checker(
      Recorder recorder, List<String> topics) {
    RecordedProcess process = recorder.newProcess();
    Set<String> asked = ConcurrentHashMap.newKeySet();
    return half -> {
      boolean undecided =
          MessageVariant.RARE_OPTIONS.marks(half.value()) && asked.add(half.value());
      String intent = undecided ? "" : half.value().replace(LATER, "");
      TransactionDecision decision =
          intent.startsWith(DeliveryOperations.COMMIT)
              ? TransactionDecision.COMMIT
              : intent.startsWith(DeliveryOperations.ROLLBACK)
                  ? TransactionDecision.ROLLBACK
                  : TransactionDecision.UNKNOWN;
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

  private static String word(TransactionDecision decision) {
    return decision.name().toLowerCase(Locale.ROOT);
  }
}
