package org.ordeal.verdict.findings;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.IN_TURN;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Operation;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.LostWrite;
import org.ordeal.history.anomaly.LostWrite.WriteDamage;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.evidence.Causes;

/**
 * The ways in which a defect shows. One signature must fit with all its conditions; a condition
 * that is null always holds. Immutable.
 */
public record Signatures(List<RunFailure> runs, List<ImageFailure> images) {

  /** The key of a queue: topic, group of brokers, number. */
  private static final Pattern QUEUE = Pattern.compile(".+-(g\\d+)-\\d+");

  public Signatures {
    runs = runs == null ? List.of() : List.copyOf(runs);
    images = images == null ? List.of() : List.copyOf(images);
  }

  /**
   * A failure of a run.
   *
   * @param anomalies the failure has no others, but for those that follow from a loss; empty for
   *     brokers that do not come back
   * @param beside the run has failed by this anomaly too
   * @param check the only check that reports these anomalies
   * @param match every example of these anomalies satisfies one of these alternatives
   * @param log is found in the last log lines of each node that did not come back
   * @param trace is found in the log files of a node, and of each that did not come back. If it has
   *     the named groups {@code group} and {@code message}, every example needs a match with its
   *     own
   * @param fault the fault that must have acted
   * @param most the most occurrences that the defect explains
   * @param keepsSynced whether a master with SYNC_FLUSH must still have all that it acknowledged
   */
  public record RunFailure(
      Set<AnomalyKind> anomalies,
      @Nullable AnomalyKind beside,
      @Nullable String check,
      @Nullable List<AnomalyMatch> match,
      @Nullable Pattern log,
      @Nullable Pattern trace,
      @Nullable DefectTrigger fault,
      @Nullable Integer most,
      boolean keepsSynced) {

    boolean fits(Failure failure, Results run, RunInfo info, RunEvidence.Nodes nodes) {
      Set<AnomalyKind> kinds = new HashSet<>(failure.anomalies().keySet());
      if (kinds.contains(AnomalyKind.LOST)) {
        kinds.removeIf(kind -> kind != AnomalyKind.LOST && !kind.causes().isEmpty());
      }
      return anomalies.containsAll(kinds)
          && (!kinds.isEmpty()
              || ((anomalies.isEmpty() || disablesBroker()) && !failure.unrecovered().isEmpty()))
          && run.checks().values().stream()
              .filter(result -> result.verdict() == Verdict.FAIL)
              .allMatch(result -> fits(result, kinds))
          && (beside == null || run.violations().contains(beside.id()))
          && (most == null || failure.anomalies().values().stream().allMatch(n -> n <= most))
          && !(keepsSynced && info.flush() == Flush.SYNC && run.followerOnly() > 0)
          && (log == null || logged(run, nodes).containsAll(failure.unrecovered()))
          && isTraced(failure, run, nodes.traces())
          && (fault == null || fault.explains(failure, kinds, run));
    }

    /** Returns whether the trace is there; for what ended or stays down, in its own logs. */
    private boolean isTraced(Failure failure, Results run, Map<String, List<String>> traces) {
      if (trace == null) {
        return true;
      }
      Set<String> logged = new HashSet<>(traces.keySet());
      logged.removeIf(
          node ->
              traces.getOrDefault(node, List.of()).stream().noneMatch(line -> finds(trace, line)));
      Set<String> down = new HashSet<>(disablesBroker() ? logged : Set.of());
      run.proven().stream()
          .flatMap(proof -> proof.nodes().stream())
          .filter(hit -> logged.contains(hit.node()))
          .forEach(hit -> down.add(hit.group()));
      return !logged.isEmpty()
          && namesEachExample(trace, failure, run, traces)
          && down.containsAll(failure.unrecovered())
          && examples(run, failure.anomalies().keySet())
              .filter(one -> one.kind() == AnomalyKind.NOT_SERVING)
              .allMatch(one -> logged.contains(one.details().node()));
    }

    private static boolean namesEachExample(
        Pattern trace, Failure failure, Results run, Map<String, List<String>> traces) {
      if (trace.namedGroups().isEmpty()) {
        return true;
      }
      List<List<String>> named =
          traces.values().stream()
              .flatMap(List::stream)
              .flatMap(line -> trace.matcher(line).results())
              .map(found -> List.of(found.group("group"), found.group("message")))
              .toList();
      return examples(run, failure.anomalies().keySet())
          .map(Anomaly::details)
          .allMatch(one -> named.contains(Arrays.asList(one.group(), one.message())));
    }

    /** A broker that does not answer for a queue has not recovered either. */
    private boolean disablesBroker() {
      return endsBroker() || anomalies.contains(AnomalyKind.UNREADABLE);
    }

    /** Returns whether the defect makes a broker end by itself. */
    boolean endsBroker() {
      return anomalies.contains(AnomalyKind.NOT_SERVING);
    }

    /** Returns the brokers that a fault hit and whose own log fits, and their groups. */
    private List<String> logged(Results run, RunEvidence.Nodes nodes) {
      return run.proven().stream()
          .flatMap(proof -> proof.nodes().stream())
          .filter(hit -> finds(log, nodes.lastLogs().getOrDefault(hit.node(), "")))
          .flatMap(hit -> Stream.of(hit.node(), hit.group()))
          .toList();
    }

    private boolean fits(CheckResult result, Set<AnomalyKind> kinds) {
      return result.violations().stream()
          .filter(kinds::contains)
          .allMatch(kind -> (check == null || check.equals(result.check())) && shows(result, kind));
    }

    /** An anomaly that was only counted shows nothing. */
    private boolean shows(CheckResult result, AnomalyKind kind) {
      var found = result.anomalies().stream().filter(example -> example.kind() == kind).toList();
      return match == null
          || (!found.isEmpty()
              && found.stream()
                  .allMatch(
                      one -> match.stream().anyMatch(way -> way.matches(kind, one.details()))));
    }
  }

