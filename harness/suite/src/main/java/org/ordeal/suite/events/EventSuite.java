package org.ordeal.suite.events;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.availability.ClientImpact;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.RunCost;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.Job;
import org.ordeal.suite.JobOutcome;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.events.EventResult.EventStatus;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.ProgramResult.MessageFlow;

/**
 * Puts a configuration through events, as the rounds of a series. After an event that leaves the
 * cluster damaged, a new cluster takes the rest. For one thread.
 */
public record EventSuite(Testbed testbed, Invocation invocation) {

  /** The result of each event that Ctrl-C has kept from running. */
  static final String INTERRUPTED = "The test was interrupted.";

  /**
   * The results of one configuration.
   *
   * @param events one for each event that was asked for
   * @param runs the whole runs, of which the events are rounds
   * @param cost as {@link TestEvent#SPEED} measured it; null without that run
   * @param program the effect of each event on the user's program, in order; empty without one
   */
  public record SuiteResult(
      List<EventResult> events,
      @JsonIgnore List<SummaryRun> runs,
      @Nullable RunCost cost,
      Map<TestEvent, ProgramResult> program) {

    /** Returns the tables of acknowledgements, for the JSON. */
    @JsonProperty
    public List<String> table() {
      return runs.stream()
          .flatMap(run -> run.results().acknowledgements().lines().stream())
          .toList();
    }

    /** Returns each flow of the program with its lines for each event, and then its mistakes. */
    List<String> programLines() {
      Map<String, List<String>> flows = new TreeMap<>();
      Set<String> notes = new LinkedHashSet<>();
      for (var round : program.entrySet()) {
        String event = round.getKey().title();
        for (MessageFlow flow : round.getValue().flows()) {
          flows
              .computeIfAbsent(flow.title(), title -> new ArrayList<>(List.of(title)))
              .add("  %-22s %s".formatted(event, String.join("; ", flow.lines())));
        }
        round.getValue().notes().forEach(note -> notes.add("%s (%s)".formatted(note, event)));
      }
      return Stream.concat(flows.values().stream().flatMap(List::stream), notes.stream()).toList();
    }

    public SuiteResult {
      events = List.copyOf(events);
    }

    /** Returns the results for brokers whose stores go with their containers; ours stay. */
    public SuiteResult withoutVolumes() {
      String why =
          "your stores are on no persistent volume, so new containers begin with empty disks";
      Set<TestEvent> rollouts = Set.of(TestEvent.RESTART, TestEvent.CHANGE);
      return new SuiteResult(
          events.stream()
              .map(
                  one ->
                      rollouts.contains(one.event()) && one.outcome().verdict == Verdict.PASS
                          ? EventResult.open(one.event(), EventStatus.UNPROVEN, why, "")
                          : one)
              .toList(),
          runs,
          cost,
          program);
    }

    /** Returns the worst verdict; an event that was not tried or proved nothing is no pass. */
    public Verdict verdict() {
      return events.stream()
          .map(one -> one.outcome().verdict)
          .reduce(Verdict::and)
          .orElse(Verdict.UNKNOWN);
    }
  }

  /**
   * Runs the events. Ctrl-C ends it early, with the results so far.
   *
   * @param cluster a run without faults
   * @throws EnvironmentException where the first cluster cannot be started
   */
  public SuiteResult run(RunSpec cluster, Collection<TestEvent> events) {
    Map<TestEvent, EventResult> results = new TreeMap<>();
    List<RunOutcome> runs = new ArrayList<>();
    List<RunCost> costs = new ArrayList<>();
    Set<RunOutcome> all = new LinkedHashSet<>();
    Map<TestEvent, ProgramResult> program = new TreeMap<>();
    Map<Path, History> histories = new HashMap<>();
    List<Job<EventResult>> jobs = new ArrayList<>();
    for (TestEvent event : new TreeSet<>(events)) {
      try {
        RunPlan plan = event.plan(cluster);
        jobs.add(
            Job.ofRun(
                event.title(),
                plan.request(),
                invocation,
                outcome -> {
                  all.add(outcome.run());
                  // A cluster that has acknowledged nothing ends the test, whatever it was for.
                  if (event.equals(TestEvent.ACKS)
                      && outcome.results().messages().acknowledged() > 0) {
                    outcome.results().acknowledgements().lines().forEach(testbed::log);
                  } else if (event.equals(TestEvent.SPEED)) {
                    costs.add(RunCost.of(outcome.run().directory(), outcome.results()));
                  } else {
                    runs.add(outcome.run());
                    ProgramResult.in(outcome.results()).ifPresent(seen -> program.put(event, seen));
                  }
                  return results.computeIfAbsent(
                      event, _ -> result(event, plan, outcome, program.get(event), histories));
                }));
      } catch (ImpossibleException | EnvironmentException cannot) {
        results.put(
            event,
            EventResult.open(
                event, EventStatus.NOT_TRIED, String.valueOf(cannot.getMessage()), ""));
      }
    }
    String ended = "The cluster did not get as far as its first event.";
    try {
      new Campaign<EventResult>(testbed)
          .sharingClusters(jobs.size(), (_, next) -> !erasesAll(next))
          .run(
              _ ->
                  runs.isEmpty() || mayFollow(runs.getLast(), program.values()) ? jobs : List.of());
      ended =
          program.values().stream().anyMatch(ProgramResult::lasts)
              ? "The program cannot be tested further; see below."
              : ended;
      testbed.stopIfAsked();
    } catch (InterruptedException asked) {
      ended = INTERRUPTED;
    } catch (EnvironmentException cannot) {
      if (all.isEmpty()) {
        throw cannot;
      }
      ended = String.valueOf(cannot.getMessage());
    }
    for (TestEvent event : events) {
      results.putIfAbsent(event, EventResult.open(event, EventStatus.NOT_TRIED, ended, ""));
    }
    return new SuiteResult(
        List.copyOf(results.values()),
        all.stream().map(run -> summarized(cluster.cluster(), run)).toList(),
        costs.isEmpty() ? null : costs.getFirst(),
        program);
  }

