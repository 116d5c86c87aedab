package org.ordeal.workloads.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.ordeal.history.LogOperations;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/**
 * A message whose body, tag, keys, flag and properties all follow from its value and length, so
 * that a reader can compare them all and needs to know nothing of the run. Immutable.
 *
 * <p>The keys are the value and the head of the {@link MessageBody}. A body may be shorter than its
 * head, or compressed; the keys name the message all the same, also in a broker's files.
 *
 * @param value unique, without colons and white space
 * @param bytes length of the body, at least 1
 */
public record WholeMessage(String value, int bytes) {

  /** The tags of messages. */
  public static final List<String> TAGS = Filter.ALL_TAGS;

  /** Prefix of what {@code read} returns for a damaged message. */
  public static final String CORRUPT = AnomalyDetails.CORRUPT;

  /** Prefix of what {@code read} returns for a message of another queue. */
  static final String MISPLACED = AnomalyDetails.MISPLACED;

  /** Prefix of the names of our properties. Brokers and clients add others. */
  private static final String PROPERTY = "ordeal_";

  /** Property with a copy of the id that the client gave the message. */
  private static final String SENT_ID = "sent_id";

  /** The limit is 32,767 bytes. Brokers add properties to delayed, half and retried messages. */
  private static final int LARGEST_PROPERTIES_BYTES = 31_500;

  private static final String MORE_KEYS = " 键  Aa BB a#b".repeat(8);
  private static final byte[] PROBE_BODY = MessageBody.of(Request.Probe.VALUE, 0);
  private static final String LETTERS = "abcXYZ019 =:;,\"\\{}é单";
  private static final Pattern HEAD =
      Pattern.compile(MessageBody.MAGIC + "([^:\\s]+):[0-9a-f]{8}:(0[0-9a-f]{7}):");

  public WholeMessage {
    if (bytes < 1 || value.isEmpty() || value.chars().anyMatch(c -> c == ':' || c <= ' ')) {
      throw new IllegalArgumentException(
          "A message needs a value without colons and white space, and a body; not '%s' and %d bytes."
              .formatted(value, bytes));
    }
  }

  /** Returns the body, before any compression. */
  public byte[] body() {
    byte[] body = MessageBody.of(value, bytes);
    return body.length == bytes ? body : Arrays.copyOf(body, bytes);
  }

  /** Returns one of {@link #TAGS}; empty if it has no tag. */
  public String tag() {
    return Filter.tag(value);
  }

  /** Returns the number that an application may give a message, and a broker must keep. */
  public int flag() {
    return MessageBody.crc(MessageBody.utf8(MessageBody.head(value, bytes)));
  }

  /**
   * Returns the properties as they are sent: tag, keys, rank and up to three more of the
   * application.
   */
  public Map<String, String> properties() {
    Map<String, String> properties = new TreeMap<>();
    properties.put(MessageConst.PROPERTY_TAGS, tag());
    properties.remove(MessageConst.PROPERTY_TAGS, "");
    String keys = MessageVariant.MANY_KEYS.marks(value) ? value + MORE_KEYS : value;
    properties.put(MessageConst.PROPERTY_KEYS, keys + " " + MessageBody.head(value, bytes));
    properties.put(PROPERTY + "rank", Integer.toString(Filter.rank(value)));
    Random random = new Random(flag());
    for (int left = random.nextInt(4); left > 0; left--) {
      StringBuilder text = new StringBuilder("<");
      // Long messages may have long properties.
      for (int letters = random.nextInt(Math.clamp(bytes / 8, 8, 2048)); letters > 0; letters--) {
        text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
      }
      properties.put(PROPERTY + left, text.append('>').toString());
    }
    if (MessageVariant.LARGEST.marks(value)) {
      int room = LARGEST_PROPERTIES_BYTES - MessageBody.utf8(properties.toString()).length;
      properties.put(PROPERTY + "padding", "x单".repeat(room / 4));
    }
    return properties;
  }

