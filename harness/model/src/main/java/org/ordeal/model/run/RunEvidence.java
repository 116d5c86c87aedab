package org.ordeal.model.run;

import java.util.List;
import java.util.stream.Stream;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Note;

/**
 * {@code evidence.json}: what the harness saw of a run beside its history. Nothing in it is derived
 * from a check of the history.
 *
 * @param faults every planned fault; of an audit, everything that happened to the cluster
 * @param acknowledged sends that the clients counted as acknowledged; the history must have them
 * @param proofs checks of the harness's own instruments, such as fault disks
 * @param doubts reasons why the run proves nothing
 * @param notes observations that decide nothing
 */
public record RunEvidence(
    List<FaultRecord> faults,
    Nodes nodes,
    long acknowledged,
    List<CheckResult> proofs,
    List<Doubt> doubts,
    List<Note> notes) {

  public RunEvidence {
    faults = List.copyOf(faults);
    proofs = List.copyOf(proofs);
    doubts = List.copyOf(doubts);
    notes = List.copyOf(notes);
  }

  /** Returns the evidence of a run of which only faults and doubts are known. */
  public static RunEvidence of(List<FaultRecord> faults, List<Doubt> doubts) {
    Nodes nodes = new Nodes(List.of(), List.of(), List.of());
    return new RunEvidence(faults, nodes, 0, List.of(), doubts, List.of());
  }

  /** Returns the same evidence with one more doubt. */
  public RunEvidence with(Doubt doubt) {
    List<Doubt> all = Stream.concat(doubts.stream(), Stream.of(doubt)).toList();
    return new RunEvidence(faults, nodes, acknowledged, proofs, all, notes);
  }

  /** Returns the same evidence with one more note. */
  public RunEvidence with(Note note) {
    List<Note> all = Stream.concat(notes.stream(), Stream.of(note)).toList();
    return new RunEvidence(faults, nodes, acknowledged, proofs, doubts, all);
  }

  /**
   * State of the nodes at the end.
   *
   * @param unrecovered nodes and groups that never came back after all faults were healed
   * @param reasons what was seen of them, a sentence each
   * @param withoutMessages brokers that need no drain, since the load did not send to them
   */
  public record Nodes(
      List<String> unrecovered, List<String> reasons, List<String> withoutMessages) {}
}
