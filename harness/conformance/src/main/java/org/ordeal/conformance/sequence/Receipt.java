package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;

import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The proof that a message was popped. Source: {@code ExtraInfoUtil} of Apache RocketMQ 5.
 *
 * @param start offset from which the pop has read the queue
 * @param pop the answer that gave the message, or that changed its invisible time
 * @param message as it was popped; a retry has the queue and offset of the retry topic
 */
record Receipt(long start, Response pop, Message message, boolean retry) {

  static Receipt of(Response pop, Message message) {
    boolean retry = message.attempts() > 0;
    String mark = (retry ? "1 " : "0 ") + message.value("queueId") + " ";
    for (String each : pop.field("startOffsetInfo").split(";", -1)) {
      if (each.matches(mark + "\\d{1,18}")) {
        return new Receipt(Long.parseLong(each.substring(mark.length())), pop, message, retry);
      }
    }
    throw new Contradiction(message + " was popped without a start offset.");
  }

  Receipt changedBy(Response answer) {
    return new Receipt(message.offset(), answer, message, retry);
  }

  /** Returns the arguments of an acknowledgement or of a change of the invisible time. */
  Map<String, ?> arguments(String group, String topic) {
    String text =
        String.join(
            " ",
            Long.toString(start),
            pop.field("popTime"),
            pop.field("invisibleTime"),
            pop.field("reviveQid"),
            retry ? "1" : "0",
            "$broker",
            message.value("queueId"),
            message.value("queueOffset"));
    // Clients prefer the proof that a broker has put into a message.
    boolean given = !pop.messages().isEmpty() && !message.property("POP_CK").isEmpty();
    return Map.of(
        "consumerGroup",
        group,
        "topic",
        retry ? "%RETRY%" + group + "_" + topic : topic,
        "queue",
        message.value("queueId"),
        "offset",
        message.offset(),
        "extraInfo",
        given ? message.property("POP_CK") : text);
  }

  /** Returns the entries of a batch acknowledgement: one for each pop of a queue. */
  static List<Map<String, Object>> batch(String group, String topic, List<Receipt> receipts) {
    Map<Map<String, Object>, BitSet> bits = new LinkedHashMap<>();
    for (Receipt each : receipts) {
      Map<String, Object> pop =
          Map.of(
              "c",
              group,
              "t",
              topic,
              "r",
              each.retry ? "1" : "0",
              "so",
              each.start,
              "q",
              each.message.number("queueId"),
              "rq",
              each.pop.number("reviveQid"),
              "pt",
              each.pop.number("popTime"),
              "it",
              each.pop.number("invisibleTime"));
      require(
          each.message.offset() >= each.start, each.message, "lies before the start of its pop");
      bits.computeIfAbsent(pop, _ -> new BitSet()).set((int) (each.message.offset() - each.start));
    }
    List<Map<String, Object>> entries = new ArrayList<>();
    bits.forEach(
        (pop, set) -> {
          entries.add(new TreeMap<>(pop));
          entries.getLast().put("b", Base64.getEncoder().encodeToString(set.toByteArray()));
        });
    return entries;
  }
}
