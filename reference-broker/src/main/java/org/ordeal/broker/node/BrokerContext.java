package org.ordeal.broker.node;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.statistics.TrafficStatistics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.RequestHandler;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Fields;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.DataVersion;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.timing.ServerClock;
import tools.jackson.databind.node.ObjectNode;

/**
 * Components that all handlers of one broker share.
 *
 * @param readers runs what reads files; refuses when too much waits
 * @param storeHost what messages carry as store host, resolved
 */
public record BrokerContext(
    BrokerSettings settings,
    Replica replica,
    Topics topics,
    SubscriptionGroups groups,
    Clients clients,
    OffsetLocks offsetLocks,
    OffsetCommits commits,
    TrafficStatistics counters,
    Executor readers,
    InetSocketAddress storeHost,
    ServerClock clock) {

  /** Field of our own, in requests and answers. */
  private static final String LINEARIZABLE = "linearizable";

  /** Computes an answer; null when the answer is given later by other means. */
  @FunctionalInterface
  public interface AnswerSource {
    @Nullable Command answer() throws BadRequestException;
  }

  /** Computes the answer to a request from its header fields; may read files. */
  public interface StoreQuery {
    Command answer(Fields fields) throws BadRequestException;
  }

  /** RocketMQ's message id of what begins at an offset of the commit log here. */
  public String messageId(long commitLogOffset) {
    return StoredMessage.messageId(storeHost, commitLogOffset);
  }

  /** Appends messages as {@link Replica#append} does, and counts those that were stored. */
  public CompletableFuture<AppendOutcome> append(List<MessageDraft> drafts) {
    return replica
        .append(drafts)
        .thenApply(
            outcome -> {
              if (outcome instanceof AppendOutcome.Appended) {
                counters.stored(drafts);
              }
              return outcome;
            });
  }

  /** Appends the new messages of a producer, unless {@link Replica#refusalOfSends} forbids it. */
  public CompletableFuture<AppendOutcome> appendSent(List<MessageDraft> drafts) {
    var refusal = replica.refusalOfSends();
    return refusal == null ? append(drafts) : CompletableFuture.completedFuture(refusal);
  }

  public boolean leads() {
    return replica.role().leads();
  }

  public void requireLeader() throws BadRequestException {
    if (!leads()) {
      throw new BadRequestException(ResponseCode.SERVICE_NOT_AVAILABLE, notLeaderRemark());
    }
  }

  public Command notLeader() {
    return Command.answer(ResponseCode.SERVICE_NOT_AVAILABLE, notLeaderRemark());
  }

  private String notLeaderRemark() {
    return AppendResponses.NOT_STORED + "not leader: " + AppendResponses.whoLeads(replica.role());
  }

  /** Returns a refusal in the words of Apache's broker, which names itself first. */
  public BadRequestException forbidden(int code, String reason) {
    return new BadRequestException(code, "the broker[" + settings.host() + "] " + reason);
  }

  /** Returns a queue of this broker as RocketMQ's MessageQueue. */
  public ObjectNode queue(String topic, int queueId) {
    return Bodies.object()
        .put("brokerName", settings.brokerName())
        .put("queueId", queueId)
        .put("topic", topic);
  }

  /** Returns the version of a table as RocketMQ's DataVersion. */
  public ObjectNode version(DataVersion version) {
    return Bodies.object()
        .put("counter", version.counter())
        .put("stateVersion", replica.role().term())
        .put("timestamp", version.timestampMillis());
  }

  /** Returns a message that the broker itself writes, for queue 0 of one of its own topics. */
  public MessageDraft ownMessage(String topic, byte[] body, Map<String, String> properties) {
    return new MessageDraft(
        topic,
        0,
        0,
        0,
        clock.millis(),
        storeHost,
        0,
        0,
        body,
        MessageProperties.encode(properties));
  }

  /** The id under which this member is registered: 0 as leader, its number + 1 otherwise. */
  public long brokerId() {
    return leads() ? 0 : settings.number() + 1L;
  }

  /** Answers from a reading thread, since the answer needs files. */
  public void read(Exchange exchange, AnswerSource source) {
    try {
      readers.execute(() -> answer(exchange, source));
    } catch (RejectedExecutionException e) {
      exchange.reply(
          ResponseCode.SYSTEM_BUSY, AppendResponses.NOT_STORED + "Too many reads wait: try again.");
    }
  }

  /** Returns a handler that answers a query by {@link #read}. */
  public RequestHandler reading(StoreQuery query) {
    return exchange -> read(exchange, () -> query.answer(exchange.fields()));
  }

  /** Answers, or tells why not. */
  public static void answer(Exchange exchange, AnswerSource source) {
    exchange.serve(_ -> Optional.ofNullable(source.answer()).ifPresent(exchange::reply));
  }

  /** Answers as the leader, after leadership has been confirmed; refuses otherwise. */
  public void readAsLeader(Exchange exchange, AnswerSource source) throws BadRequestException {
    requireLeader();
    confirm(exchange, () -> read(exchange, source));
  }

  /** Answers like {@link #readAsLeader}, but only after {@link OffsetCommits#earlier}. */
  public void readAfterCommits(Exchange exchange, AnswerSource source) throws BadRequestException {
    requireLeader();
    var _ = commits.earlier().thenRun(() -> confirm(exchange, () -> read(exchange, source)));
  }

  /** Returns a handler like {@link #reading}, but a leader confirms its leadership first. */
  public RequestHandler readingInAnyRole(StoreQuery query) {
    return exchange -> {
      AnswerSource source = () -> query.answer(exchange.fields());
      if (leads()) {
        confirm(exchange, () -> read(exchange, source));
      } else {
        read(exchange, source);
      }
    };
  }

  /**
   * Answers whatever the role, with all that was committed before the request: a client that takes
   * this member for the leader still must not be told less than it knows. Refuses where no leader
   * can be asked.
   */
  public void readCaughtUp(Exchange exchange, AnswerSource source) {
    confirm(exchange, guarded(replica.caughtUp()), () -> read(exchange, source));
  }

  /**
   * Adds to an answer whether it is linearizable, for a client that asked for it: by the role that
   * this member has a moment later, it could not tell.
   */
  public static Command markLinearizable(Exchange exchange, Command answer, boolean linearizable) {
    return exchange.fields().text(LINEARIZABLE) == null
        ? answer
        : answer.withField(LINEARIZABLE, Boolean.toString(linearizable));
  }

  /** Runs the action once leadership is confirmed; answers with an error otherwise. */
  public void confirm(Exchange exchange, Runnable action) {
    confirm(exchange, barrier(), action);
  }

  private void confirm(Exchange exchange, CompletableFuture<ReadBarrier> asked, Runnable action) {
    var _ =
        asked.thenAccept(
            barrier -> {
              switch (barrier) {
                case ReadBarrier.Confirmed _ -> action.run();
                case ReadBarrier.NotLeader _ -> exchange.reply(notLeader());
                case ReadBarrier.Failed(var reason) ->
                    exchange.reply(
                        ResponseCode.SYSTEM_ERROR,
                        "Leadership could not be confirmed, so nothing is told: " + reason);
              }
            });
  }

  public CompletableFuture<ReadBarrier> barrier() {
    return guarded(replica.readBarrier());
  }

  private static CompletableFuture<ReadBarrier> guarded(CompletableFuture<ReadBarrier> asked) {
    return asked.exceptionally(failure -> new ReadBarrier.Failed(String.valueOf(failure)));
  }
}
