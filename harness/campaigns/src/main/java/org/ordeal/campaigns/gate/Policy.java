package org.ordeal.campaigns.gate;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/**
 * Demands on the runs of a release. Immutable.
 *
 * @param name name of the policy, for the output
 * @param promises what must have been tested and held
 * @param controls losses that must have been shown, or the harness was too weak to be believed
 * @param known failures that do not close the gate
 */
public record Policy(
    String name, List<Demand> promises, List<Demand> controls, List<KnownFinding> known) {

  public Policy {
    promises = List.copyOf(promises);
    controls = List.copyOf(controls);
    known = List.copyOf(known);
  }

  /**
   * The runs that a demand is about; a null or empty part fits every run.
   *
   * @param workload name of the workload
   * @param system name of the system; {@code rocketmq} fits {@code rocketmq:5.1.0}
   * @param topology name of the topology
   * @param runtime {@code process} or {@code container}
   * @param faults {@code name} or {@code name:target}; each must have been in force, with evidence
   */
  public record Scope(
      @Nullable String workload,
      @Nullable String system,
      @Nullable Topology topology,
      @Nullable Flush flush,
      @Nullable String runtime,
      List<String> faults) {

    public Scope {
      faults = List.copyOf(faults);
    }

    /** Returns the scope in words. */
    public String words() {
      StringBuilder words = new StringBuilder();
      for (Object part : new @Nullable Object[] {workload, system, topology, flush, runtime}) {
        if (part != null) {
          words.append(words.isEmpty() ? "" : " ").append(part);
        }
      }
      if (!faults.isEmpty()) {
        words.append(" under ").append(String.join(", ", faults));
      }
      return words.isEmpty() ? "any run" : words.toString().strip();
    }
  }

  /**
   * One entry of the policy.
   *
   * @param line where it begins in the policy file, from 1
   * @param scope the runs that it is about
   * @param least how much must have been tested
   * @param limits bounds on what was measured
   * @param lines line number of each key that is set
   */
  public record Demand(
      int line, Scope scope, Least least, Limits limits, Map<String, Integer> lines) {

    public Demand {
      lines = Map.copyOf(lines);
    }

    int lineOf(String key) {
      return lines.getOrDefault(key, line);
    }
  }

  /**
   * Amounts that the runs of a demand must reach together.
   *
   * @param runs number of runs
   * @param seeds number of different seeds
   * @param acknowledged acknowledged messages
   * @param lost lost messages (controls only)
   */
  public record Least(int runs, int seeds, long acknowledged, OptionalLong lost) {}

  /**
   * Bounds that the runs of a demand must keep.
   *
   * @param bound share of runs that lose messages, to be undercut with 95 % confidence
   * @param unavailabilityMillis longest time in which nothing could be written, median of like runs
   * @param p99Millis 99th percentile of the latency of sends, median of like runs
   * @param p99Factor the same, as a multiple of the baseline's median
   */
  public record Limits(
      OptionalDouble bound,
      OptionalDouble unavailabilityMillis,
      OptionalDouble p99Millis,
      OptionalDouble p99Factor) {}

  /**
   * A failure that a release accepts until a date.
   *
   * @param line where it begins in the policy file, from 1
   * @param anomalies the anomalies that it covers
   * @param unrecovered whether it covers nodes that do not come back
   * @param system the system that has it; {@code rocketmq} fits {@code rocketmq:5.1.0}
   * @param fault name of the fault that leads to it
   * @param reason why it is accepted
   * @param expires the last day on which it is accepted
   */
  public record KnownFinding(
      int line,
      Set<AnomalyKind> anomalies,
      boolean unrecovered,
      String system,
      String fault,
      String reason,
      LocalDate expires) {

    public KnownFinding {
      anomalies = Set.copyOf(anomalies);
    }
  }
}