  /** The brokers that a fault must have hit. */
  public enum Reach {
    /** At least one broker. */
    BROKER,
    /** A broker that led its group. */
    LEADER,
    /** A leader, and another broker took over. */
    FAIL_OVER,
    /** More than half of a group, together with those that were cut off from it before. */
    MAJORITY,
    /** Every broker of a group. */
    GROUP
  }

  /**
   * The fault that brings a defect out.
   *
   * @param effects the fault has at least one of them
   * @param fact was seen under the fault
   * @param lostSinceSeconds every lost message was acknowledged during the fault, or at most so
   *     long before it; if negative, at least so long after its start; null if the defect loses
   *     nothing
   * @param withinSeconds the last operation of every example is at most so far from the fault
   */
  public record DefectTrigger(
      Set<Trait> effects,
      Reach hits,
      FaultRecord.@Nullable Fact fact,
      @Nullable Integer lostSinceSeconds,
      @Nullable Integer withinSeconds) {

    /** A deposed master acknowledges until it hears of its successor, some heartbeats later. */
    private static final long AFTER_HEALING_NANOS = SECONDS.toNanos(5);

    /** Returns whether such faults acted, and no example showed before them or in another group. */
    boolean explains(Failure failure, Set<AnomalyKind> kinds, Results run) {
      List<FaultProof> acted =
          run.proven().stream().filter(proof -> fits(proof, failure, run)).toList();
      // The examples of losses are those of all faults; a failure has the times of its own.
      return !acted.isEmpty()
          && examples(run, kinds)
              .filter(example -> example.kind() != AnomalyKind.LOST)
              .allMatch(example -> acted.stream().anyMatch(proof -> follows(example, proof, run)));
    }

    private boolean follows(Anomaly example, FaultProof proof, Results run) {
      Matcher queue = QUEUE.matcher(String.valueOf(example.key()));
      long shown =
          example.operations().stream().mapToLong(Operation::time).max().orElse(Long.MAX_VALUE);
      FaultRecord fault = run.faults().get(proof.number());
      long away =
          Math.max(
              fault.startNanos() - shown,
              shown - Objects.requireNonNullElse(fault.endNanos(), shown));
      if (withinSeconds != null && away > SECONDS.toNanos(withinSeconds)) {
        return false;
      }
      // A message that was read before a fault can be gone after it.
      return (Causes.shownByFinalRead(example.kind())
              || example.kind() == AnomalyKind.UNREADABLE
              || shown >= fault.startNanos())
          && (!queue.matches()
              || proof.nodes().stream().anyMatch(hit -> hit.group().equals(queue.group(1))));
    }

    private boolean fits(FaultProof proof, Failure failure, Results run) {
      FaultRecord fault = run.faults().get(proof.number());
      long brokers = proof.nodes().stream().filter(hit -> hit.role() != NodeRole.NO_BROKER).count();
      return fault.tookEffect()
          && effects.stream().anyMatch(fault.traits().effects()::contains)
          && (fact == null || !fault.seen(fact).isEmpty())
          && (!failure.anomalies().containsKey(AnomalyKind.LOST)
              || (proof.verdict() == Verdict.FAIL && covers(fault, failure.acknowledged())))
          && switch (hits) {
            case BROKER -> brokers > 0;
            case LEADER -> proof.hitLeader();
            // Roles are those at the start of a fault, when a group may have had no leader.
            case FAIL_OVER ->
                proof.failedOver()
                    || (proof.leaderChanged()
                        && fault.traits().has(IN_TURN)
                        && brokers >= proof.groupSize());
            case MAJORITY ->
                proof.groupSize() > 1
                    && brokers > 0
                    && 2 * (brokers + cutOff(proof, run)) > proof.groupSize();
            case GROUP -> brokers > 0 && brokers >= proof.groupSize();
          };
    }

    private static long cutOff(FaultProof proof, Results run) {
      FaultRecord fault = run.faults().get(proof.number());
      return run.proven().stream()
          .filter(other -> cutsAt(run.faults().get(other.number()), fault.startNanos()))
          .flatMap(other -> other.nodes().stream())
          .filter(
              hit ->
                  hit.group().equals(proof.nodes().getFirst().group())
                      && !fault.nodes().contains(hit.node()))
          .map(FaultProof.Hit::node)
          .distinct()
          .count();
    }

    private static boolean cutsAt(FaultRecord fault, long nanos) {
      return fault.tookEffect()
          && fault.traits().has(CUTS_NETWORK)
          && fault.startNanos() < nanos
          && nanos < fault.lastNanos();
    }

    private boolean covers(FaultRecord fault, Failure.@Nullable Span lost) {
      return lostSinceSeconds != null
          && lost != null
          && fault.startNanos() - SECONDS.toNanos(lostSinceSeconds) <= lost.fromNanos()
          && lost.toNanos() - AFTER_HEALING_NANOS <= fault.lastNanos();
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
      Set<String> lacks,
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
          && lacks.containsAll(image.lacks())
          && (file == null || lost.anyMatch(file.asMatchPredicate()))
          && (emptyFile == null
              || image.emptyFiles().stream().anyMatch(emptyFile.asMatchPredicate()));
    }
  }

  private static Stream<Anomaly> examples(Results run, Set<AnomalyKind> kinds) {
    return run.checks().values().stream()
        .flatMap(check -> check.anomalies().stream())
        .filter(example -> kinds.contains(example.kind()));
  }

  private static boolean finds(@Nullable Pattern pattern, String text) {
    return pattern == null || pattern.matcher(text).find();
  }
}
