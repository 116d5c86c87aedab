package org.ordeal.verdict.evidence;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.AnomalyKind.COMMITTED_MISSING;
import static org.ordeal.history.AnomalyKind.NEVER_ASKED;
import static org.ordeal.history.AnomalyKind.NEVER_DELIVERED;
import static org.ordeal.history.AnomalyKind.RESURRECTED;
import static org.ordeal.history.AnomalyKind.VANISHED;
import static org.ordeal.history.Incident.count;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.Incident.Aspect;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.typed.History;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.evidence.Accounts.Violation;

/**
 * Groups the anomalies of failed checks into failures, a sentence each. Missing messages are
 * grouped by the fault that took them, together with what follows from the loss, such as an offset
 * that is given out again. Other anomalies are grouped by kind and by the code that has failed. For
 * one thread.
 */
public final class Causes {

  /** These need their own cause: a loss must not explain all else that its fault took. */
  private static final Set<AnomalyKind> OWN_LOSSES =
      Set.of(NEVER_DELIVERED, COMMITTED_MISSING, NEVER_ASKED, VANISHED, RESURRECTED);

  /** Requests that a loss explains only if they were made at the time of its messages. */
  private static final Set<AnomalyKind> OF_REQUESTS =
      Set.of(AnomalyKind.RECALLED_VISIBLE, AnomalyKind.GROUP_OFFSET_REGRESSION);

  /** The value that clients record for a message of another queue. */
  private static final Pattern MISPLACED = Pattern.compile("misplaced:(\\S+/\\d+):([\\w#]+)");

  private static final Pattern EXCEPTION = Pattern.compile("\\b\\w+(Exception|Error)\\b");

  /** The facts that set anomalies of one kind apart, since other code of a broker has failed. */
  private record FailedCode(
      @Nullable DeliveryStage stage, @Nullable DamageKind damage, boolean syncFailed) {
    static FailedCode of(Anomaly anomaly) {
      AnomalyDetails details = anomaly.details();
      boolean syncFailed =
          anomaly.kind() == AnomalyKind.NOT_DURABLE
              && details.observed() == ObservedState.SYNC_FAILED;
      return new FailedCode(details.stage(), details.damage(), syncFailed);
    }
  }

  private final RunInfo info;
  private final RunEvidence run;
  private final Blame blame;
  private final List<Violation> violations;

  /**
   * Prepares the analysis of a run.
   *
   * @param proofs one for each fault; their verdicts are not read
   * @param violations its obligations that did not hold
   */
  public Causes(
      RunInfo info,
      RunEvidence run,
      History history,
      List<FaultProof> proofs,
      List<Violation> violations) {
    this.info = info;
    this.run = run;
    this.blame = new Blame(history, run.faults(), proofs);
    this.violations = violations;
  }

  /**
   * Returns a failure where nodes or groups did not come back. The exceptions that they logged last
   * are the evidence of its cause.
   *
   * @param unrecovered their names; may be empty
   */
  public List<Failure> ofUnrecovered(List<String> unrecovered) {
    if (unrecovered.isEmpty()) {
      return List.of();
    }
    Optional<FaultRecord> fault = blame.lastOf(unrecovered);
    String message =
        "%s%s did not recover after all faults were healed."
            .formatted(opening(fault.orElse(null)), FaultText.names(unrecovered));
    String name = fault.map(FaultRecord::fault).orElse("no fault");
    List<String> patterns =
        unrecovered.stream()
            .map(node -> run.nodes().lastLogs().getOrDefault(node, ""))
            .flatMap(log -> EXCEPTION.matcher(log).results())
            .map(logged -> "unrecovered, %s, %s".formatted(name, logged.group()))
            .toList();
    var evidence =
        new FailureEvidence(
            fault.stream().map(FaultRecord::startNanos).toList(), patterns, null, List.of(), null);
    return List.of(new Failure(message, Map.of(), unrecovered, null, null, null, null, evidence));
  }

