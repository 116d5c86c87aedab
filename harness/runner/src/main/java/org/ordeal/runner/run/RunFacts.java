package org.ordeal.runner.run;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_HEALED;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.findings.Traces;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.LogFacts;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunEvidence.Round;
import org.ordeal.model.store.LogFiles;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.nemesis.NemesisJournal;
import org.ordeal.runner.run.Recovery.RecoveryResult;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.recorder.HistoryMerge;

/** Evidence of a run so far; filled stage by stage, by one thread. */
final class RunFacts {

  /** The ends of the last rounds in the records of the clients. */
  final Queue<HistoryMerge.Tail> recentRoundEnds = new ArrayDeque<>();

  private final List<InconclusiveReason> inconclusive = new ArrayList<>();
  private final Set<String> unrecovered = new LinkedHashSet<>();
  private final SequencedSet<String> recoveryReasons = new LinkedHashSet<>();
  private final Map<String, String> lastLogs = new HashMap<>();
  private final List<Note> notes = new ArrayList<>();
  private @Nullable Nemesis nemesis;
  private @Nullable NemesisJournal journal;
  private List<Path> clients = List.of();
  private long loadEndNanos = Long.MAX_VALUE;
  private long endNanos = Long.MAX_VALUE;
  private final List<CheckResult> proofs = new ArrayList<>();
  private final List<Round> rounds = new ArrayList<>();
  private final Map<String, List<String>> traces = new ConcurrentSkipListMap<>();
  private long lastRoundNanos;
  private int faultsOfThisCluster = Integer.MAX_VALUE;
  private boolean timedOut;
  private boolean readToEnd;

  /** Why a node that stays down is no failure; null if it is one. */
  private InconclusiveReason.@Nullable Kind downFor;

  private List<String> queues = List.of();
  private List<String> toRead = List.of();
  private long acknowledged;
  private long skipped;

  void begin(Nemesis runner, NemesisJournal written, Fleet fleet) {
    nemesis = runner;
    journal = written;
    clients = fleet.directories();
  }

  void created(Layout layout) {
    queues = layout.queues().stream().map(Layout.Queue::key).toList();
  }

  /** Records that the harness or its machine failed. */
  void addInconclusive(String message) {
    addInconclusive(HARNESS, message);
  }

  void addInconclusive(InconclusiveReason.Kind kind, String message) {
    inconclusive.add(new InconclusiveReason(kind, message));
  }

  /**
   * Records faults that could not be healed.
   *
   * @param byUs whether any of them is active still: a cluster that stays down under it has
   *     violated no guarantee
   */
  void unhealed(List<String> messages, boolean byUs) {
    messages.forEach(message -> addInconclusive(NOT_HEALED, message));
    downFor = byUs ? HARNESS : null;
  }

  /** Records why a cluster that does not serve from now on has not failed to recover. */
  void cannotJudgeRecovery(String why) {
    downFor = NOT_SERVING;
    addInconclusive(NOT_SERVING, why);
  }

  void recovered(RecoveryResult outcome) {
    if (outcome.progressing()) {
      cannotJudgeRecovery("The cluster was still recovering: give a longer --recovery.");
    }
    if (downFor != null) {
      for (String reason : outcome.reasons()) {
        addInconclusive(downFor, reason);
      }
    } else {
      unrecovered.addAll(outcome.unrecovered());
      recoveryReasons.addAll(outcome.reasons());
      lastLogs.putAll(outcome.lastLogs());
    }
    outcome.ended().forEach(message -> notes.add(new Note(NoteKind.NODE_ENDED, message)));
    if (outcome.harness() != null) {
      addInconclusive(outcome.harness());
    }
  }

  /**
   * Reclassifies unrecovered nodes as failures of the harness, which makes the run {@code unknown}.
   *
   * @param messages what the harness did not carry; nothing changes where there are none
   */
  void blameHarness(List<String> messages) {
    if (!messages.isEmpty()) {
      messages.forEach(this::addInconclusive);
      recoveryReasons.forEach(this::addInconclusive);
      unrecovered.clear();
      recoveryReasons.clear();
      readToEnd = false;
    }
  }

  /**
   * Records the result of the fault disks' canaries; no verdict may rest on disks that failed it.
   */
  void proof(CheckResult result) {
    proofs.add(result);
    if (result.verdict() != Verdict.PASS) {
      addInconclusive(result.reason());
    }
  }

  /** Says since when nodes are unrecovered, if any are. */
  void unrecoveredSince(String message) {
    if (!unrecovered.isEmpty()) {
      recoveryReasons.addFirst(message);
    }
  }

  List<String> unrecovered() {
    return List.copyOf(unrecovered);
  }

  void note(Note note) {
    notes.add(note);
  }

  List<Note> notes() {
    return List.copyOf(notes);
  }

  /** Records that a round of a series begins with the fault at a position. */
  void roundBegins(int firstFault, int faults, Guarantee guarantee) {
    rounds.add(new Round(firstFault, faults, guarantee, null));
  }

  /**
   * Ends the round after its per-round read; returns false if an inconclusive reason must be
   * weighed with it instead.
   */
  boolean roundEnds(long nanos) {
    if (inconclusive.stream().anyMatch(reason -> reason.kind() != INCOMPLETE_READ)) {
      return false;
    }
    Round open = rounds.removeLast();
    rounds.add(new Round(open.firstFault(), open.faults(), open.guarantee(), nanos));
    lastRoundNanos = nanos;
    return true;
  }

