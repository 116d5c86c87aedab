package org.ordeal.model.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;

/**
 * {@code evidence.json}: what the harness saw of a run beside its history. Nothing in it is derived
 * from a check of the history.
 *
 * @param faults every planned fault; of an audit, everything that happened to the cluster
 * @param acknowledged sends that the clients counted as acknowledged; the history must have them
 * @param proofs checks of the harness's own instruments, such as fault disks
 * @param inconclusive reasons why the run proves nothing
 * @param notes observations that decide nothing
 * @param rounds of a series, as far as they were begun; empty where faults kept their exact times
 * @param queues keys of the queues that the run has created; empty for an audit
 */
public record RunEvidence(
    List<FaultRecord> faults,
    Nodes nodes,
    long acknowledged,
    List<CheckResult> proofs,
    @JsonProperty("doubts") List<InconclusiveReason> inconclusive,
    List<Note> notes,
    List<Round> rounds,
    List<String> queues) {

  public RunEvidence {
    rounds = List.copyOf(rounds);
    queues = List.copyOf(queues);
    faults = List.copyOf(faults);
    proofs = List.copyOf(proofs);
    inconclusive = List.copyOf(inconclusive);
    notes = List.copyOf(notes);
  }

  /** Returns the evidence of a run of which only faults and inconclusive reasons are known. */
  public static RunEvidence of(List<FaultRecord> faults, List<InconclusiveReason> inconclusive) {
    Nodes nodes = new Nodes(List.of(), List.of(), List.of(), Map.of(), Map.of());
    return new RunEvidence(
        faults, nodes, 0, List.of(), inconclusive, List.of(), List.of(), List.of());
  }

  /** Returns the same evidence with one more inconclusive reason. */
  public RunEvidence with(InconclusiveReason why) {
    List<InconclusiveReason> all = Stream.concat(inconclusive.stream(), Stream.of(why)).toList();
    return new RunEvidence(faults, nodes, acknowledged, proofs, all, notes, rounds, queues);
  }

  /** Returns the same evidence with one more note. */
  public RunEvidence with(Note note) {
    List<Note> all = Stream.concat(notes.stream(), Stream.of(note)).toList();
    return new RunEvidence(faults, nodes, acknowledged, proofs, inconclusive, all, rounds, queues);
  }

  /**
   * State of the nodes at the end.
   *
   * @param unrecovered nodes and groups that never came back after all faults were healed
   * @param reasons what was seen of them, a sentence each
   * @param withoutMessages brokers that need no final read, since the load did not send to them
   * @param traces by node: the words in its logs that the system gives a meaning, and those that
   *     labels look for
   * @param lastLogs by node that did not serve again: the last lines of its log
   */
  public record Nodes(
      List<String> unrecovered,
      List<String> reasons,
      List<String> withoutMessages,
      Map<String, List<String>> traces,
      Map<String, String> lastLogs) {

    public Nodes {
      lastLogs = Map.copyOf(lastLogs);
      traces = Map.copyOf(traces);
    }
  }

  /**
   * A round of a series. It begins where the one before has ended.
   *
   * @param firstFault position among the faults of the run
   * @param faults their number
   * @param guarantee under these faults alone
   * @param roundReadNanos when every replica had been read after them, since the start of the run;
   *     null if the round did not get so far, and lasts to the end of the run
   */
  public record Round(
      int firstFault,
      int faults,
      @JsonProperty("promise") Guarantee guarantee,
      @JsonProperty("reviewedNanos") @Nullable Long roundReadNanos) {

    /** Returns the round's part of a list that has an element for each fault of the run. */
    public <T> List<T> of(List<T> all) {
      return all.subList(firstFault, firstFault + faults);
    }
  }
}