  /** Returns the failure of some anomalies of one kind, for which the faults of a round answer. */
  public static Failure ofRound(List<Anomaly> alike, List<FaultRecord> faults) {
    Anomaly first = alike.getFirst().explainedBy(null);
    var starts = faults.stream().filter(FaultRecord::acted).map(FaultRecord::startNanos).toList();
    var evidence = new FailureEvidence(starts, List.of(), first, List.of(), null);
    String message = Anomaly.summarize(alike);
    var counts = Map.of(first.kind(), (long) alike.size());
    return new Failure(message, counts, List.of(), null, null, null, null, evidence);
  }

  /** Returns a failure for each cause; empty where nothing failed. */
  public List<Failure> of(Collection<CheckResult> failed) {
    Map<AnomalyKind, List<Incident>> found = new EnumMap<>(AnomalyKind.class);
    Map<AnomalyKind, Long> unlisted = new EnumMap<>(AnomalyKind.class);
    List<Failure> unnamed = new ArrayList<>();
    for (CheckResult check : failed) {

      for (AnomalyKind kind : check.violations()) {
        List<Anomaly> all = check.found().stream().filter(one -> one.kind() == kind).toList();

        List<Incident> ofKind = found.computeIfAbsent(kind, _ -> new ArrayList<>());
        all.forEach(one -> ofKind.add(blame.incident(check.check(), one)));
        unlisted.merge(kind, Math.max(0, check.count(kind) - all.size()), Math::max);
      }
      if (check.violations().isEmpty()) {
        unnamed.add(new Failure(check.check() + ": " + asSentence(check.reason()), Map.of()));
      }
    }
    addHeldMessages(found);
    List<Failure> failures = new ArrayList<>();
    // Missing messages come first, and take their consequences out of the later kinds.
    found.forEach(
        (kind, incidents) -> {
          long more = unlisted.getOrDefault(kind, 0L);
          for (List<Incident> alike : byCause(kind, incidents)) {
            failures.add(failure(alike, more, found));
            more = 0;
          }
          if (more > 0) {
            String message = "%s was found %d times: %s".formatted(kind.id(), more, kind.meaning());
            failures.add(new Failure(message, Map.of(kind, more)));
          }
        });
    failures.addAll(unnamed);
    return failures;
  }

  /** Adds missing delayed and half messages to the missing plain ones, as the obligations do. */
  private void addHeldMessages(Map<AnomalyKind, List<Incident>> found) {
    for (AnomalyKind kind : Blame.MISSING) {
      Set<String> held =
          violations.stream()
              .filter(one -> one.count().state() == ObligationState.VIOLATED)
              .filter(one -> one.anomaly() != kind && one.count().reason().equals(kind.id()))
              .map(Violation::message)
              .collect(toCollection(HashSet::new));
      List<Incident> missing = found.computeIfAbsent(kind, _ -> new ArrayList<>());
      for (Incident one : found.values().stream().flatMap(List::stream).toList()) {
        Anomaly seen = one.anomaly();
        // A fault may take only held messages. A used offset hides only its own message.
        if ((seen.explanation() != null
                || !missing.stream().allMatch(plain -> plain.isIn(Incident.LogPart.SHADOWED)))
            && one.toNanos() == Long.MAX_VALUE
            && held.remove(seen.details().message())) {
          var gone =
              new Anomaly(kind, seen.key(), seen.summary(), seen.operations(), seen.details());
          missing.add(blame.incident(one.check(), gone.explainedBy(seen.explanation())));
        }
      }
    }
  }

