package org.ordeal.gate;

import java.time.LocalDate;

/**
 * A failure that the user has examined, and that does not close the gate.
 *
 * @param rule the name of the only guarantee for which it holds; empty for all
 * @param until the last day on which it holds
 */
public record Acceptance(
    String rule, String fault, String anomaly, String reason, LocalDate until) {

  /** Returns whether it is about a symptom of a rule, whatever the day. */
  public boolean isAbout(String ofRule, Symptom symptom) {
    return (rule.isEmpty() || rule.equals(ofRule))
        && fault.equals(symptom.fault())
        && anomaly.equals(symptom.anomaly());
  }
}
