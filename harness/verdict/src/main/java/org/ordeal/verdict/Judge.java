package org.ordeal.verdict;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.Gap;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.log.RoundReadCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.CheckResult;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.RunFormat;
import org.ordeal.model.store.Seal;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.Waivers;
import org.ordeal.verdict.program.ProgramCheck;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireHistory;

/**
 * Reaches the verdict of a run or an audit from its directory alone: {@code run.json} has the
 * criteria, {@code history.jsonl}, {@code evidence.json}, {@code stores.json} and {@code durable/}
 * have what happened. So the verdict is the same when the run ends and whenever it is asked for
 * again. Writes nothing. Immutable.
 *
 * @param run has the durability logs and the files of a program; null for a history without a
 *     directory
 * @param integrity null where the caller vouches for the files
 */
public record Judge(
    RunInfo info,
    RunEvidence evidence,
    HistorySource source,
    WorkloadChecks checks,
    @Nullable RunDirectory run,
    @Nullable RunIntegrity integrity) {

  /**
   * The factor on the default time of a search in a simulated run, whose verdict no busy machine
   * may change.
   */
  private static final int PATIENCE = 20;

  /** Creates a judge that takes its inputs as they are. */
  public Judge(
      RunInfo info,
      RunEvidence evidence,
      HistorySource source,
      WorkloadChecks checks,
      @Nullable RunDirectory run) {
    this(info, evidence, source, checks, run, null);
  }

  /**
   * Returns the judge of a stored run, with the checks on the class path. Verifies the seal: a run
   * whose files were cut or changed does not pass, and has a reason {@code DAMAGED_EVIDENCE}.
   *
   * @throws UsageException where a document of the run is corrupt
   */
  public static Judge of(RunDirectory run) {
    return of(run, HistorySource.of(run.history()));
  }

  /** Returns the judge of a stored run whose history is not in its usual file. */
  public static Judge of(RunDirectory run, HistorySource history) {
    Judge plain = of(run, HistoryChecks.byName(), history);
    return new Judge(plain.info, plain.evidence, history, plain.checks, run, RunIntegrity.of(run));
  }

  /**
   * Returns the judge of a run that the caller has just written, and has yet to seal.
   *
   * @param known the checks, by name
   * @param history may be decoded already
   */
  public static Judge of(RunDirectory run, Map<String, HistoryCheck> known, HistorySource history) {
    RunInfo info = run.info();
    WorkloadChecks checks = new WorkloadChecks(info.criteria().checks(), known);
    return new Judge(info, run.evidence().orElseGet(Judge::unfinished), history, checks, run);
  }

  private static RunEvidence unfinished() {
    String why = "The run has no evidence.json: it ended before its queues were read.";
    return RunEvidence.of(List.of(), List.of(new InconclusiveReason(INCOMPLETE_READ, why)));
  }

  /**
   * Returns the results of the run. A history that cannot be read makes them unknown.
   *
   * @param budget of each check
   */
  public Results judge(CheckBudget budget) {
    return assess(budget, AssessedRun::whole);
  }

  /** The results of a run, and how far it came. */
  public record Judgement(Results results, List<Seal.PlannedStage> stages) {}

  /** Returns the results as {@link #judge} does, with the stages that a seal needs. */
  public Judgement judgeStages(CheckBudget budget) {
    return assess(budget, all -> new Judgement(all.whole(), all.stages()));
  }

  /** Returns the results of the run and then those of each round, from one pass. */
  public List<Results> wholeAndRounds(CheckBudget budget) {
    return assess(
        budget, all -> Stream.concat(Stream.of(all.whole()), all.rounds().stream()).toList());
  }

  /** Returns every anomaly of the run, waived or not; results store only the first of a kind. */
  public List<Anomaly> anomalies(CheckBudget budget) {
    return assess(budget, AssessedRun::anomalies);
  }

  /** Returns the results of each round of a series; none for another run. */
  public List<Results> rounds(CheckBudget budget) {
    return evidence.rounds().isEmpty() ? List.of() : assess(budget, AssessedRun::rounds);
  }

  /**
   * Returns the results as {@link #judge} does, but refuses a history that cannot be read.
   *
   * @throws HistoryFormatException or {@link IllegalArgumentException} if it is corrupt
   */
  public Results judgeOrRefuse(CheckBudget budget) throws IOException {
    return read(budget, true).whole();
  }

  /**
   * Returns what the read after the last round of a running series shows, as a line of progress
   * needs it; empty if the workload has no check of logs.
   */
  public static Optional<RuledCheck> lastRead(RunInfo info, RunEvidence evidence, History history) {
    RoundSpan last = RoundSpan.of(evidence).getLast();
    CheckResult all = RoundReadCheck.check(history.withoutHeld(), List.of());
    var own = all.found().stream().filter(one -> last.contains(one.shownNanos())).toList();
    Waivers waivers = new Waivers(info, evidence.faults(), FaultTimeline.of(history));
    return Optional.of(
            RuledCheck.of(
                all.withFound(own).with(Verdict.of(!own.isEmpty(), false), ""), waivers::rule))
        .filter(_ -> !Collections.disjoint(info.criteria().checks(), RunRulings.OF_LOGS));
  }

  private <T> T assess(CheckBudget budget, Function<AssessedRun, T> view) {
    try {
      // No local variable keeps the history while the heap is full.
      return view.apply(read(budget, false));
    } catch (IOException | HistoryFormatException | OutOfMemoryError unreadable) {
      String why =
          unreadable instanceof OutOfMemoryError ? History.TOO_LARGE : unreadable.getMessage();
      RunEvidence known =
          evidence.with(new InconclusiveReason(HARNESS, "The history cannot be read: " + why));
      History none = History.of(Collections.emptyIterator());
      return view.apply(
          new AssessedRun(
              ExposureCheck.of(info, known, none, null),
              none,
              List.of(),
              List.of(),
              found -> damage(found, none)));
    }
  }

  /** Reads the history once, and runs the checks that the run names or has files for. */
  private AssessedRun read(CheckBudget given, boolean refuses) throws IOException {
    CheckBudget budget =
        info.spec().cluster().simulated() && given.time().equals(CheckBudget.DEFAULT_TIME)
            ? new CheckBudget(given.time().multipliedBy(PATIENCE), given.bytes())
            : given;
    // A program's operations must not stand in for those that Ordeal's own load lacks.
    History own = History.of(source).only(op -> !WireHistory.has(op.invocation()));
    RunEvidence seen = info.audit() == null ? JournalFaults.restore(evidence, own) : evidence;
    ExposureCheck exposure = ExposureCheck.of(info, seen, own, run);
    History history = exposure.whole().with(exposure.copies());
    List<CheckResult> found = new ArrayList<>();
    for (String name : checks.names()) {
      found.add(
          refuses
              ? checks.judge(name, history, budget)
              : checks.judgeOrUnknown(name, history, budget));
    }
    exposure.result().ifPresent(found::add);
    Optional.ofNullable(run).flatMap(RunDirectory::readStores).ifPresent(found::add);
    List<RoundSpan> rounds = RoundSpan.of(seen);
    Path program = run == null ? Path.of("") : run.file(QueueReading.DIRECTORY);
    var ofProgram =
        IntStream.range(0, info.spec().load().program() == null ? 0 : rounds.size())
            .mapToObj(i -> ProgramCheck.of(program, i, history, rounds.get(i).faults()));
    return new AssessedRun(
        exposure, history, found, ofProgram.toList(), assessed -> damage(assessed, history));
  }

  /** Returns the gaps of the files, or else of a stage that a run which would pass has left out. */
  private List<Gap> damage(Assessment found, History history) {
    List<Gap> ofFiles = integrity == null ? List.of() : integrity.gaps(found, evidence, history);
    boolean hasAllStages = run != null && RunFormat.needsSeal(run.path());
    if (!ofFiles.isEmpty() || !hasAllStages || found.verdict() != Verdict.PASS) {
      return ofFiles;
    }
    return RunStage.planned(info, evidence.faults()).stream()
        .filter(stage -> !stage.isIn(history))
        .map(stage -> "The run did not complete its stage %s.".formatted(stage.label()))
        .map(why -> new Gap(INCOMPLETE_READ, why))
        .toList();
  }
}
