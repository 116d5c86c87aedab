package org.ordeal.verdict;

import static org.ordeal.history.InconclusiveReason.Kind.UNTESTED;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.checks.Gap;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.IdleStateOp;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;

/**
 * The one list of the guarantees that a run has tested, and of those that it has not. A guarantee
 * counts as tested if the run would have seen a violation.
 *
 * @param checks by name
 */
record TestedGuarantees(
    RunInfo info,
    RunEvidence evidence,
    History history,
    Map<String, CheckResult> checks,
    Obligations obligations,
    List<FaultProof> faults,
    MessageExposure exposure) {

  List<GuaranteeStatus> list() {
    return Stream.of(GuaranteeKind.values()).map(this::status).toList();
  }

  /** Returns a gap for each guarantee that the user has asked for, and that was not tested. */
  static List<Gap> gaps(List<GuaranteeStatus> guarantees) {
    return guarantees.stream()
        .filter(one -> one.required() && !one.tested())
        .map(
            one ->
                "It was asked to test %s, but %s. To accept that, add --allow-untested %s."
                    .formatted(one.kind().describe(), one.reason(), one.kind().label()))
        .map(why -> new Gap(UNTESTED, why))
        .toList();
  }

  private GuaranteeStatus status(GuaranteeKind kind) {
    Optional<String> untested = whyUntested(kind);
    return new GuaranteeStatus(
        kind, untested.isEmpty(), info.spec().mustTest().contains(kind), untested.orElse(""));
  }

  private Optional<String> whyUntested(GuaranteeKind kind) {
    return switch (kind) {
      case STORED -> unless(decided(Category::isMessage), "no acknowledged message was read again");
      case SYNCED -> flush();
      case DELIVERED ->
          unless(
              decided(Category.DELIVERY::equals)
                  || judged(Feature.OFFSETS.check())
                  || judged("program"),
              "no consumer group was followed to the end of its queues");
      case ORDERED -> unless(judged(Feature.FIFO.check()), "no orderly consumer group was judged");
      case LINEARIZABLE ->
          unless(
              Stream.of("log", "register", "cas-register").anyMatch(this::judged),
              "no history of reads was searched for a linearization");
      case SERVING -> unless(decided(_ -> true), "nothing was acknowledged and checked");
      case FAIL_OVER ->
          unless(
              faults.stream().anyMatch(FaultProof::leaderChanged),
              info.topology().elects()
                  ? "no fault made another broker the master"
                  : "this topology elects no master");
      case RESTART -> restart();
      case PROGRESS ->
          restart()
              .or(
                  () ->
                      unless(
                          history
                              .ok(IdleStateOp.class)
                              .anyMatch(one -> one.key().equals(LogOperations.PROGRESS)),
                          "no offsets were recorded around the closing restart"));
      case EXPIRY -> unless(judged(GuaranteeKind.EXPIRY.label()), "no log file was seen to expire");
    };
  }

  private Optional<String> flush() {
    if (info.spec().requirement() == Requirement.NONE) {
      return Optional.of("--require none waives it");
    }
    boolean droppedUnsynced =
        evidence.faults().stream()
            .anyMatch(one -> one.tookEffect() && one.traits().dropsUnsynced());
    if (!exposure.times().isEmpty() || droppedUnsynced) {
      return Optional.empty();
    }
    if (info.setup().disks() != null) {
      return Optional.of("the fault disks saw no message become durable");
    }
    if (info.audit() != null) {
      return Optional.of("an audit cannot see the disks");
    }
    return Optional.of(
        info.spec().load().measuresSpeed()
            ? "a run that measures speed has no fault disks"
            : "it had no fault disks, which need FUSE (see 'ordeal doctor')");
  }

  private Optional<String> restart() {
    if (RunStage.CLOSING_RESTART.isIn(history)) {
      return Optional.empty();
    }
    if (RunStage.planned(info, evidence.faults()).contains(RunStage.CLOSING_RESTART)) {
      return Optional.of("the run ended before its closing restart");
    }
    return Optional.of(
        RunStage.planned(info, List.of()).contains(RunStage.CLOSING_RESTART)
            ? "a fault may have damaged files, so the brokers were not restarted"
            : "this kind of run does not restart its brokers");
  }

  private boolean decided(Predicate<Category> wanted) {
    return obligations.counts().stream()
        .filter(count -> wanted.test(count.kind()))
        .map(Obligations.Count::state)
        .anyMatch(state -> state != ObligationState.UNTESTED && state != ObligationState.EXPIRED);
  }

  private boolean judged(String check) {
    CheckResult result = checks.get(check);
    return result != null && result.verdict() != Verdict.UNKNOWN;
  }

  private static Optional<String> unless(boolean tested, String why) {
    return tested ? Optional.empty() : Optional.of(why);
  }
}
