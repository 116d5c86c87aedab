package org.ordeal.findings;

import org.jspecify.annotations.Nullable;

/**
 * The severity of a known defect, and its status at Apache RocketMQ. Immutable.
 *
 * @param needs the event that brings the defect out, as a sentence
 * @param guarantee the documented guarantee that it breaks, with its page; null if we found none
 * @param upstream sentences on the issues and pull requests that concern it; null if we found none
 */
public record DefectAssessment(
    DefectHarm harm,
    Likelihood likelihood,
    String needs,
    @Nullable String guarantee,
    UpstreamStatus status,
    @Nullable String upstream) {

  /** The worst effect of a defect, gravest first. {@code docs/findings.md} defines the grades. */
  public enum DefectHarm {
    LOSS,
    UNDELIVERED,
    OUTAGE,
    WRONG,
    MINOR
  }

  /** Our estimate of how often a cluster meets the event that a defect needs. */
  public enum Likelihood {
    COMMON,
    OCCASIONAL,
    RARE
  }

  /** The state of a defect in the issues and sources of apache/rocketmq. */
  public enum UpstreamStatus {
    UNREPORTED("No report found"),
    REPORTED("Known"),
    DELIBERATE("Deliberate"),
    FIXED("Fixed");

    private final String label;

    UpstreamStatus(String label) {
      this.label = label;
    }
  }

  /** Returns whether ordinary operation meets it, with more than minor harm. */
  public boolean isUrgent() {
    return likelihood == Likelihood.COMMON && harm != DefectHarm.MINOR;
  }

  /** Returns the status as sentences, with the numbers of issues. */
  public String describeStatus() {
    return status.label + "." + (upstream == null ? "" : " " + upstream);
  }
}