  /**
   * Lets the last round last to the end of the run, since the cluster did not catch up after it.
   */
  void reopenRound() {
    Round ended = rounds.removeLast();
    roundBegins(ended.firstFault(), ended.faults(), ended.guarantee());
  }

  /** Returns when the last round was reviewed; 0 before the first. */
  long lastRoundNanos() {
    return lastRoundNanos;
  }

  /**
   * Leaves the faults from a position on to another cluster, unless this one has had none.
   *
   * @param why null where nothing is wrong with the cluster
   */
  void endsBefore(int fault, NoteKind kind, @Nullable String why) {
    List<String> left = faults().stream().skip(fault).map(FaultRecord::fault).toList();
    faultsOfThisCluster = fault > 0 ? fault : faultsOfThisCluster;
    if (fault > 0 && !left.isEmpty() && why != null) {
      notes.add(
          new Note(
              kind,
              "Skipped the last %d of the planned faults (%s) on this cluster because %s."
                  .formatted(left.size(), String.join(", ", new LinkedHashSet<>(left)), why)));
    }
  }

  void loadEnded(long nanos, HostDisk disk) {
    loadEndNanos = nanos;
    disk.refused().filter(_ -> acknowledged == 0).ifPresent(this::addInconclusive);
    if (skipped > 0) {
      notes.add(
          new Note(
              NoteKind.LOAD_SHORT,
              "%d operations were skipped because they had waited too long to begin. The load was lower than asked for."
                  .formatted(skipped)));
    }
  }

  /** Keeps the lines that the judge and the labels need from the logs of a node that has ended. */
  void readLogs(String node, Path directory, LogFacts declared) {
    List<Pattern> sought = new ArrayList<>(declared.dropsMessage());
    sought.addAll(Traces.patterns());
    traces.put(node, new LogFiles(directory).find(sought));
  }

  void nodesEnded(long nanos) {
    endNanos = nanos;
    loadEndNanos = Math.min(loadEndNanos, nanos);
  }

  void progress(LoadProgress now) {
    skipped = now.skipped();
    acknowledged = Math.max(acknowledged, now.acknowledged());
  }

  void roundReadEnded(ReadResult roundRead) {
    timedOut = roundRead.nodes().stream().anyMatch(n -> n.outcome() == ReadStatus.UNRECOVERED);
  }

  /**
   * Returns whether the last per-round read has waited for a replica as long as a recovery may
   * take.
   */
  boolean timedOut() {
    return timedOut;
  }

  /** Returns whether the run has come as far as its final read. */
  boolean hasFinalRead() {
    return !toRead.isEmpty();
  }

  /** Names the nodes that the next final read must read. */
  void toRead(List<String> nodes) {
    toRead = List.copyOf(nodes);
  }

  /**
   * Takes the result of a final read in place of that of an earlier one; null where it broke off.
   */
  void finalReadEnded(@Nullable ReadResult finalRead) {
    inconclusive.removeIf(reason -> reason.kind() == INCOMPLETE_READ);
    readToEnd = finalRead != null && !finalRead.nodes().isEmpty();
    if (finalRead == null) {
      return;
    }
    Set<String> silent = new LinkedHashSet<>(toRead);
    finalRead.nodes().forEach(node -> silent.remove(node.node()));
    if (!silent.isEmpty()) {
      readToEnd = false;
      addInconclusive(
          INCOMPLETE_READ, "The final read skipped %s.".formatted(String.join(", ", silent)));
    }
    for (NodeRead node : finalRead.nodes()) {
      switch (node.outcome()) {
        case COMPLETE -> {}
        case UNRECOVERED -> {
          String message =
              "%s does not serve every queue to its end: %s".formatted(node.node(), node.reason());
          if (downFor != null) {
            readToEnd = false;
            addInconclusive(INCOMPLETE_READ, message);
          } else {
            unrecovered.add(node.node());
            recoveryReasons.add(message);
          }
        }
        case ABORTED -> {
          readToEnd = false;
          addInconclusive(
              INCOMPLETE_READ,
              "The final read of %s did not reach the end: %s"
                  .formatted(node.node(), node.reason()));
        }
      }
    }
  }

  List<FaultRecord> faults() {
    return nemesis == null
        ? List.of()
        : nemesis.records().stream().limit(faultsOfThisCluster).toList();
  }

  /** Records missing messages that were found in a node's files. */
  void found(String key, String node, Set<String> values) {
    if (journal != null) {
      journal.found(key, node, values);
    }
  }

  /** Returns the history of what is known by now. */
  HistoryFile history(long startMillis) {
    List<Operation> events = journal == null ? List.of() : journal.operations();
    return new HistoryFile(
        clients, events, Phases.of(faults(), endNanos), loadEndNanos, startMillis, host -> host);
  }

  /** Returns what is known beside the history, once the nodes have ended. */
  RunEvidence evidence() {
    if (!readToEnd && inconclusive.stream().noneMatch(reason -> reason.kind() == INCOMPLETE_READ)) {
      addInconclusive(INCOMPLETE_READ, "The queues were not read to their end.");
    }
    return new RunEvidence(
        faults(),
        new RunEvidence.Nodes(
            unrecovered(), List.copyOf(recoveryReasons), List.of(), traces, lastLogs),
        acknowledged,
        proofs,
        inconclusive,
        notes,
        rounds,
        queues);
  }
}