  /** Divides the incidents of one kind by their causes, each part in order of time. */
  private Collection<List<Incident>> byCause(AnomalyKind kind, List<Incident> incidents) {
    // What one event took from a log has one cause.
    boolean ofLog = Blame.MISSING.contains(kind) || kind == AnomalyKind.GONE_AFTER_RESTART;
    Map<Object, List<Incident>> parts = new LinkedHashMap<>();
    boolean needsNoFault = incidents.stream().anyMatch(one -> one.fault() == null);
    incidents.sort(
        Comparator.comparingLong(Incident::toNanos).thenComparingLong(Incident::fromNanos));
    for (Incident one : incidents) {
      boolean explained = one.anomaly().explanation() != null;
      if (ofLog) {
        FaultRecord fault = explained || !needsNoFault ? one.fault() : null;
        Object cause = fault == null ? "" : List.of(fault.startNanos(), explained);
        parts.computeIfAbsent(cause, _ -> new ArrayList<>()).add(one);
      } else {
        parts.computeIfAbsent(FailedCode.of(one.anomaly()), _ -> new ArrayList<>()).add(one);
      }
    }
    return parts.values();
  }

  /**
   * Returns the failure of some incidents with one cause.
   *
   * @param unlisted further occurrences, which were only counted
   * @param found all incidents; the consequences of a loss are taken out
   */
  private Failure failure(
      List<Incident> alike, long unlisted, Map<AnomalyKind, List<Incident>> found) {
    // What also occurs with no fault is no evidence against the faults that happened to be near.
    Incident example =
        alike.stream().filter(one -> one.fault() == null).findFirst().orElse(alike.getFirst());
    List<Incident> incidents =
        example.fault() == null ? alike.stream().map(one -> one.blaming(null)).toList() : alike;
    AnomalyKind kind = example.kind();
    long count = count(alike) + unlisted;
    var evidence =
        new FailureEvidence(
            incidents.stream()
                .flatMap(one -> Stream.ofNullable(one.fault()))
                .map(FaultRecord::startNanos)
                .toList(),
            unlisted > 0 ? List.of() : incidents.stream().map(Incident::pattern).toList(),
            example.anomaly().explainedBy(null),
            incidents,
            null);
    Map<AnomalyKind, Long> counts = new EnumMap<>(Map.of(kind, count));
    takeSkips(alike, found, counts);
    Failure.Span acknowledged = null;
    String message;
    if (Blame.MISSING.contains(kind) && blame.send(example.anomaly()) != null) {
      var times = alike.stream().mapToLong(Incident::fromNanos).summaryStatistics();
      acknowledged = new Failure.Span(times.getMin(), times.getMax());
      takeConsequences(alike, found, counts);
      long consumed = count(alike.stream().filter(blame::wasConsumed).toList());
      message =
          (example.fault() == null ? "With %s: ".formatted(noFault()) : "")
              + new Losses(run.faults(), incidents, acknowledged).describe(count, consumed);
    } else if (Blame.MISSING.contains(kind)) {
      message =
          opening(example.fault()) + "%d acknowledged messages are %s.".formatted(count, kind.id());
    } else {
      int faults = evidence.faultNanos().size();
      String under = faults > 1 ? ", under %d faults".formatted(faults) : "";
      var summary = MISPLACED.matcher(example.anomaly().summary());
      message = circumstances(example) + asSentence(summary.replaceAll("$2 of another queue ($1)"));
      message += count > 1 ? " (%s: %d times%s.)".formatted(kind.id(), count, under) : "";
    }
    message += count > 1 && unlisted == 0 ? inCommon(alike) : "";
    return new Failure(message, counts, List.of(), acknowledged, null, null, null, evidence);
  }

  /** Moves the skips at the former offsets of some messages into the counts of their failure. */
  private static void takeSkips(
      List<Incident> gone, Map<AnomalyKind, List<Incident>> found, Map<AnomalyKind, Long> counts) {
    Set<String> messages = messages(gone.stream());
    Predicate<Incident> follows = one -> messages.contains(one.anomaly().details().otherMessage());
    List<Incident> skips = found.getOrDefault(AnomalyKind.SKIPPED, List.of());
    if (gone.getFirst().kind().compareTo(AnomalyKind.SKIPPED) < 0
        && skips.stream().anyMatch(follows)) {
      counts.put(AnomalyKind.SKIPPED, count(skips.stream().filter(follows).toList()));
      skips.removeIf(follows);
    }
  }

