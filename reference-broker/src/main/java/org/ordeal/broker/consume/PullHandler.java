package org.ordeal.broker.consume;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.MessageFilter;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Fetch;
import org.ordeal.timing.Worker;

/**
 * Gives messages out: 11 and 361. A pull at the end of its queue waits ({@link LongPolls}) when its
 * client allows that.
 *
 * <p>Found messages are committed and are given out by every member. A leader says "nothing there"
 * only after it has confirmed that it leads.
 */
final class PullHandler {
  private static final int COMMIT_OFFSET = 1;
  private static final int SUSPEND = 2;
  private static final int SUBSCRIPTION = 4;
  private static final long MAX_HOLD_MILLIS = 60_000;

  private final BrokerContext node;
  private final LongPolls<Queue, Pull> held;

  PullHandler(BrokerContext node, Worker deadlines) {
    this.node = node;
    this.held = new LongPolls<>(node.clock(), deadlines, pull -> serve(pull, false, true));
    node.replica().onArrival(this::arrived);
  }

  LongPolls<Queue, Pull> held() {
    return held;
  }

  /** The values of the field {@code forbiddenType}. */
  private enum Forbidden {
    BROKER("1"),
    GROUP("2"),
    TOPIC("3"),
    BROADCAST("4");

    private final String type;

    Forbidden(String type) {
      this.type = type;
    }

    BadRequestException because(String why) {
      return new BadRequestException(
          ResponseCode.NO_PERMISSION, why, Map.of("forbiddenType", type));
    }
  }

  record Queue(String topic, int queueId) {}

  /** One pull, as long as it is not answered. */
  record Pull(
      Exchange exchange,
      String group,
      String topic,
      int queueId,
      long offset,
      int maxMessages,
      MessageFilter filter,
      long untilNanos)
      implements LongPolls.Poll {

    /** Returns the same pull from a later offset on. */
    Pull from(long later) {
      return new Pull(exchange, group, topic, queueId, later, maxMessages, filter, untilNanos);
    }
  }

  void pull(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    int sysFlag = fields.number("sysFlag");
    var group = fields.required("consumerGroup");
    var topicName = fields.required("topic");
    int queueId = fields.number("queueId");
    long offset = fields.large("queueOffset");
    check(node, group, topicName, queueId);
    var filter = filter(exchange, sysFlag, group, topicName);
    if ((sysFlag & COMMIT_OFFSET) != 0 && node.leads()) {
      long commit = fields.large("commitOffset", -1);
      if (commit > node.replica().consumerOffset(group, topicName, queueId)) {
        var _ = node.commits().commit(new ConsumerOffset(group, topicName, queueId, commit));
      }
    }
    var polling = node.settings().polling();
    long hold = 0;
    if ((sysFlag & SUSPEND) != 0) {
      hold =
          polling.longPolling()
              ? Math.clamp(fields.large("suspendTimeoutMillis", 0), 0, MAX_HOLD_MILLIS)
              : polling.shortPolling().toMillis();
    }
    var pull =
        new Pull(
            exchange,
            group,
            topicName,
            queueId,
            offset,
            Math.clamp(fields.number("maxMsgNums"), 1, polling.maxMessages()),
            filter,
            node.clock().nanos() + hold * 1_000_000);
    serve(pull, false, false);
  }

  /** Refuses to read from a queue that is not there, or not for this group. */
  static void check(BrokerContext node, String group, String topicName, int queueId)
      throws BadRequestException {
    if ((node.settings().permission() & Topics.PERM_READ) == 0) {
      throw Forbidden.BROKER.because(
          "the broker[" + node.settings().host() + "] pulling message is forbidden");
    }
    SubscriptionGroups.checkChangeable(group); // Pulls and pops commit offsets.
    if (!node.groups().require(group).consumeEnable()) {
      throw Forbidden.GROUP.because("subscription group no permission, " + group);
    }
    var topic = node.topics().require(topicName);
    if ((topic.perm() & Topics.PERM_READ) == 0) {
      throw Forbidden.TOPIC.because("the topic[" + topicName + "] pulling message is forbidden");
    }
    if (queueId < 0 || queueId >= topic.readQueueNums()) {
      throw new BadRequestException(
          ResponseCode.INVALID_PARAMETER,
          "queueId[%d] is illegal, topic:[%s] topicConfig.readQueueNums:[%d]"
              .formatted(queueId, topicName, topic.readQueueNums()));
    }
  }

  private MessageFilter filter(Exchange exchange, int sysFlag, String group, String topic)
      throws BadRequestException {
    var fields = exchange.fields();
    boolean selectors = node.settings().polling().selectors();
    if ((sysFlag & SUBSCRIPTION) != 0) {
      return MessageFilter.parse(
          fields.text("subscription"), fields.text("expressionType"), selectors);
    }
    checkBroadcast(group);
    var subscription = node.clients().subscription(group, topic);
    if (subscription.isEmpty()) {
      throw new BadRequestException(
          ResponseCode.SUBSCRIPTION_NOT_EXIST, "the consumer's subscription not exist");
    }
    if (subscription.get().version() < fields.large("subVersion", 0)) {
      throw new BadRequestException(
          ResponseCode.SUBSCRIPTION_NOT_LATEST, "the consumer's subscription not latest");
    }
    exchange.reserve((long) Exchange.PARSED_BYTES * subscription.get().expression().length());
    return MessageFilter.parse(
        subscription.get().expression(), subscription.get().type(), selectors);
  }

