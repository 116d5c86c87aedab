package org.ordeal.findings;

import static java.lang.Long.parseLong;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.IN_TURN;
import static org.ordeal.history.anomaly.AnomalyDetails.ObservedState.ABSENT;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.RoleTimeline.TakeOver;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Incident;
import org.ordeal.history.LogOperations;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;

/**
 * The ways in which a defect shows. They give a label, and open no gate. One signature must fit
 * with all its conditions; a condition that is null always holds. Immutable.
 *
 * @param stores the kinds of damage that the defect can leave in a store
 */
public record Signatures(List<RunFailure> runs, List<ImageFailure> images, Set<DamageKind> stores) {

  /** The key of a queue: topic, group of brokers, number. */
  private static final Pattern QUEUE = Pattern.compile(".+-(g\\d+)-\\d+$");

  public Signatures {
    runs = runs == null ? List.of() : List.copyOf(runs);
    images = images == null ? List.of() : List.copyOf(images);
    stores = stores == null ? Set.of() : Set.copyOf(stores);
  }

  /**
   * A failure of a run.
   *
   * @param anomalies one of them is the failure's worst; empty for brokers that do not come back
   * @param beside a check has found this anomaly too, waived or not
   * @param check the only check that reports these anomalies
   * @param repaired the first release in which the defect no longer shows in this way
   * @param match every occurrence satisfies one of these alternatives
   * @param log is found in the last log lines of each node that did not come back
   * @param trace is found in the log files of a node, and of each that ended, did not come back, or
   *     lost messages at its restart or after it had acknowledged them. If it has the named group
   *     {@code group}, {@code message} or (of a store) {@code topic}, every occurrence needs a
   *     match with its own. With the group {@code position}, damage to a store needs a match in the
   *     logs of its own node, and must begin at or behind that position of the commit log. With the
   *     group {@code queue}, it needs such a match too, and must be in the queue of that number
   * @param traceSeconds the last witness of each occurrence is at most so long after its match; or
   *     before it, if negative. The named group {@code time} is the line's time, in the zone of
   *     Apache's logs. If null, that time is after the last witness, no other broker led then, and
   *     the cluster was out of service, not only by a fault without the wanted effects
   * @param traceSuffices whether the trace proves the defect even without a failure
   * @param fault the fault that must have acted
   * @param most the most occurrences that the defect explains
   * @param mostPercent the same, in percent of the acknowledged messages
   * @param keepsSynced whether a master with SYNC_FLUSH must still have all that it acknowledged
   * @param message the kind of message to which the defect is limited
   */
  public record RunFailure(
      Set<AnomalyKind> anomalies,
      @Nullable AnomalyKind beside,
      @Nullable String check,
      @Nullable String repaired,
      @Nullable List<AnomalyMatch> match,
      @Nullable Pattern log,
      @Nullable Pattern trace,
      @Nullable Integer traceSeconds,
      boolean traceSuffices,
      @Nullable DefectTrigger fault,
      @Nullable Integer most,
      @Nullable Integer mostPercent,
      boolean keepsSynced,
      @Nullable AffectedMessage message) {

    /** Anomalies whose trace counts only in the logs of the node that shows them. */
    private static final Set<AnomalyKind> OF_ONE_NODE =
        Set.of(AnomalyKind.NOT_SERVING, AnomalyKind.GONE_AFTER_RESTART, AnomalyKind.DAMAGED_STORE);

    /** Returns whether a failure has the symptom, and its run the kind of fault and the trace. */
    boolean resembles(Failure failure, Results results, Recognizer run) {
      return failure
              .kind()
              .map(anomalies::contains)
              .orElse((anomalies.isEmpty() || disablesBroker()) && !failure.unrecovered().isEmpty())
          && new KnownDefect.Releases("0", true, repaired, List.of())
              .contain(run.info().traits().release())
          && (beside == null
              || results.checks().values().stream()
                  .anyMatch(one -> one.violations().contains(beside)))
          && (trace == null || tracedNodes(run).findAny().isPresent())
          && (fault == null
              || run.proofs().stream().anyMatch(proof -> fault.acted(proof, run))
              || failure.evidence().incidents().stream()
                  .anyMatch(one -> fault.needsNone(one, run)));
    }

    /** Returns whether a failure that resembles the defect meets the conditions on the whole. */
    boolean allows(Failure failure, Results results, Recognizer run) {
      Stream<String> logged =
          run.proofs().stream()
              .flatMap(proof -> proof.nodes().stream())
              .map(FaultProof.Hit::node)
              .filter(node -> finds(log, run.nodes().lastLogs().getOrDefault(node, "")));
      return (most == null || failure.count() <= most)
          && (mostPercent == null
              || 100 * failure.count() <= mostPercent * results.messages().acknowledged())
          && !(keepsSynced && run.info().flush() == Flush.SYNC && results.followerOnly() > 0)
          && (log == null || areDown(logged.toList(), true, failure, run))
          // Only a defect that ends a broker, or that its last lines show, keeps it from starting.
          && (log != null
              || endsBroker()
              || Collections.disjoint(failure.unrecovered(), run.nodes().lastLogs().keySet()))
          && (trace == null
              || areDown(
                  tracedNodes(run).toList(), disablesBroker() || traceSuffices, failure, run));
    }

    /** Returns whether all that stays down is a group of some nodes, or perhaps such a node. */
    private static boolean areDown(
        List<String> nodes, boolean themselves, Failure failure, Recognizer run) {
      Set<String> down = new HashSet<>(themselves ? nodes : List.of());
      run.proofs().stream()
          .flatMap(proof -> proof.nodes().stream())
          .filter(hit -> nodes.contains(hit.node()))
          .forEach(hit -> down.add(hit.group()));
      return down.containsAll(failure.unrecovered());
    }

    /** Returns whether an occurrence has the evidence of this signature. */
    boolean matches(Incident one, Recognizer run) {
      AnomalyDetails details = one.anomaly().details();
      boolean fits =
          anomalies.contains(one.kind())
              && (check == null || check.equals(one.check()))
              && (match == null || match.stream().anyMatch(way -> way.matches(one.kind(), details)))
              && (message == null || message.fits(one, run))
              && (trace == null || tracedNodes(run).anyMatch(at -> hasLogged(at, trace, one, run)));
      return fits && (fault == null || fault.needsNone(one, run) || fault.canCause(one, run));
    }

    /**
     * Returns whether the anomaly is itself the defect, so that no occurrence needs more evidence.
     */
    boolean fitsAny() {
      return Stream.of(check, match, trace, fault, message).allMatch(Objects::isNull);
    }

    /** Returns whether the logs of a node count for an occurrence, given the trace's groups. */
    private boolean isWitness(String node, Set<String> named, Incident one) {
      AnomalyDetails details = one.anomaly().details();
      boolean lacks = one.kind() == AnomalyKind.DIVERGENCE && details.observed() == ABSENT;
      boolean own = lacks || OF_ONE_NODE.contains(one.kind()) || (fault != null && fault.onNode());
      if (named.isEmpty() ? own : named.contains("position") || named.contains("queue")) {
        return node.equals(details.node());
      }
      boolean ofMaster = one.kind() == AnomalyKind.LOST || message == AffectedMessage.SHADOWED;
      String master = one.facts().getOrDefault(Incident.Aspect.NODE, node);
      return !named.isEmpty() || !ofMaster || node.equals(master);
    }

    private boolean hasLogged(String node, Pattern sought, Incident one, Recognizer run) {
      AnomalyDetails details = one.anomaly().details();
      Set<String> named = sought.namedGroups().keySet();
      String summary = one.anomaly().summary();
      String value = String.valueOf(details.message());
      long position = Objects.requireNonNullElse(details.logPosition(), -1L);
      return run.nodes().traces().getOrDefault(node, List.of()).stream()
          .filter(_ -> isWitness(node, named, one))
          .filter(line -> !named.contains("message") || line.contains(value))
          .flatMap(line -> sought.matcher(line).results())
          .filter(at -> !named.contains("topic") || summary.contains(" " + at.group("topic") + "/"))
          .filter(at -> !named.contains("queue") || summary.contains("/" + at.group("queue") + ":"))
          .filter(at -> !named.contains("group") || at.group("group").equals(details.group()))
          .filter(at -> !named.contains("message") || at.group("message").equals(details.message()))
          .filter(at -> !named.contains("position") || parseLong(at.group("position")) <= position)
          .anyMatch(at -> !named.contains("time") || isInTime(node, at.group("time"), one, run));
    }

    private boolean isInTime(String node, String logged, Incident one, Recognizer run) {
      Instant line = Instant.parse(logged.replace(' ', 'T') + NodeKind.LOG_ZONE);
      long nanos = run.info().logOrigin().until(line).toNanos();
      long after = NANOSECONDS.toSeconds(one.anomaly().shownNanos() - nanos);
      return traceSeconds == null
          ? after <= 0
              && !run.timeline().roles().isLedByOther(node, nanos)
              && (fault == null || fault.isOutage(nanos, run))
          : Math.min(0, traceSeconds) <= after && after <= Math.max(0, traceSeconds);
    }

    /** Returns the nodes whose logs have the trace, by name. */
    Stream<String> tracedNodes(Recognizer run) {
      return run.nodes().traces().entrySet().stream()
          .filter(node -> node.getValue().stream().anyMatch(line -> finds(trace, line)))
          .map(Map.Entry::getKey)
          .sorted();
    }

    /**
     * A broker that does not answer for a queue, whatever its messages, has not recovered either.
     */
    private boolean disablesBroker() {
      return endsBroker() || (anomalies.contains(AnomalyKind.UNREADABLE) && message == null);
    }

    boolean isOfStores() {
      return anomalies.contains(AnomalyKind.DAMAGED_STORE);
    }

    /** Returns whether the defect makes a broker end by itself. */
    private boolean endsBroker() {
      return anomalies.contains(AnomalyKind.NOT_SERVING);
    }
  }

