package org.ordeal.conformance;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names and values that one pass of a case uses, such as {@code $topic}, and the answers that later
 * steps refer to, such as {@code $sent.fields.msgId}. Every pass has topics and groups of its own,
 * so that passes do not disturb each other. Not thread-safe.
 */
final class PassNames {

  private static final Pattern VARIABLE =
      Pattern.compile("\\$([a-z][A-Za-z0-9]*(?:\\.[A-Za-z0-9_\\[\\]]+)*)([+-]\\d+)?");

  /**
   * Age of messages when they are sent. No other time in an answer is as old, so the born timestamp
   * can be distinguished from the store timestamp.
   */
  private static final long AGE_MILLIS = 3_600_000;

  private static final String WORD = "[A-Za-z0-9]";

  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, String> secret = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> answers = new LinkedHashMap<>();

  /**
   * Creates the names of a pass.
   *
   * @param pass six letters or digits that no other pass has
   * @param number the case's number within the pass, below 10,000
   */
  PassNames(Target target, String pass, int number) {
    String own = "%s_%04d".formatted(pass, number);
    secret.put("topic", "T_" + own);
    secret.put("group", "G_" + own);
    secret.put("client", "C_" + own);
    secret.put("uniq", "%s%04d%018d".formatted(hex(pass), number, 0));
    secret.put("born", Long.toString(System.currentTimeMillis() - AGE_MILLIS));
    values.putAll(secret);
    values.put("retry", "%RETRY%" + secret.get("group"));
    values.put("dlq", "%DLQ%" + secret.get("group"));
    values.put("broker", target.brokerName());
    values.put("cluster", target.clusterName());
    values.put("address", target.announced());
    values.put("nameserver", target.nameServerText());
    values.put("dialled", target.brokerText());
  }

  private static String hex(String pass) {
    return "%06X".formatted(pass.hashCode() & 0xFFFFFF);
  }

  /** Keeps an answer for later steps. The answer to a pop also has a {@code receipt}. */
  void remember(String label, Map<String, String> answer) {
    Map<String, String> kept = new TreeMap<>(answer);
    if (answer.containsKey("fields.popTime")) {
      kept.put("receipt", answer.getOrDefault("message[0].properties.POP_CK", receipt(answer)));
    }
    answers.put(label, kept);
  }

  /** Returns the receipt for the first message of queue 0, built as clients build it. */
  private String receipt(Map<String, String> popped) {
    String start = popped.getOrDefault("fields.startOffsetInfo", "0");
    return String.join(
        " ",
        start.substring(start.lastIndexOf(' ') + 1),
        popped.getOrDefault("fields.popTime", "0"),
        popped.getOrDefault("fields.invisibleTime", "0"),
        popped.getOrDefault("fields.reviveQid", "0"),
        start.split(" ", 2)[0], // 0 unless it is a retry
        value("broker"),
        "0",
        "0");
  }

  /** Sets the time and the unique id of a step. */
  void begin(int step) {
    set("now", Long.toString(System.currentTimeMillis()));
    set("unique", values.get("uniq") + "%04d".formatted(step));
  }

  /** Sets a value for the steps that follow. */
  void set(String name, String value) {
    values.put(name, value);
  }

  /** Returns the text with every variable replaced; {@code $now-5000} is a difference. */
  String resolve(String text) {
    return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(sum(found)));
  }

  private String sum(MatchResult variable) {
    String value = value(variable.group(1));
    String addend = Objects.requireNonNullElse(variable.group(2), "");
    return !addend.isEmpty() && value.matches("-?\\d+")
        ? Long.toString(Long.parseLong(value) + Long.parseLong(addend))
        : value + addend;
  }

  private String value(String name) {
    String own = values.get(name);
    if (own != null) {
      return own;
    }
    int dot = name.indexOf('.');
    Map<String, String> answer = answers.get(dot < 0 ? name : name.substring(0, dot));
    if (dot > 0 && answer != null) {
      // A failed step has no such value; the request is still sent.
      return answer.getOrDefault(name.substring(dot + 1), "0");
    }
    throw new IllegalArgumentException("There is no value $" + name + ".");
  }

  /** Returns a text of the server with the names of this pass replaced by their variables. */
  String hide(String text) {
    String hidden = text;
    for (Map.Entry<String, String> name : secret.entrySet()) {
      hidden = hidden.replace(name.getValue(), "$" + name.getKey());
    }
    for (String name : new String[] {"address", "dialled", "nameserver", "broker", "cluster"}) {
      String value = values.get(name);
      if (value != null && hidden.contains(value)) {
        hidden =
            hidden.replaceAll(
                "(?<!" + WORD + ")" + Pattern.quote(value) + "(?!" + WORD + ")",
                Matcher.quoteReplacement("$" + name));
      }
    }
    return hidden.replace("$dialled", "$address");
  }
}
