package org.ordeal.verdict;

import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.OperationType;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.text.Labeled;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.IdleStateOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.model.run.RunInfo;

/** A step of a run that leaves its trace in the history. In the order of a run. */
public enum RunStage implements Labeled {
  LOAD,
  FINAL_READ,
  /** All brokers are restarted, read again, and asked for their topics, groups and offsets. */
  CLOSING_RESTART;

  /** Returns the stages of a run with these faults. */
  public static List<RunStage> planned(RunInfo info, List<FaultRecord> faults) {
    // A restart would test nothing of a user's program, which has ended by then. It would bring out
    // damage that a fault has left in the files, and that no broker can be asked to survive.
    boolean closes =
        info.audit() == null
            && !info.workload().equals(HoldTrial.NAME)
            && info.spec().load().program() == null
            && faults.stream()
                .noneMatch(fault -> fault.traits().has(DAMAGES_FILES, ROLLS_BACK_FILES, UNKNOWN));
    return closes ? List.of(values()) : List.of(LOAD, FINAL_READ);
  }

  /** Returns whether a history reaches the end of this stage, whatever the stage has found. */
  boolean isIn(History history) {
    return switch (this) {
      case LOAD -> history.all(Op.class).anyMatch(op -> !op.invocation().byNemesis());
      case FINAL_READ -> history.finalReads().findAny().isPresent();
      case CLOSING_RESTART -> closes(history);
    };
  }

  /** Returns whether each broker of the final read was read and inspected after a restart. */
  private static boolean closes(History history) {
    long readNanos = history.finalReads().mapToLong(Op::endNanos).max().orElse(Long.MAX_VALUE);
    long restartNanos =
        history.events().stream()
            .filter(op -> op.event() instanceof BrokersRestarted restart && restart.complete())
            .mapToLong(Op::endNanos)
            .filter(nanos -> nanos >= readNanos)
            .max()
            .orElse(Long.MAX_VALUE);
    Set<String> brokers = answering(history.all(ScanEndOp.class).filter(Op::isFinalRead), 0);
    List<IdleStateOp> states = history.all(IdleStateOp.class).toList();
    List<IdleStateOp> progress =
        states.stream().filter(one -> one.key().equals(LogOperations.PROGRESS)).toList();
    return restartNanos != Long.MAX_VALUE
        && answering(history.all(ScanEndOp.class), restartNanos).containsAll(brokers)
        && answering(states.stream(), restartNanos).containsAll(answering(states.stream(), 0))
        && answering(progress.stream(), restartNanos).containsAll(answering(progress.stream(), 0));
  }

  private static Set<String> answering(Stream<? extends Op> requests, long fromNanos) {
    return requests
        .filter(op -> op.startNanos() >= fromNanos && op.outcome() != OperationType.INVOKE)
        .map(Op::node)
        .filter(node -> !node.isEmpty())
        .collect(toSet());
  }
}
