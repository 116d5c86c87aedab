package org.ordeal.runner.plan;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.ScriptStep;

/**
 * A fault of the {@link FaultCatalogue} that is a fixed round of other faults. Its steps are in the
 * file {@code compound/NAME.json}.
 */
public enum CompoundFault implements Labeled {
  BLACKOUT,
  CLEAN_RESTART,
  CLOCK_BACK,
  CLOCK_STEP,
  CUT_OFF,
  CUT_OFF_AHEAD,
  CUT_OFF_AND_BACK,
  KILL_AHEAD,
  KILL_AND_BACK,
  KILL_WORK_DUE,
  LOG_BEHIND,
  MASTER_AND_CONTROLLER,
  PROGRAM_KILL,
  PROGRAM_STOP,
  QUEUES_BEHIND,
  QUIET_QUEUE,
  RAFT_BLACKOUT,
  RAFT_KILL,
  REFUSED_WRITES,
  SAME_LEADER,
  SAME_MASTER,
  SLAVE_AHEAD,
  SLOW_SYNCS,
  STALE_CANDIDATE,
  STALE_REPLICA,
  WORK_DUE;

  /**
   * Returns the compound fault that a request names; empty for any other fault.
   *
   * @throws UsageException if the request gives a compound fault a target or an attribute
   */
  public static Optional<CompoundFault> of(FaultRequest request) {
    Optional<CompoundFault> named = Labeled.find(values(), request.fault());
    if (named.isPresent() && (request.target() != null || !request.attributes().isEmpty())) {
      throw new UsageException(
          "The fault %s chooses its own targets and attributes: write only its name."
              .formatted(request.fault()));
    }
    return named;
  }

  FaultRequest request() {
    return new FaultRequest(label(), null, Map.of());
  }

  /** Returns its file, which has one round. */
  public FaultScript script() {
    return ScheduleFile.builtIn("compound/" + label());
  }

  /** Returns its effect, in sentences. */
  public String description() {
    return Objects.requireNonNull(script().description());
  }

  /** Returns its steps for a master with or without replicas. */
  public List<ScriptStep> steps(boolean replicas) {
    boolean alone = this == CUT_OFF && !replicas;
    return (alone ? ScheduleFile.builtIn("compound/cut-off-alone") : script()).rounds().getFirst();
  }

  /** Returns whether it hits the instances of the user's program. */
  public boolean hitsProgram() {
    return this == PROGRAM_KILL || this == PROGRAM_STOP;
  }
}