  private void checkBroadcast(String group) throws BadRequestException {
    var settings = node.groups().find(group);
    boolean broadcasts =
        node.clients()
            .consumerGroup(group)
            .filter(view -> view.mode().model().equals("BROADCASTING"))
            .isPresent();
    if (broadcasts && settings != null && !settings.broadcastEnable()) {
      throw Forbidden.BROADCAST.because(
          "the consumer group[" + group + "] can not consume by broadcast way");
    }
  }

  private void serve(Pull pull, boolean confirmed, boolean last) {
    node.read(pull.exchange(), () -> look(pull, confirmed, last));
  }

  /**
   * Looks for messages.
   *
   * @param confirmed whether leadership was confirmed since the pull was taken up
   * @param last whether the pull has waited already
   */
  private @Nullable Command look(Pull pull, boolean confirmed, boolean last)
      throws BadRequestException {
    if (last) {
      check(node, pull.group(), pull.topic(), pull.queueId());
    }
    boolean leading = node.leads();
    var found =
        pull.filter()
            .fetch(
                node.replica(),
                pull.topic(),
                pull.queueId(),
                pull.offset(),
                pull.maxMessages(),
                node.settings().polling().maxBytes());
    if (last
        && leading
        && found.status() == Fetch.Status.NO_MATCHED_MESSAGE
        && pull.mayWait(node.clock())) {
      hold(pull.from(found.nextOffset())); // What came is not for this consumer.
      return null;
    }
    if (found.status() == Fetch.Status.FOUND
        || found.status() == Fetch.Status.NO_MATCHED_MESSAGE
        || found.status() == Fetch.Status.DAMAGED) {
      return answer(pull, found, leading);
    }
    if (leading && !confirmed) {
      node.confirm(pull.exchange(), () -> serve(pull, true, last));
      return null;
    }
    if (confirmed && !leading) {
      return node.notLeader();
    }
    boolean atEnd =
        found.status() == Fetch.Status.OFFSET_AT_END
            || (found.status() == Fetch.Status.NO_SUCH_QUEUE && pull.offset() == 0);
    if (atEnd && !last && pull.mayWait(node.clock())) {
      hold(pull);
      return null;
    }
    return answer(pull, found, leading);
  }

  private void hold(Pull pull) {
    if (held.hold(pull, List.of(new Queue(pull.topic(), pull.queueId())))) {
      // A message may have come between the look and the hold.
      arrived(pull.topic(), pull.queueId(), node.replica().maxOffset(pull.topic(), pull.queueId()));
    } else {
      serve(pull, false, true);
    }
  }

  private void arrived(String topic, int queueId, long maxOffset) {
    held.resume(new Queue(topic, queueId), pull -> pull.offset() < maxOffset);
  }

  private Command answer(Pull pull, Fetch found, boolean leading) {
    int code =
        switch (found.status()) {
          case FOUND -> ResponseCode.SUCCESS;
          case NO_MATCHED_MESSAGE -> ResponseCode.PULL_RETRY_IMMEDIATELY;
          case OFFSET_AT_END -> ResponseCode.PULL_NOT_FOUND;
          // A follower that lags must not make a consumer go back: it is sent to the leader.
          case OFFSET_BEYOND_END ->
              leading ? ResponseCode.PULL_OFFSET_MOVED : ResponseCode.PULL_RETRY_IMMEDIATELY;
          case OFFSET_TOO_SMALL -> ResponseCode.PULL_OFFSET_MOVED;
          case NO_SUCH_QUEUE ->
              pull.offset() == 0
                  ? ResponseCode.PULL_NOT_FOUND
                  : leading ? ResponseCode.PULL_OFFSET_MOVED : ResponseCode.PULL_RETRY_IMMEDIATELY;
          case DAMAGED -> ResponseCode.SYSTEM_ERROR;
        };
    boolean sentToLeader =
        !leading
            && code == ResponseCode.PULL_RETRY_IMMEDIATELY
            && found.status() != Fetch.Status.NO_MATCHED_MESSAGE;
    long next = sentToLeader ? pull.offset() : found.nextOffset();
    var fields = new HashMap<String, String>();
    fields.put("nextBeginOffset", Long.toString(next));
    fields.put("minOffset", Long.toString(found.minOffset()));
    fields.put("maxOffset", Long.toString(found.maxOffset()));
    fields.put("suggestWhichBrokerId", "0");
    fields.put("topicSysFlag", "0");
    fields.put("groupSysFlag", "0");
    var answer = Command.success(Map.copyOf(fields)).withCode(code);
    if (code == ResponseCode.SUCCESS) {
      if (!pull.exchange().peer().isReading()) {
        // The client does not read what it has asked for before: do not pile up more.
        return answer
            .withCode(ResponseCode.PULL_RETRY_IMMEDIATELY)
            .withField("nextBeginOffset", Long.toString(pull.offset()));
      }
      node.counters().given(pull.topic(), pull.group(), found.count(), found.messages().length);
      return answer.withBody(found.messages());
    }
    if (found.status() == Fetch.Status.DAMAGED) {
      return Command.answer(
          code,
          "The message at offset %d of queue %d of %s is damaged. %s"
              .formatted(
                  pull.offset(),
                  pull.queueId(),
                  pull.topic(),
                  next > pull.offset()
                      ? "No member has a copy: reset the group's offset to " + next + "."
                      : "It is not repaired yet: see the broker's log."));
    }
    return BrokerContext.markLinearizable(pull.exchange(), answer, leading);
  }
}
