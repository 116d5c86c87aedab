package org.ordeal.suite.trial;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.Incident.Aspect;
import org.ordeal.history.Incident.LogPart;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.text.Labeled;
import org.ordeal.suite.trial.RunScenario.RunOrigin;

/**
 * Turns the results of a run into symptoms. It reads the incidents and not their labels, so the
 * catalogue of known defects has no say in them. For one use.
 */
final class RunSymptoms {

  static final String FAILED_CHECK = "failed-check";

  private static final Set<AnomalyKind> MISSING =
      EnumSet.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.GONE_AFTER_RESTART,
          AnomalyKind.COMMITTED_MISSING,
          AnomalyKind.NEVER_ASKED);

  private static final Set<AnomalyKind> LOSES_OR_CHANGES =
      EnumSet.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE, AnomalyKind.GONE_AFTER_RESTART);

  private final JudgedRun run;
  private final List<RunPart> parts;
  private final LossPlaces places;
  private final Map<Symptom, Occurrence> found = new LinkedHashMap<>();

  /** The fault of a symptom that needs none. */
  private final String faultless;

  /** The fault of a symptom for which the judge blames none. A try of one fault answers for all. */
  private final String unexplained;

  RunSymptoms(RunScenario scenario, JudgedRun run, List<RunPart> parts) {
    this.run = run;
    this.parts = parts;
    places = new LossPlaces(run);
    faultless =
        scenario.faults().isEmpty() ? RunScenario.wholeRun(scenario.spec()) : Symptom.NO_FAULT;
    boolean oneFault = scenario.origin() == RunOrigin.ROUNDS && scenario.faults().size() == 1;
    unexplained = oneFault ? scenario.faults().getFirst().toString() : faultless;
  }

  /**
   * Returns all symptoms.
   *
   * @param gaps those that the broker may have caused
   */
  List<Occurrence> list(List<InconclusiveReason> gaps) {
    run.results().failures().forEach(this::addFailure);
    parts.forEach(this::addPermitted);
    gaps.forEach(this::addGap);
    if (unexplained.equals(HoldTrial.NAME)) {
      run.results().acknowledgements().cells().forEach(this::addCell);
    }
    return List.copyOf(found.values());
  }

  private void add(Symptom symptom, long amount, String example) {
    found.merge(
        symptom,
        new Occurrence(symptom, amount, example),
        (first, next) -> new Occurrence(symptom, first.amount() + next.amount(), first.example()));
  }

  private String faultAt(@Nullable Long startNanos) {
    return parts.stream()
        .filter(
            part ->
                part.proofs().stream()
                    .anyMatch(
                        one -> startNanos != null && run.record(one).startNanos() == startNanos))
        .map(RunPart::fault)
        .findFirst()
        .orElse(unexplained);
  }

  private void addFailure(Failure failure) {
    List<Incident> incidents = failure.evidence().incidents();
    if (incidents.isEmpty()) {
      String anomaly =
          failure
              .kind()
              .map(AnomalyKind::id)
              .orElse(failure.unrecovered().isEmpty() ? FAILED_CHECK : Symptom.UNRECOVERED);
      String fault = faultAt(failure.evidence().faultNanos().stream().findFirst().orElse(null));
      boolean loses = failure.kind().filter(LOSES_OR_CHANGES::contains).isPresent();
      Harm harm = harm(failure, loses);
      add(
          new Symptom(fault, anomaly, "", LossPlace.NONE, harm),
          Math.max(failure.count(), failure.unrecovered().size()),
          failure.message());
      return;
    }
    // Several checks and replicas may show one message, and some occurrences were only counted.
    Map<Symptom, Long> shares =
        incidents.stream()
            .collect(
                groupingBy(
                    one -> symptom(failure, one), LinkedHashMap::new, Collectors.counting()));
    shares.forEach(
        (symptom, share) ->
            add(
                symptom,
                Math.round((double) failure.count() * share / incidents.size()),
                failure.message()));
  }

  private static Harm harm(Failure failure, boolean plainLoss) {
    if (failure.evidence().allowed() != null) {
      return Harm.PERMITTED_LOSS;
    }
    return plainLoss ? Harm.PLAIN_LOSS : Harm.VIOLATION;
  }

  private Symptom symptom(Failure failure, Incident incident) {
    AnomalyKind kind = incident.kind();
    AnomalyDetails details = incident.anomaly().details();
    String message = incident.facts().getOrDefault(Aspect.MESSAGE_KIND, "");
    boolean held = message.equals("delay") || message.equals("transaction");
    boolean changed =
        incident.facts().containsKey(Aspect.DAMAGE) || !details.damagedParts().isEmpty();
    String detail =
        Stream.of(
                held ? message : null,
                details.group() == null ? null : incident.check(),
                changed ? Symptom.CHANGED : null,
                holeIn(incident),
                details.stage(),
                details.observed(),
                details.metadata(),
                details.damage(),
                details.request(),
                details.awaited())
            .filter(Objects::nonNull)
            .map(
                part ->
                    part instanceof Enum<?> constant
                        ? Labeled.spelling(constant.name())
                        : part.toString())
            .collect(joining(", "));
    // A broker that acknowledges before it syncs does so whichever fault is near.
    boolean always =
        kind == AnomalyKind.NOT_DURABLE && details.observed() != ObservedState.SYNC_FAILED;
    FaultRecord fault = incident.fault();
    return new Symptom(
        always ? faultless : faultAt(fault == null ? null : fault.startNanos()),
        kind.id(),
        detail,
        MISSING.contains(kind) ? places.of(incident) : LossPlace.NONE,
        harm(failure, !held && (changed || LOSES_OR_CHANGES.contains(kind))));
  }

  /** Returns the part of a log that is missing, unless it is the end, which any crash may take. */
  private static @Nullable String holeIn(Incident incident) {
    String part = incident.facts().get(Aspect.LOG_PART);
    return part == null || incident.isIn(LogPart.NEWEST) || incident.isIn(LogPart.ALL)
        ? null
        : Aspect.LOG_PART.describe(part);
  }

  private void addPermitted(RunPart part) {
    Results own = part.results();
    long missing =
        own.failures().isEmpty()
            ? own.missingMessages() - own.messages().undecided()
            : own.waivedMissing();
    if (run.rounds().isEmpty() && parts.size() > 1) {
      // The results are those of the whole run, so only the proofs can tell the faults apart.
      long taken = part.proofs().stream().mapToLong(FaultProof::messagesTaken).sum();
      boolean attributed = own.proven().stream().anyMatch(one -> one.messagesTaken() > 0);
      missing = attributed ? Math.min(missing, taken) : missing;
    }
    String lost = AnomalyKind.LOST.id();
    if (missing > 0) {
      add(
          new Symptom(part.fault(), lost, "", LossPlace.NONE, Harm.PERMITTED_LOSS),
          missing,
          part.guarantee().message());
    }
    if (!part.guarantee().keeps() && (part.hitsBroker() || part.guarantee().waived())) {
      Symptom risk = new Symptom(part.fault(), lost, "", LossPlace.NONE, Harm.RISK);
      found.putIfAbsent(risk, new Occurrence(risk, 1, part.guarantee().message()));
    }
  }

  private void addGap(InconclusiveReason gap) {
    List<RunPart> hit =
        parts.stream().filter(part -> part.results().inconclusive().contains(gap)).toList();
    boolean outage =
        gap.kind() == InconclusiveReason.Kind.NOT_SERVING
            || gap.kind() == InconclusiveReason.Kind.NO_FAIL_OVER;
    String fault = hit.size() == 1 ? hit.getFirst().fault() : unexplained;
    String message = gap.message().lines().findFirst().orElse("");
    boolean neverServed =
        run.results().messages().acknowledged() == 0 && run.results().faults().isEmpty();
    String detail = outage && neverServed ? Symptom.AT_START : "";
    add(
        new Symptom(
            fault, gap.kind().label(), detail, LossPlace.NONE, outage ? Harm.VIOLATION : Harm.GAP),
        1,
        message);
  }

  /** Adds what no verdict counts: a server that ended and came back, or ran in a hot loop. */
  void addNotes() {
    for (Note note : run.results().notes()) {
      if (note.kind().isSymptom()) {
        add(
            new Symptom(unexplained, note.kind().label(), "", LossPlace.NONE, Harm.GAP),
            1,
            note.message());
      }
    }
  }

  /** A "yes" of the baseline must stay a "yes", whether or not the settings guarantee it. */
  private void addCell(AckCell cell) {
    if (cell.waits() != Waits.YES && !cell.violated()) {
      String what = "%s, %s".formatted(cell.request().describe(), cell.awaited().describe());
      String anomaly =
          cell.waits() == Waits.NO
              ? AnomalyKind.ACKNOWLEDGED_UNDER_HOLD.id()
              : InconclusiveReason.Kind.UNTESTED.label();
      add(
          new Symptom(HoldTrial.NAME, anomaly, what, LossPlace.NONE, Harm.BEHAVIOUR),
          1,
          "The table of acknowledgements has '%s' for: %s.".formatted(cell.describe(), what));
    }
  }
}