  /** Moves what follows from a loss out of the incidents that were found, and into its counts. */
  private static void takeConsequences(
      List<Incident> loss, Map<AnomalyKind, List<Incident>> found, Map<AnomalyKind, Long> counts) {
    Set<String> messages = messages(loss.stream());
    Set<String> shadowed =
        messages(loss.stream().filter(one -> one.isIn(Incident.LogPart.SHADOWED)));
    Set<String> queues = loss.stream().map(one -> one.anomaly().key()).collect(toSet());
    FaultRecord fault = loss.getFirst().fault();
    var times = loss.stream().mapToLong(Incident::fromNanos).summaryStatistics();
    // A request that was sent just before the first lost message may be the first lost record.
    LongPredicate meanwhile = at -> times.getMin() - Proofs.SECOND <= at && at <= times.getMax();
    Predicate<Incident> follows =
        one ->
            messages.contains(one.anomaly().details().message())
                || (one.kind() == AnomalyKind.INCONSISTENT_OFFSET
                    && shadowed.contains(one.anomaly().details().otherMessage()))
                || (one.kind() == AnomalyKind.TRUNCATED && queues.contains(one.anomaly().key()))
                || (Objects.equals(one.fault(), fault)
                    && !OWN_LOSSES.contains(one.kind())
                    && (!OF_REQUESTS.contains(one.kind()) || meanwhile.test(one.fromNanos()))
                    && (one.anomaly().explanation() != null
                        || one.kind() == AnomalyKind.CONSUMED_THEN_LOST));
    found.forEach(
        (kind, others) -> {
          if (!Blame.MISSING.contains(kind)
              && !kind.causes().isEmpty()
              && others.stream().anyMatch(follows)) {
            counts.merge(kind, count(others.stream().filter(follows).toList()), Long::sum);
            others.removeIf(follows);
          }
        });
  }

  private static Set<String> messages(Stream<Incident> all) {
    return all.flatMap(one -> Stream.ofNullable(one.anomaly().details().message()))
        .collect(toSet());
  }

  /** Says what all of some incidents have in common; empty if nothing. */
  private static String inCommon(List<Incident> incidents) {
    Map<Aspect, String> common = new TreeMap<>(incidents.getFirst().facts());
    incidents.forEach(one -> common.entrySet().retainAll(one.facts().entrySet()));
    return common.isEmpty()
        ? ""
        : common.entrySet().stream()
            .map(fact -> fact.getKey().describe(fact.getValue()))
            .collect(joining("; ", " In common: ", "."));
  }

  /** Says which fault can have caused an anomaly, and when it showed. */
  private String circumstances(Incident example) {
    if (example.kind() == AnomalyKind.DAMAGED_STORE) {
      return opening(example.fault());
    }
    boolean inTheEnd =
        example.toNanos() == Long.MAX_VALUE
            || example.anomaly().operations().stream()
                .map(Operation::f)
                .anyMatch(f -> f.startsWith(LogOperations.FINAL_READ) || LogOperations.inspects(f));
    String when =
        inTheEnd
            ? "When the queues were read in the end"
            : "At " + FaultText.seconds(example.toNanos());
    FaultRecord fault = example.fault();
    long nanos = example.toNanos();
    boolean underFault =
        !inTheEnd
            && run.faults().stream()
                .anyMatch(
                    one -> one.acted() && one.startNanos() <= nanos && nanos <= one.lastNanos());
    return fault == null
        ? "%s, with %s%s: ".formatted(when, noFault(), underFault ? " that explains it" : "")
        : "%s %s: ".formatted(FaultText.message(fault), when);
  }

  private static String opening(@Nullable FaultRecord fault) {
    return fault == null ? "" : FaultText.message(fault) + " ";
  }

  /** An audit knows only the faults of which it was told. */
  private String noFault() {
    return info.audit() == null ? "no fault" : "no known fault";
  }

  /** Returns words with a full stop at their end. */
  public static String asSentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }
}
