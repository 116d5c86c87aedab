package org.ordeal.workloads.client;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.LogOperations;
import org.ordeal.workloads.client.BrokerWire.Pulled;
import org.ordeal.workloads.client.BrokerWire.QueueEnd;
import org.ordeal.workloads.client.MasterRoute.MasterCall;
import org.ordeal.workloads.client.MasterRoute.OnFailure;
import org.ordeal.workloads.client.MasterRoute.UnusableAnswer;
import org.ordeal.workloads.client.Sender.Sent;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * The operations that workloads on queues share, each recorded from invocation to completion.
 *
 * <p>A read that does not come back has had no effect, so a read never ends with {@code info}: it
 * is {@code ok} or {@code fail}. Reads go to the group's master, as the NameServers name it. Waits
 * are bounded by the timeout, in milliseconds.
 *
 * @param sizes lengths of the messages
 * @param timeoutMillis how long to wait for one answer
 */
public record Operations(ClientEnvironment environment, MessageSizes sizes, long timeoutMillis) {

  private static final long OTHER_REPLICA_MILLIS = 1_000;

  /**
   * {@code send} of a fresh value; ok with {@code [offset, value]}.
   *
   * @return the offset, where it was acknowledged
   */
  public @Nullable Long send(RecordedProcess process, Layout.Queue queue) {
    String value = process.uniqueValue();
    Message message = sizes.message(value).to(queue.topic());
    process.invoke(LogOperations.SEND, queue.key(), null, value);
    return complete(process, value, environment.sender().send(queue, message, timeoutMillis));
  }

  /** Records what became of a send; returns the offset where it was acknowledged. */
  public static @Nullable Long complete(RecordedProcess process, String value, Sent sent) {
    SendOutcome outcome = sent.outcome();
    switch (outcome.kind()) {
      case ACKNOWLEDGED -> {
        Long offset = sent.offset();
        if (offset != null && offset >= 0) {
          process.ok(sent.node(), List.of(offset, value));
          return offset;
        }
        process.info(sent.node(), value, "acknowledged without an offset");
      }
      case WEAKER ->
          process.info(
              sent.node(),
              Arrays.asList(sent.offset(), value),
              LogOperations.WEAKER + outcome.reason());
      case FAILED -> process.fail(sent.node(), value, outcome.reason());
      case INDETERMINATE -> process.info(sent.node(), value, outcome.reason());
    }
    return null;
  }

  /** Reads one offset; with {@code oldRoute}, at the former master while there is one. */
  public void read(RecordedProcess process, Layout.Queue queue, long offset, boolean oldRoute)
      throws InterruptedException {
    MasterRoute route = MasterRoute.of(environment, queue.group(), oldRoute, timeoutMillis);
    List<@Nullable Object> asked = Arrays.asList(offset, null);
    MasterCall pull =
        master -> {
          var pulled = environment.wire().pull(master, queue, offset, 1, route.timeoutMillis());
          if (pulled.found() && !pulled.messages().isEmpty()) {
            MessageExt message = pulled.messages().getFirst();
            if (message.getQueueOffset() == offset) {
              return List.of(offset, WholeMessage.read(message, queue));
            }
            throw new UnusableAnswer(
                "answered with the message at offset " + message.getQueueOffset());
          } else if (!beyondTheEnd(pulled, offset)) {
            throw new UnusableAnswer(
                "code %d, offsets %d to %d".formatted(pulled.code(), pulled.min(), pulled.max()));
          } else if (!vouches(master, pulled.linearizable(), MasterRoute.OLD_ROUTE_MILLIS)) {
            throw new UnusableAnswer("nothing there, says a node that no longer claims to lead");
          }
          return asked;
        };
    route.record(process, LogOperations.READ, queue.key(), asked, OnFailure.NO_EFFECT, pull);
  }

  /** A slave answers PULL_RETRY_IMMEDIATELY instead: not the word of a leader. */
  private static boolean beyondTheEnd(Pulled pulled, long offset) {
    return (pulled.code() == ResponseCode.PULL_NOT_FOUND
            || pulled.code() == ResponseCode.PULL_OFFSET_MOVED)
        && offset >= pulled.max();
  }

  /**
   * Returns whether what a node did not find is not there: it says so with its answer, or leads. An
   * answer that calls itself unreliable does not exempt a node that leads.
   *
   * @param told what the answer says of itself
   */
  private boolean vouches(String address, @Nullable Boolean told, long timeoutMillis)
      throws InterruptedException {
    return Boolean.TRUE.equals(told) || environment.leads(address, timeoutMillis);
  }

