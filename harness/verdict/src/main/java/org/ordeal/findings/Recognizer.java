package org.ordeal.findings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.findings.Signatures.RunFailure;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;

/**
 * Recognises the known defects in one run. A failure is a defect only if every one of its
 * occurrences has the evidence that a signature of the defect asks for. Immutable.
 *
 * @param possible the defects that the system has in the run's configuration
 * @param proofs one for each fault; their verdicts are not read
 * @param nodes has the lines of the nodes' own logs
 */
public record Recognizer(
    RunInfo info,
    List<KnownDefect> possible,
    List<FaultRecord> faults,
    List<FaultProof> proofs,
    RunEvidence.Nodes nodes,
    FaultTimeline timeline) {

  private static final KnownKeys KEYS = KnownKeys.load();

  /**
   * Returns the recognizer of a run. With an upgrade it is not known which release has failed, so
   * all is new.
   */
  public static Recognizer of(
      RunInfo info,
      List<FaultRecord> faults,
      List<FaultProof> proofs,
      RunEvidence.Nodes nodes,
      FaultTimeline timeline) {
    // After a restart from another system, every fault hits the system of the run.
    List<KnownDefect> possible =
        info.setup().upgrade() == null
                || faults.stream().anyMatch(fault -> fault.attributes().containsKey("from"))
            ? KnownDefects.of(info.traits(), info.configuration())
            : List.of();
    return new Recognizer(info, possible, faults, proofs, nodes, timeline);
  }

  /**
   * Returns the id of the first defect that fits an incident, and the incident with the fault that
   * brings the defect out. Conditions on the whole failure are left to {@link #label}.
   */
  public Optional<Map.Entry<String, Incident>> match(Incident incident) {
    return possible.stream()
        .flatMap(
            defect ->
                signatures(defect)
                    .flatMap(one -> one.match(incident, this).stream())
                    .map(blamed -> Map.entry(defect.id(), blamed)))
        .findFirst();
  }

  /** Returns the same results, in which each failure is known, resembles a defect, or is new. */
  public Results label(Results results) {
    List<Failure> all = results.failures().stream().map(one -> label(one, results)).toList();
    return results.withFailures(all.stream().map(one -> labelDamage(one, all)).toList());
  }

  /**
   * Returns a failure. Damage to stores that is only what the clients have seen as known defects
   * gets their label. A defect explains the store of a node that it keeps down. In any other store,
   * each occurrence explains one queue or file.
   */
  private Failure labelDamage(Failure failure, List<Failure> all) {
    var damages =
        failure.evidence().incidents().stream().map(one -> one.anomaly().details()).toList();
    DefectMatch cause = null;
    for (AnomalyDetails damage : damages) {
      List<Failure> seen = all.stream().filter(one -> leaves(one, damage)).toList();
      boolean down = seen.stream().anyMatch(one -> one.unrecovered().contains(damage.node()));
      long alike =
          damages.stream()
              .filter(one -> one.damage() == damage.damage())
              .filter(one -> Objects.equals(one.node(), damage.node()))
              .count();
      if (!down && seen.stream().mapToLong(Failure::count).sum() < alike) {
        return failure;
      }
      cause = seen.getFirst().known();
    }
    return cause == null || failure.known() != null ? failure : failure.as(cause);
  }

  /** A defect with signatures for damage leaves only the damage that a signature has recognised. */
  private boolean leaves(Failure seen, AnomalyDetails damage) {
    return damage.damage() != null
        && !seen.anomalies().containsKey(AnomalyKind.DAMAGED_STORE)
        && possible.stream()
            .filter(one -> one.known().equals(seen.known()))
            .filter(one -> signatures(one).noneMatch(RunFailure::isOfStores))
            .anyMatch(one -> one.signatures().stores().contains(damage.damage()));
  }

  private Failure label(Failure failure, Results results) {
    String resembled = null;
    for (KnownDefect defect : possible) {
      List<RunFailure> similar =
          signatures(defect).filter(one -> one.resembles(failure, results, this)).toList();
      List<RunFailure> fitting =
          similar.stream().filter(one -> one.allows(failure, results, this)).toList();
      List<Incident> all = failure.evidence().incidents();
      boolean examined =
          failure.anomalies().isEmpty()
              || fitting.stream().anyMatch(RunFailure::fitsAny)
              || (!all.isEmpty() && !failure.evidence().patterns().isEmpty());
      if (examined
          && !fitting.isEmpty()
          && all.stream()
              .allMatch(
                  incident ->
                      fitting.stream().anyMatch(one -> one.match(incident, this).isPresent()))) {
        boolean repaired = defect.releases(info.topology()).repaired() != null;
        return failure
            .unrecognised(null, repaired ? suspect(failure, List.of()) : null)
            .as(defect.known());
      }
      resembled = resembled == null && !similar.isEmpty() ? defect.id() : resembled;
    }
    // All damage to stores is one kind of anomaly, so it resembles any defect that leaves some.
    boolean ofStore = failure.anomalies().containsKey(AnomalyKind.DAMAGED_STORE);
    return failure.unrecognised(ofStore ? null : resembled, suspect(failure, results.notes()));
  }

  /** Returns what to rule out before a failure counts as new; null for nothing. */
  private @Nullable String suspect(Failure failure, List<Note> notes) {
    List<String> advice = new ArrayList<>();
    notes.stream()
        .filter(note -> note.explains(failure.anomalies().keySet()))
        .limit(1)
        .forEach(note -> advice.add("Lint may have explained it: " + note.message()));
    String release = info.traits().release();
    if (!release.isEmpty() && KEYS.isBefore(release, KEYS.newest())) {
      advice.add(
          "%s is an old release: try the same test with --system %s."
              .formatted(release, KEYS.newest()));
    }
    return advice.isEmpty() ? null : String.join(" ", advice);
  }

  /**
   * Returns a sentence for each defect that a node's log proves, harmful or not. After a failure,
   * also quotes each kind of line that a node has marked as a bug.
   */
  public List<String> logged(boolean failed) {
    List<String> all = new ArrayList<>(possible.stream().flatMap(this::logged).toList());
    for (var node : new TreeMap<>(nodes.traces()).entrySet()) {
      node.getValue().stream()
          .filter(line -> failed && Traces.BUG.matcher(line).matches())
          .forEach(line -> all.add("The log of %s says: \"%s\".".formatted(node.getKey(), line)));
    }
    return all;
  }

  private Stream<String> logged(KnownDefect defect) {
    String what = "%s (%s)".formatted(defect.title(), defect.id());
    return signatures(defect)
        .filter(RunFailure::traceSuffices)
        .flatMap(one -> one.tracedNodes(this))
        .map(node -> "The log of %s shows a known defect: %s.".formatted(node, what));
  }

  FaultRecord fault(FaultProof proof) {
    return faults.get(proof.number());
  }

  private static Stream<RunFailure> signatures(KnownDefect defect) {
    return defect.signatures().runs().stream();
  }
}