  /** The brokers that a fault must have hit. */
  public enum Reach {
    /** At least one broker. */
    BROKER,
    /** A broker that led its group. */
    LEADER,
    /** A leader together with a controller, and no other broker took over. */
    LEADERS,
    /** A leader, and another broker took over. */
    FAIL_OVER,
    /**
     * More than half of a group, together with those that were cut off from it before. For a lost
     * disk: together with a leader that was down.
     */
    MAJORITY,
    /** Every broker of a group. */
    GROUP
  }

  /**
   * The fault that brings a defect out.
   *
   * @param effects the fault has at least one of them
   * @param fact was seen under the fault
   * @param sinceSeconds what each occurrence affects came into being during the fault, or at most
   *     so long before it. Time until the cluster served again after other faults does not count,
   *     since they hold up syncs and copies
   * @param afterSeconds it came into being at least so long after the start of the fault, or when
   *     the fault was healed
   * @param afterKillSeconds one of its nodes was killed at most so long before, and kept its page
   *     cache
   * @param lasts whether it may also have come into being, or been seen intact, after the fault
   * @param onNode whether the fault hit the node that shows the anomaly; the trace must then be in
   *     the logs of that node
   * @param newLeader whether another broker than before led after the fault
   * @param withinSeconds the last witness of each occurrence is at most so far from the fault
   */
  public record DefectTrigger(
      Set<Trait> effects,
      Reach hits,
      FaultRecord.@Nullable Fact fact,
      @Nullable Integer sinceSeconds,
      @Nullable Integer afterSeconds,
      @Nullable Integer afterKillSeconds,
      boolean lasts,
      boolean onNode,
      boolean newLeader,
      @Nullable Integer withinSeconds) {

    /** A deposed master acknowledges until it hears of its successor, some heartbeats later. */
    private static final long AFTER_HEALING_NANOS = SECONDS.toNanos(5);

    /** A fault ends when its healing has been verified, which may take this long. */
    private static final long HEALING_NANOS = SECONDS.toNanos(3);

    /** Returns whether the run has such a fault that fits an occurrence. */
    boolean canCause(Incident one, Recognizer run) {
      return run.proofs().stream()
          .filter(proof -> acted(proof, run) && reaches(proof, one.anomaly(), run))
          .anyMatch(proof -> isInTime(run.fault(proof), one, run));
    }

    /** Returns whether a leader was deposed without a fault, as a starved leader is. */
    boolean needsNone(Incident one, Recognizer run) {
      long from = one.fromNanos();
      long to = sinceSeconds == null ? Long.MAX_VALUE : from + SECONDS.toNanos(sinceSeconds);
      return effects.contains(Trait.DEPOSES_LEADER)
          && hits == Reach.FAIL_OVER
          && run.timeline()
              .during(Disruption.UNPROVOKED_ELECTION)
              .overlaps(from, Math.min(to, one.toNanos()));
    }

    /** Returns whether the cluster was out of service at a time, and not only by other faults. */
    private boolean isOutage(long nanos, Recognizer run) {
      TimeSpans out = run.timeline().during(Disruption.OUT_OF_SERVICE);
      return run.faults().stream()
          .filter(fault -> fault.startNanos() <= nanos && nanos <= out.endOf(fault.lastNanos()))
          .map(fault -> !Collections.disjoint(effects, fault.traits().effects()))
          .reduce(Boolean::logicalOr)
          .orElse(out.overlaps(nanos, nanos));
    }

    private boolean reaches(FaultProof proof, Anomaly anomaly, Recognizer run) {
      String key = String.valueOf(anomaly.key());
      List<String> named =
          run.info().spec().cluster().files().values().stream().map(NodeFile::group).toList();
      Optional<String> group =
          LogOperations.groupOf(key, named)
              .or(() -> QUEUE.matcher(key).results().map(queue -> queue.group(1)).findFirst());
      Explanation why = anomaly.explanation();
      return (anomaly.kind() != AnomalyKind.LOST || (why != null && wasTaken(why, proof)))
          && proof.nodes().stream()
              .anyMatch(
                  hit ->
                      group.map(hit.group()::equals).orElse(true)
                          && (!onNode || hit.node().equals(anomaly.details().node())));
    }

    /**
     * Returns whether a fault explains a loss. If logs were read, the next leader's must lack it. A
     * run that may lose nothing does not read them.
     */
    private static boolean wasTaken(Explanation why, FaultProof proof) {
      var copies =
          why.faults().stream()
              .filter(suspect -> suspect.number() == proof.number())
              .map(Explanation.Suspect::copies)
              .toList();
      return !copies.isEmpty()
          && (copies.stream().anyMatch(Explanation.Copies::leaderLacks)
              || copies.stream().allMatch(one -> one.holding().isEmpty()));
    }

    private boolean isInTime(FaultRecord fault, Incident one, Recognizer run) {
      long start = fault.startNanos();
      long from = one.fromNanos();
      long shown = one.anomaly().shownNanos();
      long intact = Objects.requireNonNullElse(one.anomaly().details().intactNanos(), from);
      return start <= one.toNanos()
          && (lasts || intact - AFTER_HEALING_NANOS <= dangerEnd(fault, run))
          && (sinceSeconds == null
              || faultFreeNanos(from, start, run) <= SECONDS.toNanos(sinceSeconds))
          && (afterSeconds == null
              || from
                  >= Math.min(
                      start + SECONDS.toNanos(afterSeconds),
                      Math.max(start, fault.lastNanos() - HEALING_NANOS)))
          && (withinSeconds == null
              || Math.max(start - shown, shown - fault.lastNanos())
                  <= SECONDS.toNanos(withinSeconds));
    }

    /** A killed master answers nothing, so its fail-over harms nothing after the take-over. */
    private long dangerEnd(FaultRecord fault, Recognizer run) {
      return run.timeline().roles().takeOvers().stream()
          .filter(_ -> hits == Reach.FAIL_OVER && fault.traits().has(Trait.ENDS_PROCESS))
          .mapToLong(TakeOver::nanos)
          .filter(nanos -> isActiveAt(fault, nanos))
          .max()
          .orElse(fault.lastNanos());
    }

    private static long faultFreeNanos(long from, long to, Recognizer run) {
      long free = 0;
      long at = from;
      for (FaultRecord other : run.faults()) {
        if (other.acted() && other.startNanos() < to) {
          free += Math.max(0, other.startNanos() - at);
          at =
              Math.max(
                  at, run.timeline().during(Disruption.OUT_OF_SERVICE).endOf(other.lastNanos()));
        }
      }
      return free + Math.max(0, to - at);
    }

    boolean acted(FaultProof proof, Recognizer run) {
      FaultRecord fault = run.fault(proof);
      return fault.acted()
          && effects.stream().anyMatch(fault.traits().effects()::contains)
          && (fact == null || !fault.seen(fact).isEmpty())
          && (afterKillSeconds == null
              || followsKill(fault, SECONDS.toNanos(afterKillSeconds), run))
          && (!newLeader || proof.leaderChanged())
          && hitEnough(proof, run);
    }

    private boolean hitEnough(FaultProof proof, Recognizer run) {
      long brokers = proof.nodes().stream().filter(hit -> hit.role() != NodeRole.NO_BROKER).count();
      return switch (hits) {
        case BROKER -> brokers > 0;
        case LEADER -> proof.hitLeader();
        case LEADERS -> brokers < proof.nodes().size() && proof.hitLeader() && !proof.failedOver();
        // Roles are those at the start of a fault, when a group may have had no leader.
        case FAIL_OVER ->
            proof.failedOver()
                || (proof.leaderChanged()
                    && run.fault(proof).traits().has(IN_TURN)
                    && brokers >= proof.groupSize());
        case MAJORITY ->
            proof.groupSize() > 1
                && brokers > 0
                && 2 * (brokers + cutOff(proof, run)) > proof.groupSize();
        case GROUP -> brokers > 0 && brokers >= proof.groupSize();
      };
    }

    private static boolean followsKill(FaultRecord fault, long nanos, Recognizer run) {
      return run.faults().stream()
          .filter(kill -> kill.acted() && kill.traits().has(Trait.ENDS_PROCESS))
          .filter(kill -> !kill.traits().destroys() && !kill.traits().has(Trait.STOPS_CLEANLY))
          .filter(
              kill ->
                  kill.startNanos() < fault.startNanos()
                      && fault.startNanos() - nanos <= kill.lastNanos())
          .anyMatch(kill -> !Collections.disjoint(kill.nodes(), fault.nodes()));
    }

    private static long cutOff(FaultProof proof, Recognizer run) {
      FaultRecord fault = run.fault(proof);
      return run.proofs().stream()
          .filter(
              other ->
                  fault.traits().has(Trait.LOSES_DISK)
                      ? other.hitLeader() && run.fault(other).traits().has(Trait.ENDS_PROCESS)
                      : run.fault(other).traits().has(CUTS_NETWORK))
          .filter(other -> isActiveAt(run.fault(other), fault.startNanos()))
          .flatMap(other -> other.nodes().stream())
          .filter(
              hit ->
                  hit.group().equals(proof.nodes().getFirst().group())
                      && !fault.nodes().contains(hit.node()))
          .map(FaultProof.Hit::node)
          .distinct()
          .count();
    }

    private static boolean isActiveAt(FaultRecord fault, long nanos) {
      return fault.acted() && fault.startNanos() < nanos && nanos < fault.lastNanos();
    }
  }

