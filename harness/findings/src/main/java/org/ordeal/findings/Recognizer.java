package org.ordeal.findings;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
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
import org.ordeal.history.Results.DefectShare;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;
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

  /** What one event took from a log has one cause: no part of it is a known defect by itself. */
  private static final Set<AnomalyKind> INDIVISIBLE =
      Set.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE, AnomalyKind.GONE_AFTER_RESTART);

  /**
   * Returns the recognizer of a run. With an upgrade it is not known which release has failed, so
   * all is new.
   */
  static Recognizer of(
      List<KnownDefect> catalogue,
      RunInfo info,
      List<FaultRecord> faults,
      List<FaultProof> proofs,
      RunEvidence.Nodes nodes,
      FaultTimeline timeline) {
    // After a restart from another system, every fault hits the system of the run.
    List<KnownDefect> possible =
        info.setup().upgrade() == null
                || faults.stream().anyMatch(fault -> fault.attributes().containsKey("from"))
            ? catalogue.stream()
                .filter(defect -> defect.affects(info.traits(), info.configuration()))
                .toList()
            : List.of();
    return new Recognizer(info, possible, faults, proofs, nodes, timeline);
  }

  /**
   * Returns the id of the first defect that fits an incident. Conditions on the whole failure are
   * left to {@link #label}.
   */
  Optional<String> match(Incident incident) {
    return possible.stream()
        .filter(defect -> signatures(defect).anyMatch(way -> way.matches(incident, this)))
        .map(KnownDefect::id)
        .findFirst();
  }

  /** Returns the same results, in which each failure is known, resembles a defect, or is new. */
  public Results label(Results results) {
    List<List<Failure>> parts = labelledParts(results);
    return results.withFailures(
        IntStream.range(0, parts.size())
            .mapToObj(i -> labelByParts(results.failures().get(i), parts.get(i)))
            .toList());
  }

  /** Divides each failure by the defects that its occurrences fit, and labels the parts. */
  List<List<Failure>> labelledParts(Results results) {
    List<List<Failure>> parts =
        results.failures().stream()
            .map(failure -> divide(failure).stream().map(part -> label(part, results)).toList())
            .toList();
    List<Failure> all = parts.stream().flatMap(List::stream).toList();
    return parts.stream()
        .map(ofOne -> ofOne.stream().map(part -> labelDamage(part, all)).toList())
        .toList();
  }

  private List<Failure> divide(Failure failure) {
    if (failure.kind().filter(INDIVISIBLE::contains).isPresent()) {
      return List.of(failure);
    }
    Collection<List<Incident>> parts =
        failure.evidence().incidents().stream()
            .collect(groupingBy(this::match, LinkedHashMap::new, toList()))
            .values();
    return parts.size() < 2
        ? List.of(failure)
        : parts.stream().map(incidents -> part(failure, incidents)).toList();
  }

  private static Failure part(Failure whole, List<Incident> incidents) {
    FailureEvidence all = whole.evidence();
    var evidence = new FailureEvidence(all.faultNanos(), all.patterns(), null, incidents, null);
    var counts = Map.of(incidents.getFirst().kind(), Incident.count(incidents));
    return new Failure(whole.message(), counts, List.of(), null, null, null, null, evidence);
  }

  /** Gives a failure the label of its largest new part, or else of its largest part. */
  private static Failure labelByParts(Failure failure, List<Failure> parts) {
    List<Failure> bySize =
        parts.stream().sorted(Comparator.comparingLong(Failure::count).reversed()).toList();
    Failure main =
        bySize.stream().filter(part -> part.known() == null).findFirst().orElse(bySize.getFirst());
    String suspect = failure.evidence().allowed() == null ? main.suspect() : null;
    Failure labelled = failure.unrecognised(main.resembles(), suspect);
    if (main.known() != null) {
      labelled = labelled.as(main.known());
    }
    Map<DefectMatch, Long> counts = new LinkedHashMap<>();
    for (Failure part : bySize) {
      if (part.known() != null) {
        counts.merge(part.known(), part.count(), Long::sum);
      }
    }
    if (counts.keySet().stream().allMatch(defect -> defect.equals(main.known()))) {
      return labelled;
    }
    return labelled.withShares(
        counts.entrySet().stream()
            .map(share -> new DefectShare(share.getKey(), share.getValue()))
            .toList());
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
            .filter(one -> one.knownIn(info.configuration()).equals(seen.known()))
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
                  incident -> fitting.stream().anyMatch(one -> one.matches(incident, this)))) {
        boolean repaired = defect.releases(info.topology()).repaired() != null;
        return failure
            .unrecognised(null, repaired ? suspect(failure, List.of()) : null)
            .as(defect.knownIn(info.configuration()));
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