  /** The loss of a group's only disk would erase the messages that a consumer has missed before. */
  private static boolean erasesAll(RunPlan plan) {
    return plan.spec().nodes() == 1
        && plan.schedule().faults().stream().anyMatch(one -> one.traits().has(Trait.LOSES_DISK));
  }

  /** Prints the result at once, since the next cluster takes minutes. */
  private EventResult result(
      TestEvent event,
      RunPlan plan,
      JobOutcome outcome,
      @Nullable ProgramResult program,
      Map<Path, History> histories) {
    EventResult result =
        EventResult.of(
            event,
            outcome.results(),
            plan.guarantee().keeps(),
            plan.canFailOver(),
            report(outcome.run().directory()));
    List<FaultRecord> own = outcome.results().faults();
    if (!event.equals(TestEvent.ACKS)
        && result.outcome().verdict != Verdict.UNKNOWN
        && !own.isEmpty()) {
      List<FaultRecord> all = outcome.run().results().faults();
      long until =
          all.stream()
              .mapToLong(FaultRecord::startNanos)
              .filter(next -> next > own.getLast().startNanos())
              .reduce(Long.MAX_VALUE, Math::min);
      History history =
          histories.computeIfAbsent(outcome.run().directory().history(), EventSuite::read);
      long from = own.getFirst().startNanos();

      result = result.seenBy(ClientImpact.of(history, from, until));
    }
    ClusterSpeed speed =
        event.equals(TestEvent.SPEED) ? ClusterSpeed.of(outcome.run().directory()) : null;
    if (speed != null) {
      result = result.with(speed);
    }
    result = result.despite(event.risks(plan)).named(plan.request().cluster().names());
    result = program == null ? result : result.with(program);
    testbed.log("%s: %s: %s".formatted(result.outcome().row.word, event.title(), result.text()));
    return result;
  }

  private static History read(Path file) {
    try {
      return History.of(HistorySource.of(file));
    } catch (IOException unreadable) {
      throw new EnvironmentException("%s cannot be read: %s.".formatted(file, unreadable));
    }
  }

  /** Runs the events with a fix; a cluster that cannot start does not void the earlier results. */
  public static SuiteResult orNotTried(SuiteResult before, Supplier<SuiteResult> after) {
    try {
      return after.get();
    } catch (ImpossibleException | EnvironmentException cannot) {
      String why = String.valueOf(cannot.getMessage());
      return new SuiteResult(
          before.events.stream()
              .map(one -> EventResult.open(one.event(), EventStatus.NOT_TRIED, why, ""))
              .toList(),
          List.of(),
          null,
          Map.of());
    }
  }

  private String report(RunDirectory run) {
    return Files.exists(run.report())
        ? invocation.store().toAbsolutePath().normalize().relativize(run.report()).toString()
        : "";
  }

  /**
   * Returns whether a new cluster can get further than a run did. It cures no mistake of a program.
   */
  private boolean mayFollow(RunOutcome last, Collection<ProgramResult> program) {
    boolean lasts = program.stream().map(ProgramResult::lasts).reduce(false, (_, later) -> later);
    return testbed.roundsBegun(last) > 0 && !(lasts && last.results().unrecovered().isEmpty());
  }

  private static SummaryRun summarized(Servers cluster, RunOutcome run) {
    return new SummaryRun(
        run.directory().path(),
        cluster.topology().label(),
        cluster.flush().property(),
        cluster.runtime(),
        run.results());
  }
}
