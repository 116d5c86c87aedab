package org.ordeal.explore.check;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireConnection.Incoming;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.cluster.wire.WireRequests;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.check.MessageAccess.FullAccess;
import org.ordeal.workloads.client.DecodableMessages;

/** One connection to a broker, in RocketMQ's remoting protocol. For use by one thread. */
public final class WireBroker implements FullAccess, AutoCloseable {

  private static final int WITH_SUBSCRIPTION = 4;
  private static final byte[] NOTHING = {};

  private final WireConnection connection;
  private final Duration timeout;
  private int opaque;

  /**
   * Connects to a broker.
   *
   * @param timeout limit on each request
   */
  public WireBroker(InetSocketAddress address, Duration timeout) throws IOException {
    this.connection = new WireConnection(address, timeout);
    this.timeout = timeout;
  }

  @Override
  public Batch pull(int queue, long offset, String subscription)
      throws IOException, InterruptedException {
    Map<String, Object> fields = ofQueue(queue);
    fields.putAll(Map.of("queueOffset", offset, "maxMsgNums", 32, "sysFlag", WITH_SUBSCRIPTION));
    fields.putAll(Map.of("commitOffset", 0, "suspendTimeoutMillis", 0, "subVersion", 0));
    fields.putAll(Map.of("subscription", subscription, "expressionType", "TAG"));
    WireCommand answer = ask(RequestCode.PULL_MESSAGE, fields, NOTHING);
    return switch (answer.code()) {
      case ResponseCode.PULL_NOT_FOUND,
          ResponseCode.PULL_RETRY_IMMEDIATELY,
          ResponseCode.PULL_OFFSET_MOVED ->
          new Batch(NOTHING, number(answer, "nextBeginOffset"));
      default -> new Batch(succeeded(answer).body(), number(answer, "nextBeginOffset"));
    };
  }

  @Override
  public byte[] query(String key) throws IOException, InterruptedException {
    Map<String, Object> fields = new HashMap<>(Map.of("topic", Ledger.TOPIC, "key", key));
    fields.putAll(Map.of("maxNum", 64, "beginTimestamp", 0, "endTimestamp", Long.MAX_VALUE));
    WireCommand answer = ask(RequestCode.QUERY_MESSAGE, fields, NOTHING);
    return answer.code() == ResponseCode.QUERY_NOT_FOUND ? NOTHING : succeeded(answer).body();
  }

  @Override
  public SendReceipt send(int queue, byte[] body, int flag, Map<String, String> properties)
      throws IOException, InterruptedException {
    int system = properties.containsKey("TRAN_MSG") ? MessageSysFlag.TRANSACTION_PREPARED_TYPE : 0;
    String text = MessageDecoder.messageProperties2String(properties);
    Map<String, String> fields = WireRequests.send(Ledger.GROUP, Ledger.TOPIC, queue, text);
    fields.putAll(Map.of("f", "" + system, "g", "" + System.currentTimeMillis(), "h", "" + flag));
    WireCommand answer = succeeded(ask(RequestCode.SEND_MESSAGE_V2, fields, body));
    String id = answer.fields().getOrDefault("msgId", "");
    // The id ends with the position in the commit log.
    long position =
        id.matches("\\p{XDigit}{32,}")
            ? HexFormat.fromHexDigitsToLong(id, id.length() - 16, id.length())
            : -1;
    return new SendReceipt(number(answer, "queueOffset"), position);
  }

