package org.ordeal.workloads.control;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answer of a client node. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
public sealed interface Reply {

  /** Confirmation that the request was carried out. */
  record Done() implements Reply {}

  /**
   * Which groups took a message.
   *
   * @param refused by group that acknowledged nothing in time: why, one sentence
   */
  record Probed(Map<String, String> refused) implements Reply {

    public Probed {

      refused = Map.copyOf(refused);
    }
  }

  /**
   * Progress of the load.
   *
   * @param running whether operations are still begun
   * @param attempted operations begun
   * @param ok completed, effect certain
   * @param acknowledged sends and writes among those
   * @param outstanding begun and not completed
   * @param waiting due, but not begun because every process of their queue is busy
   * @param skipped never begun because they were overdue beyond the bound: the load fell short of
   *     its rate by these
   */
  record LoadProgress(
      boolean running,
      long attempted,
      long ok,
      long acknowledged,
      long outstanding,
      long waiting,
      long skipped)
      implements Reply {}

  /**
   * Result of the final read.
   *
   * @param nodes one entry for each node that was asked for
   */
  record ReadResult(List<NodeRead> nodes) implements Reply {

    public ReadResult {
      nodes = List.copyOf(nodes);
    }

    /** Returns whether every node was read to a stable end. */
    public boolean complete() {
      return nodes.stream().allMatch(node -> node.outcome() == ReadStatus.COMPLETE);
    }
  }

  /** End of the final read of one node. */
  enum ReadStatus {
    /** Every queue was read to an end that all nodes of the group agreed on and that held still. */
    COMPLETE,
    /** The node did not answer, or never came to a stable end: the system's failure. */
    UNRECOVERED,
    /** The final read itself went wrong: the run can prove nothing. */
    ABORTED
  }

  /**
   * The final read of one node.
   *
   * @param node name of the node
   * @param outcome how it ended
   * @param reason why it is not complete, one sentence; null where it is
   */
  record NodeRead(String node, ReadStatus outcome, @Nullable String reason) {}

  /**
   * The request could not be carried out.
   *
   * @param reason what was tried, what happened and what to do, in a sentence
   */
  record Failed(String reason) implements Reply {}
}