  /** Returns a new message for Apache's client. */
  public Message to(String topic) {
    Message message = new Message(topic, body());
    message.setFlag(flag());
    properties().forEach((name, text) -> MessageAccessor.putProperty(message, name, text));
    return message;
  }

  /** Does the same, and gives the message its id now, so that {@code read} compares that too. */
  public Message withId(String topic) {
    Message message = to(topic);
    // A broker's log names a recalled timer only by its id.
    String id =
        DeliveryOperations.delayMillis(value) % 1_000 > 0
            ? value
            : MessageClientIDSetter.createUniqID();
    MessageAccessor.putProperty(message, MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX, id);
    message.putUserProperty(SENT_ID, id);
    return message;
  }

  /**
   * Returns the value of a message that was pulled from a queue. A broker whose consume queue
   * points to the wrong place in its commit log hands out messages of other queues: {@link
   * #MISPLACED}, the queue that the message says it belongs to, and its value.
   */
  public static String read(MessageExt message, Layout.Queue queue) {
    String value = read(message);
    return message.getQueueId() == queue.id() && queue.topic().equals(message.getTopic())
        ? value
        : MISPLACED + message.getTopic() + "/" + message.getQueueId() + ":" + value;
  }

  /**
   * Returns the value of a message that is as it was sent; else {@link #CORRUPT} and what differs.
   *
   * @param message with its body decompressed
   */
  public static String read(Message message) {
    byte[] body = Objects.requireNonNullElse(message.getBody(), new byte[0]);
    if (Arrays.equals(body, PROBE_BODY)) {
      return Request.Probe.VALUE;
    }
    Map<String, String> found = Objects.requireNonNullElse(message.getProperties(), Map.of());
    String start = new String(body, 0, Math.min(body.length, 256), StandardCharsets.UTF_8);
    Optional<WholeMessage> named =
        named(found.getOrDefault(MessageConst.PROPERTY_KEYS, "")).or(() -> named(start));
    if (named.isEmpty()) {
      return CORRUPT + digest(body);
    }
    WholeMessage sent = named.get();
    Set<String> wrong = new TreeSet<>();
    if (body.length != sent.bytes || !Arrays.equals(body, sent.body())) {
      wrong.add("body (%s)".formatted(digest(body)));
    }
    // Apache's broker drops the flag of a half message that it asks the producer about
    // (TransactionalMessageBridge.renewHalfMessageInner). gRPC has no flag; a proxy adds the host.
    boolean dropped =
        found.containsKey(MessageConst.PROPERTY_TRANSACTION_CHECK_TIMES)
            || found.containsKey(MessageConst.PROPERTY_BORN_HOST);
    if (message.getFlag() != sent.flag() && !(dropped && message.getFlag() == 0)) {
      wrong.add("flag");
    }
    Map<String, String> properties = sent.properties();
    properties.compute(
        MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX, (_, _) -> found.get(SENT_ID));
    properties.keySet().stream()
        .filter(name -> !Objects.equals(properties.get(name), found.get(name)))
        .forEach(wrong::add);
    if (found.keySet().stream()
        .anyMatch(n -> n.startsWith(PROPERTY) && !properties.containsKey(n))) {
      wrong.add("further properties");
    }
    return wrong.isEmpty()
        ? sent.value
        : CORRUPT + sent.value + LogOperations.DIFFERS_IN + String.join(", ", wrong);
  }

  /** Returns the message whose head is in a text. */
  private static Optional<WholeMessage> named(String text) {
    Matcher head = HEAD.matcher(text);
    if (!head.find()) {
      return Optional.empty();
    }
    String value = head.group(1);
    int bytes = HexFormat.fromHexDigits(head.group(2));
    return bytes > 0 && head.group().equals(MessageBody.head(value, bytes))
        ? Optional.of(new WholeMessage(value, bytes))
        : Optional.empty();
  }

  private static String digest(byte[] body) {
    return "%d bytes, CRC-32C %08x".formatted(body.length, MessageBody.crc(body));
  }
}