  @Override
  public void createGroup() throws IOException, InterruptedException {
    byte[] group = ("{\"groupName\":\"" + Ledger.GROUP + "\"}").getBytes(StandardCharsets.UTF_8);
    succeeded(ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, Map.of(), group));
  }

  @Override
  public void createTopic(String name) throws IOException, InterruptedException {
    Map<String, String> fields = WireRequests.topic(name, Ledger.QUEUES, Ledger.QUEUES);
    succeeded(ask(RequestCode.UPDATE_AND_CREATE_TOPIC, fields, NOTHING));
  }

  @Override
  public Set<String> topics() throws IOException, InterruptedException {
    Set<String> names = new HashSet<>();
    WireCommand answer = succeeded(ask(RequestCode.GET_ALL_TOPIC_CONFIG, Map.of(), NOTHING));
    answer.json().path("topicConfigTable").propertyNames().forEach(names::add);
    return names;
  }

  @Override
  public long offset(int queue) throws IOException, InterruptedException {
    WireCommand answer = ask(RequestCode.QUERY_CONSUMER_OFFSET, ofQueue(queue), NOTHING);
    return answer.code() == ResponseCode.QUERY_NOT_FOUND ? 0 : number(succeeded(answer), "offset");
  }

  @Override
  public List<String> pop() throws IOException, InterruptedException {
    Map<String, Object> fields = ofQueue(Ledger.QUIET_QUEUE);
    fields.putAll(Map.of("maxMsgNums", 32, "invisibleTime", 2000, "initMode", 0, "pollTime", 0));
    fields.put("bornTime", System.currentTimeMillis());
    byte[] body = succeeded(ask(RequestCode.POP_MESSAGE, fields, NOTHING)).body();
    return DecodableMessages.decode(ByteBuffer.wrap(body)).stream()
        .map(message -> message.getProperty("UNIQ_KEY"))
        .toList();
  }

  void commitOffset(int queue, long offset) throws IOException, InterruptedException {
    Map<String, Object> fields = ofQueue(queue);
    fields.put("commitOffset", offset);
    succeeded(ask(RequestCode.UPDATE_CONSUMER_OFFSET, fields, NOTHING));
  }

  @Override
  public void decide(String name, SendReceipt half, boolean commit)
      throws IOException, InterruptedException {
    int decision =
        commit ? MessageSysFlag.TRANSACTION_COMMIT_TYPE : MessageSysFlag.TRANSACTION_ROLLBACK_TYPE;
    Map<String, Object> fields = new HashMap<>(Map.of("producerGroup", Ledger.GROUP));
    fields.putAll(Map.of("topic", Ledger.TOPIC, "msgId", name, "transactionId", name));
    fields.putAll(
        Map.of("tranStateTableOffset", half.offset(), "commitLogOffset", half.position()));
    fields.putAll(Map.of("commitOrRollback", decision, "fromTransactionCheck", false));
    succeeded(ask(RequestCode.END_TRANSACTION, fields, NOTHING));
  }

  private static Map<String, Object> ofQueue(int queue) {
    return new HashMap<>(
        Map.of("consumerGroup", Ledger.GROUP, "topic", Ledger.TOPIC, "queueId", queue));
  }

  /**
   * Asks for the periodic clean-up now, with which a broker may write a checkpoint. Else a short
   * load meets no checkpoint that replaces another. A refusal does no harm.
   */
  void tidy() throws IOException, InterruptedException {
    ask(RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE, Map.of(), NOTHING);
  }

  private WireCommand ask(int code, Map<String, ?> fields, byte[] body)
      throws IOException, InterruptedException {
    Map<String, String> texts = new HashMap<>();
    fields.forEach((name, value) -> texts.put(name, value.toString()));
    connection.send(WireFormat.frame(WireFormat.header(code, ++opaque, 0, texts), body, false));
    Incoming arrival = connection.answer(opaque, timeout);
    return arrival
        .command()
        .orElseThrow(
            () ->
                arrival.closed()
                    ? new EOFException("It closed the connection at request %d.".formatted(code))
                    : new SocketTimeoutException(
                        "It did not answer request %d within %d s."
                            .formatted(code, timeout.toSeconds())));
  }

  private static WireCommand succeeded(WireCommand answer) throws Refusal {
    if (!answer.succeeded()) {
      throw new Refusal("code %d, %s".formatted(answer.code(), answer.remark()));
    }
    return answer;
  }

  private static long number(WireCommand answer, String field) throws Refusal {
    try {
      return Long.parseLong(answer.fields().getOrDefault(field, ""));
    } catch (NumberFormatException absent) {
      throw new Refusal("an answer without " + field);
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
