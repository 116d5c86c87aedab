package org.ordeal.broker.message;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A message's properties in RocketMQ's encoding: name, 1, value, 2, and so on. */
public final class MessageProperties {
  public static final String KEYS = "KEYS";
  public static final String TAGS = "TAGS";
  public static final String DELAY = "DELAY";

  /** Set to false where nobody waits until the message is stored. */
  public static final String WAIT = "WAIT";

  public static final String RETRY_TOPIC = "RETRY_TOPIC";
  public static final String REAL_TOPIC = "REAL_TOPIC";
  public static final String REAL_QUEUE_ID = "REAL_QID";
  public static final String TRANSACTION_PREPARED = "TRAN_MSG";
  public static final String PRODUCER_GROUP = "PGROUP";
  public static final String UNIQ_KEY = "UNIQ_KEY";
  public static final String ORIGIN_MESSAGE_ID = "ORIGIN_MESSAGE_ID";
  public static final String MSG_REGION = "MSG_REGION";
  static final String TRACE_ON = "TRACE_ON";
  public static final String CLUSTER = "CLUSTER";
  public static final String TRANSACTION_ID = "__transactionId__";
  public static final String TRANSACTION_CHECK_TIMES = "TRANSACTION_CHECK_TIMES";
  public static final String CHECK_IMMUNITY_SECONDS = "CHECK_IMMUNITY_TIME_IN_SECONDS";

  public static final String TIMER_DELAY_SECONDS = "TIMER_DELAY_SEC";
  public static final String TIMER_DELAY_MILLIS = "TIMER_DELAY_MS";
  public static final String TIMER_DELIVER_MILLIS = "TIMER_DELIVER_MS";

  /** Written by the broker: the time at which a message is wanted, in whole seconds before it. */
  public static final String TIMER_OUT = "TIMER_OUT_MS";

  /** An older way to recall a message, which is not served; request 370 is. */
  public static final String TIMER_DELETE = "TIMER_DEL_UNIQKEY";

  public static final String REGION = "DefaultRegion";

  /** Region and tracing, as Apache's broker adds them to each message and to answers to sends. */
  public static final Map<String, String> REGION_AND_TRACE =
      Collections.unmodifiableMap(new TreeMap<>(Map.of(MSG_REGION, REGION, TRACE_ON, "true")));

  private static final char NAME_END = 1;
  private static final char VALUE_END = 2;

  private MessageProperties() {}

  /** Reads properties. Like Apache RocketMQ, it drops those without a name or a value. */
  public static Map<String, String> decode(@Nullable String text) {
    var properties = new LinkedHashMap<String, String>();
    if (text == null) {
      return properties;
    }
    int at = 0;
    while (at < text.length()) {
      int end = text.indexOf(VALUE_END, at);
      if (end < 0) {
        end = text.length();
      }
      int split = text.indexOf(NAME_END, at);
      if (split > at && split < end - 1) {
        properties.put(text.substring(at, split), text.substring(split + 1, end));
      }
      at = end + 1;
    }
    return properties;
  }

  public static int encodedBytes(Map<String, String> properties) {
    return encode(properties).getBytes(StandardCharsets.UTF_8).length;
  }

  public static String encode(Map<String, String> properties) {
    var text = new StringBuilder(properties.size() * 32);
    properties.forEach(
        (name, value) -> text.append(name).append(NAME_END).append(value).append(VALUE_END));
    return text.toString();
  }
}