  /**
   * {@code max-offset}; ok with one past the last offset.
   *
   * @param oldRoute whether to ask the former master while there is one
   */
  public void maxOffset(RecordedProcess process, Layout.Queue queue, boolean oldRoute)
      throws InterruptedException {
    MasterRoute route = MasterRoute.of(environment, queue.group(), oldRoute, timeoutMillis);
    MasterCall ask =
        master -> {
          QueueEnd end = environment.wire().end(master, queue, route.timeoutMillis());
          if (vouches(master, end.linearizable(), route.timeoutMillis())) {
            return end.offset();
          }
          throw new UnusableAnswer(
              "end %d, says a node that no longer claims to lead".formatted(end.offset()));
        };
    route.record(process, LogOperations.MAX_OFFSET, queue.key(), null, OnFailure.NO_EFFECT, ask);
  }

  /**
   * {@code poll} from an offset; ok with a list of {@code [offset, value]}, empty where nothing is
   * there yet. Messages that the broker should not have returned are recorded too: a check judges
   * them.
   *
   * @return the offset to go on at; the same where nothing came
   */
  public long poll(RecordedProcess process, Layout.Queue queue, long offset)
      throws InterruptedException {
    return Math.max(offset, tryPoll(process, queue, offset));
  }

  /** Does the same as {@link #poll}, but returns -1 where no master answered. */
  public long tryPoll(RecordedProcess process, Layout.Queue queue, long offset)
      throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    return master == null ? -1 : poll(process, queue, offset, master, timeoutMillis, "");
  }

  /** {@code poll} of a follower that no consumer needs; returns the offset to go on at. */
  long pollFollower(RecordedProcess process, Layout.Queue queue, long offset, String address)
      throws InterruptedException {
    return Math.max(
        offset, poll(process, queue, offset, address, timeoutMillis, LogOperations.BESIDE_MASTER));
  }

  /**
   * {@code poll} of the master and, as long as nobody answers, of each other replica, as a consumer
   * does whose master is down.
   *
   * @return the offset to go on at; the same where nothing came
   */
  public long pollAnyReplica(RecordedProcess process, Layout.Queue queue, long offset)
      throws InterruptedException {
    Set<String> replicas = new LinkedHashSet<>();
    Optional.ofNullable(environment.leaders().of(queue.group())).ifPresent(replicas::add);
    replicas.addAll(environment.leaders().replicas(queue.group()));
    for (String replica : replicas) {
      long next =
          poll(process, queue, offset, replica, Math.min(timeoutMillis, OTHER_REPLICA_MILLIS), "");
      if (next >= 0) {
        return next;
      }
    }
    return offset;
  }

  /** Returns the offset to go on at, or -1 where the node did not answer. */
  private long poll(
      RecordedProcess process,
      Layout.Queue queue,
      long offset,
      String address,
      long pullTimeoutMillis,
      String note)
      throws InterruptedException {
    String node = ClientEnvironment.nodeAt(address);
    process.invoke(LogOperations.POLL, queue.key(), node, offset);
    try {
      Pulled pulled =
          environment
              .wire()
              .pull(address, queue, offset, BrokerWire.PULL_MESSAGES, pullTimeoutMillis);
      List<Object> pairs = FinalReader.pairs(pulled.messages(), queue);
      // A new reader begins behind what has expired. A later jump could hide messages.
      long next =
          offset == 0 && pulled.code() == ResponseCode.PULL_OFFSET_MOVED
              ? Math.max(offset, pulled.min())
              : offset;
      for (MessageExt message : pulled.messages()) {

        next = Math.max(next, message.getQueueOffset() + 1);
      }
      process.ok(node, pairs, note.isEmpty() ? null : note);
      return next;
    } catch (RemotingException | MQBrokerException e) {
      process.fail(node, offset, (note + " " + Outcomes.text(e)).strip());
      return -1;
    }
  }

  /**
   * {@code commit} of a group's offset; a commit that got no answer is {@code info}.
   *
   * @return whether it succeeded
   */
  public boolean commit(RecordedProcess process, Layout.Queue queue, String group, long offset)
      throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    MasterCall commit =
        address -> {
          environment.wire().updateConsumerOffset(address, group, queue, offset, timeoutMillis);
          return offset;
        };
    return master != null
        && new MasterRoute(master, timeoutMillis)
            .record(
                process, LogOperations.COMMIT, queue.key(), offset, OnFailure.BY_OUTCOME, commit);
  }

  /**
   * {@code committed} offset of a group; ok with it, null where there is none.
   *
   * @return the offset, 0 where there is none, or -1 where nobody answered
   */
  public long committed(RecordedProcess process, Layout.Queue queue, String group)
      throws InterruptedException {
    String master = environment.leaders().of(queue.group());
    if (master == null) {
      return -1;
    }
    String node = ClientEnvironment.nodeAt(master);
    process.invoke(LogOperations.COMMITTED, queue.key(), node, null);
    try {
      long offset = environment.wire().consumerOffset(master, group, queue, timeoutMillis);
      process.ok(node, offset < 0 ? null : offset);
      return Math.max(0, offset);
    } catch (MQBrokerException | RemotingException e) {
      process.fail(node, null, Outcomes.text(e));
      return -1;
    }
  }
}
