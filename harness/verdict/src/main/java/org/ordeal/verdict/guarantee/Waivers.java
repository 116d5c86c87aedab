package org.ordeal.verdict.guarantee;

import static org.ordeal.verdict.guarantee.Ruling.RulingKind.UNDECIDED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.WAIVED;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.Anomaly;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;

/** Rules on the anomalies of one run by the {@link Waiver} table, one at a time. For one thread. */
public final class Waivers {
  /** The check whose registers are the offsets of consumer groups. */
  public static final String OFFSET_REGISTERS = "linearizable-register";

  private static final String UNDECLARED =
      "Apache RocketMQ may do the same, and this system does not declare what it guarantees; --require keeps makes it a failure.";
  private static final String OVERLOADED =
      "No fault explains it, but the cluster was overloaded or requests timed out, which can do the same.";
  private static final String UNPROVEN =
      "Only an election without a fault, a fault without evidence, or damage from before a recovery explains it.";

  /** The evidence for the cause of an anomaly, the strongest first. Only the first waives. */
  enum CauseProof {
    PROVEN,
    OVERLOAD,
    UNPROVEN
  }

  final RunInfo info;
  final FaultTimeline timeline;
  private final Guarantee guarantee;
  private final LossEvidence losses;
  private final Map<Explanation, Ruling> explained = new HashMap<>();
  private final Map<List<?>, TimeSpans> proven = new HashMap<>();

  /** Takes a run with its faults as they happened, and the timeline of its history. */
  public Waivers(RunInfo info, List<FaultRecord> faults, FaultTimeline timeline) {
    this.info = info;
    this.timeline = timeline;
    if (info.audit() == null) {
      Guarantees table = Guarantees.under(info, faults, timeline);
      AckQuorum row = table.guarantee;
      guarantee = Guarantees.required(info.spec().requirement(), table.guarantee());
      losses = new LossEvidence(faults, table::mayLose, row.replicas(), row.reliedOn(), false);
    } else {
      // The groups of an audit may differ: rely on the leader alone, of any number of replicas.
      guarantee = info.criteria().guarantee();
      losses =
          new LossEvidence(faults, (n, _) -> guarantee().mayLoseTo(n), Integer.MAX_VALUE, 1, true);
    }
  }

  /** Returns the guarantee under the faults as they happened, as the requirement has changed it. */
  public Guarantee guarantee() {
    return guarantee;
  }

  List<FaultRecord> faults() {
    return losses.faults();
  }

  /** Returns the mildest ruling that any row allows on an anomaly which a check has found. */
  public Ruling rule(String check, Anomaly anomaly) {
    Explanation why = anomaly.explanation();
    Ruling loss = why == null ? Ruling.VIOLATION : explained.computeIfAbsent(why, this::byLoss);
    Ruling other = loss.state() == WAIVED ? loss : byTable(check, anomaly);
    return other.state().compareTo(loss.state()) < 0 ? other : loss;
  }

  private Ruling byLoss(Explanation why) {
    Waiver row = Waiver.UNGUARANTEED_LOSS;
    Ruling ruling =
        holds(row) && !why.anomaly().causes().isEmpty() ? losses.rule(why) : Ruling.VIOLATION;
    return ruling.state() == WAIVED ? Ruling.waived(row, ruling.fact()) : ruling;
  }

  private Ruling byTable(String check, Anomaly anomaly) {
    boolean undeclared =
        info.traits().lineage() == Lineage.UNDECLARED
            && info.spec().requirement() != Requirement.KEEPS;
    for (CauseProof proof : CauseProof.values()) {
      for (Waiver row : Waiver.values()) {
        if ((holds(row) || undeclared) && new WaiverCase(this, check, anomaly, proof).meets(row)) {
          return switch (proof) {
            case PROVEN ->
                holds(row) ? Ruling.waived(row, row.reason) : new Ruling(UNDECIDED, UNDECLARED);
            case OVERLOAD -> Ruling.undecided(InconclusiveReason.Kind.SATURATED, OVERLOADED);
            case UNPROVEN -> new Ruling(UNDECIDED, UNPROVEN);
          };
        }
      }
    }
    return Ruling.VIOLATION;
  }

  private boolean holds(Waiver row) {
    return row.holds(info.traits(), info.spec().requirement());
  }

  /** Returns the times of some disruptions. Overload can do only what any fault can do. */
  TimeSpans times(CauseProof proof, Set<Disruption> kinds, @Nullable String subject) {
    return switch (proof) {
      case PROVEN ->
          proven.computeIfAbsent(
              Arrays.asList(kinds, subject), _ -> timeline.during(kinds, subject, faults()));
      case OVERLOAD ->
          kinds.contains(Disruption.UNRECOVERED)
              ? timeline.during(Disruption.SLOW_SEND, Disruption.SEND_TIMEOUT, Disruption.STARVED)
              : new TimeSpans();
      case UNPROVEN -> timeline.during(kinds, subject);
    };
  }
}