  /**
   * A failing crash image of an exploration.
   *
   * @param anomalies one of them is the image's
   * @param match the anomaly satisfies it
   * @param lacks the image lacks no other kinds of write; see {@link ImageEvidence}
   * @param file matches the path of a lost write
   * @param damage one of these is the damage of that write
   * @param emptyFile matches the path of an empty file
   */
  public record ImageFailure(
      Set<AnomalyKind> anomalies,
      @Nullable AnomalyMatch match,
      @Nullable Set<String> lacks,
      @Nullable Pattern file,
      @Nullable Set<WriteDamage> damage,
      @Nullable Pattern emptyFile) {

    boolean fits(AnomalyKind kind, AnomalyDetails details, ImageEvidence image) {
      Stream<String> lost =
          image.writes().stream()
              .filter(write -> damage == null || damage.contains(write.damage()))
              .map(LostWrite::path);
      return anomalies.contains(kind)
          && (match == null || match.matches(kind, details))
          && (lacks == null || lacks.containsAll(image.lacks()))
          && (file == null || lost.anyMatch(file.asMatchPredicate()))
          && (emptyFile == null
              || image.emptyFiles().stream().anyMatch(emptyFile.asMatchPredicate()));
    }
  }

  private static boolean finds(@Nullable Pattern pattern, String text) {
    return pattern == null || pattern.matcher(text).find();
  }
}
