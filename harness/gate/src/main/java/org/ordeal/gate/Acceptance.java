package org.ordeal.gate;

import static java.util.stream.Collectors.joining;

import java.time.LocalDate;
import java.util.stream.Stream;

/**
 * A failure that the user has examined, and that does not close the gate.
 *
 * @param rule the name of the only guarantee for which it holds; empty for all
 * @param fault empty for all, which no policy can say
 * @param detail the {@link #detailOf} the symptoms for which it holds; {@link #ANY_DETAIL} for all
 * @param until the last day on which it holds
 */
public record Acceptance(
    String rule, String fault, String anomaly, String detail, String reason, LocalDate until) {

  public static final String ANY_DETAIL = "*";

  /**
   * Returns what a policy must name to accept a symptom: its feature or cause, and that its
   * messages had been durable. Empty for plain messages not measured as durable.
   */
  public static String detailOf(Symptom symptom) {
    return Stream.of(
            symptom.detail(), symptom.place() == LossPlace.ON_MAJORITY ? "durable before" : "")
        .filter(part -> !part.isEmpty())
        .collect(joining("; "));
  }

  /** Returns whether it has the detail of a symptom that it {@link #isAbout}. */
  public boolean covers(Symptom symptom) {
    return detail.equals(ANY_DETAIL) || detail.equals(detailOf(symptom));
  }

  /** Returns whether it is about a symptom of a rule, whatever its detail and the day. */
  public boolean isAbout(String ofRule, Symptom symptom) {
    return (rule.isEmpty() || rule.equals(ofRule))
        && (fault.isEmpty() || fault.equals(symptom.fault()))
        && anomaly.equals(symptom.anomaly());
  }
}
