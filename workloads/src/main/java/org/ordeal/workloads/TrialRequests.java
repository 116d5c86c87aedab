package org.ordeal.workloads;

import static org.ordeal.workloads.client.BrokerWire.number;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.constant.ConsumeInitMode;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.workloads.client.BrokerWire;

/**
 * Builds one request of each {@link RequestKind} for one broker, as Apache's client does. Each
 * request changes something, so a broker cannot answer from what it has stored before. Nothing
 * comes due within an hour, so the broker stays idle. Thread-safe.
 *
 * @param group the broker group
 * @param address {@code host:port} of the master
 */
record TrialRequests(BrokerWire wire, String group, String address) {
  /** Name of the topic, and of the groups of producers and consumers. No check reads the topic. */
  private static final String NAME = "ordeal-trial";

  private static final String POP_QUEUE = "1";
  private static final long TIMEOUT_MILLIS = 10_000;
  private static final long HOUR_MILLIS = 3_600_000;

  /** Two hours by default; a broker with fewer levels takes its last. */
  private static final String DELAY_LEVEL = "18";

  /** Creates the topic and the group. */
  void setUp() throws RemotingException, MQBrokerException, InterruptedException {
    wire.createTopic(address, NAME, 2, TIMEOUT_MILLIS);
    wire.createGroup(address, NAME, TIMEOUT_MILLIS);
  }

  /**
   * Returns a request, after it has stored the message to which the request refers, if any.
   *
   * @param bytes length of the body of a send
   */
  RemotingCommand prepare(RequestKind kind, int bytes)
      throws RemotingException, MQBrokerException, InterruptedException {
    return switch (kind) {
      case SEND, ASYNC_SEND -> send(bytes, Map.of());
      case BATCH -> batch(bytes);
      case DELAYED_MESSAGE -> send(bytes, Map.of("DELAY", DELAY_LEVEL));
      case TIMER_MESSAGE -> send(bytes, Map.of("TIMER_DELAY_MS", Long.toString(HOUR_MILLIS)));
      case HALF_MESSAGE ->
          with(
              send(bytes, Map.of("TRAN_MSG", "true", "PGROUP", NAME)),
              Map.of("f", MessageSysFlag.TRANSACTION_PREPARED_TYPE));
      case TRANSACTION_COMMIT ->
          ask(prepare(RequestKind.HALF_MESSAGE, bytes), TrialRequests::commit);
      case SEND_BACK ->
          request(
              RequestCode.CONSUMER_SEND_MSG_BACK,
              Map.of(
                  "offset",
                  ask(send(bytes, Map.of()), TrialRequests::logOffset),
                  "group",
                  NAME,
                  "delayLevel",
                  DELAY_LEVEL,
                  "originTopic",
                  NAME,
                  "maxReconsumeTimes",
                  16));
      case POP_ACK -> popAck();
      case OFFSET_COMMIT ->
          ofGroup(
              RequestCode.UPDATE_CONSUMER_OFFSET,
              "0",
              Map.of(
                  "commitOffset",
                  ask(send(bytes, Map.of()), sent -> number(sent, "queueOffset")) + 1));
      case CREATE_TOPIC -> BrokerWire.topicCreation(NAME + "-" + UUID.randomUUID(), 1, null);
      case CREATE_GROUP -> {
        SubscriptionGroupConfig group = new SubscriptionGroupConfig();
        group.setGroupName(NAME + "-" + UUID.randomUUID());
        yield BrokerWire.groupCreation(group);
      }
    };
  }

  private static Message message(int bytes) {
    Message message =
        new Message(NAME, "trial", "x".repeat(bytes).getBytes(StandardCharsets.UTF_8));
    MessageClientIDSetter.setUniqID(message);
    return message;
  }

