package org.ordeal.detection;

import java.util.List;

/**
 * One run of a mutant or a control.
 *
 * @param subject its name
 * @param seed of a directed run; the number of a blind step
 * @param build digest of all that was measured and that measured
 * @param anomalies names of the anomalies that failed the run, {@code unrecovered} among them
 * @param reached how often wrong code ran, on all nodes together
 * @param seconds how long it took
 * @param run the run's directory
 */
public record Trial(
    String subject,
    Mode mode,
    long seed,
    String build,
    DetectionOutcome outcome,
    List<String> anomalies,
    long reached,
    double seconds,
    String run) {

  public Trial {
    anomalies = List.copyOf(anomalies);
  }
}
