package org.ordeal.model.configuration;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** A feature of Apache RocketMQ of which no verdict says anything. */
public enum UntestedFeature {
  LITE_TOPICS("enableLmq", "lite topics"),
  TIERED_STORAGE("messageStorePlugIn", "tiered storage or another store plug-in");

  private final String key;
  private final String text;

  UntestedFeature(String key, String text) {
    this.key = key;
    this.text = text;
  }

  /** Returns a sentence for each feature that the properties of a broker switch on, by key. */
  public static Map<String, String> notes(Map<String, String> properties) {
    return Arrays.stream(values())
        .filter(each -> !properties.getOrDefault(each.key, "").matches("(?i)\\s*(false)?\\s*"))
        .collect(
            Collectors.toMap(
                each -> each.key,
                each ->
                    "Your brokers have %s (%s), which Ordeal does not test."
                        .formatted(each.text, each.key)));
  }
}