  /** The fields are those of {@code SendMessageRequestHeaderV2}: e is the queue, f the flags. */
  private static RemotingCommand send(int bytes, Map<String, String> properties) {
    Message message = message(bytes);
    message.getProperties().putAll(properties);
    String encoded = MessageDecoder.messageProperties2String(message.getProperties());
    RemotingCommand request =
        request(RequestCode.SEND_MESSAGE_V2, Map.of("a", NAME, "b", NAME, "c", "TBW102"));
    with(request, Map.of("d", 4, "e", 0, "f", 0, "g", System.currentTimeMillis(), "h", 0));
    request.setBody(message.getBody());
    return with(request, Map.of("i", encoded, "j", 0, "k", false, "m", false));
  }

  private static RemotingCommand batch(int bytes) {
    RemotingCommand request = with(send(bytes, Map.of()), Map.of("m", true));
    request.setCode(RequestCode.SEND_BATCH_MESSAGE);
    request.setBody(MessageDecoder.encodeMessages(List.of(message(bytes), message(bytes))));
    return request;
  }

  /** Apache's classic client asks for no answer to a commit, but a broker gives one on request. */
  private static RemotingCommand commit(RemotingCommand half) {
    return request(
        RequestCode.END_TRANSACTION,
        Map.of(
            "topic",
            NAME,
            "producerGroup",
            NAME,
            "tranStateTableOffset",
            number(half, "queueOffset"),
            "commitLogOffset",
            logOffset(half),
            "commitOrRollback",
            MessageSysFlag.TRANSACTION_COMMIT_TYPE,
            "fromTransactionCheck",
            false,
            "msgId",
            half.getExtFields().getOrDefault("transactionId", field(half, "msgId"))));
  }

  private RemotingCommand popAck()
      throws RemotingException, MQBrokerException, InterruptedException {
    call(with(send(1, Map.of()), Map.of("e", POP_QUEUE)));
    RemotingCommand pop =
        ofGroup(
            RequestCode.POP_MESSAGE,
            POP_QUEUE,
            Map.of("maxMsgNums", 1, "initMode", ConsumeInitMode.MIN));
    with(
        pop, Map.of("invisibleTime", HOUR_MILLIS, "pollTime", 1_000, "expType", "TAG", "exp", "*"));
    return ask(with(pop, Map.of("bornTime", System.currentTimeMillis())), this::acknowledgement);
  }

  private RemotingCommand acknowledgement(RemotingCommand popped) {
    long offset =
        MessageDecoder.decodes(ByteBuffer.wrap(popped.getBody())).getFirst().getQueueOffset();
    String receipt =
        ExtraInfoUtil.buildExtraInfo(
            offset,
            number(popped, "popTime"),
            HOUR_MILLIS,
            (int) number(popped, "reviveQid"),
            NAME,
            group,
            Integer.parseInt(POP_QUEUE),
            offset);
    return ofGroup(
        RequestCode.ACK_MESSAGE, POP_QUEUE, Map.of("offset", offset, "extraInfo", receipt));
  }

  private static RemotingCommand ofGroup(int code, String queue, Map<String, Object> fields) {
    return with(
        request(code, fields), Map.of("consumerGroup", NAME, "topic", NAME, "queueId", queue));
  }

  private static RemotingCommand request(int code, Map<String, Object> fields) {
    return with(RemotingCommand.createRequestCommand(code, null), fields);
  }

  private static RemotingCommand with(RemotingCommand request, Map<String, Object> fields) {
    fields.forEach((name, value) -> request.addExtField(name, value.toString()));
    return request;
  }

  private RemotingCommand call(RemotingCommand request)
      throws RemotingException, MQBrokerException, InterruptedException {
    return wire.invoke(address, request, TIMEOUT_MILLIS);
  }

  private <T> T ask(RemotingCommand request, Function<RemotingCommand, T> decoder)
      throws RemotingException, MQBrokerException, InterruptedException {
    return wire.ask(address, request, TIMEOUT_MILLIS, decoder);
  }

  /** A message's id ends with its position in the commit log. */
  private static long logOffset(RemotingCommand stored) {
    String id = field(stored, "msgId");
    return HexFormat.fromHexDigitsToLong(id, id.length() - 2 * Long.BYTES, id.length());
  }

  private static String field(RemotingCommand answer, String name) {
    return Objects.requireNonNull(answer.getExtFields().get(name));
  }
}
