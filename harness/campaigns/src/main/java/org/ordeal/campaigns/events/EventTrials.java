package org.ordeal.campaigns.events;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.events.EventResult.Outcome;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;

/**
 * Puts a configuration through events, as the rounds of a series. After an event that leaves the
 * cluster damaged, a new cluster takes the rest. For one thread.
 *
 * @param notes for the results of a run
 */
public record EventTrials(
    Trials trials, Progress progress, Invocation invocation, Function<RunPlan, List<Note>> notes) {

  /**
   * The results of one configuration.
   *
   * @param events one for each event that was asked for
   * @param cost as the first cluster measured it; null where none ran
   */
  public record Tested(List<EventResult> events, @Nullable RunCost cost) {
    public Tested {
      events = List.copyOf(events);
    }

    /** Returns the results for brokers whose stores go with their containers; ours stay. */
    public Tested withoutVolumes() {
      EventResult rollout =
          EventResult.open(
              Event.RESTART,
              Outcome.UNPROVEN,
              "your stores are on no persistent volume, so new containers begin with empty disks",
              "");
      return new Tested(
          events.stream()
              .map(
                  one ->
                      one.event() == Event.RESTART && one.outcome().verdict == Verdict.PASS
                          ? rollout
                          : one)
              .toList(),
          cost);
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
  public Tested run(RunSpec cluster, Collection<Event> events) {
    Map<Event, EventResult> results = new EnumMap<>(Event.class);
    Map<Event, RunPlan> waiting = new EnumMap<>(Event.class);
    for (Event event : events) {
      try {
        waiting.put(event, event.plan(cluster));
      } catch (ImpossibleException | EnvironmentException cannot) {
        String why = String.valueOf(cannot.getMessage());
        results.put(event, EventResult.open(event, Outcome.NOT_TRIED, why, ""));
      }
    }
    RunCost cost = null;
    String ended = "The test was interrupted.";
    while (!waiting.isEmpty() && !trials.interrupted()) {
      List<Event> order = List.copyOf(waiting.keySet());
      progress.say(
          "A new cluster takes: " + String.join(", ", order.stream().map(Event::title).toList()));
      RunPlan series =
          Trials.plan(
              Timetable.join(waiting.values().stream().map(RunPlan::schedule).toList())
                  .in(cluster));
      RunOutcome run;
      try {
        run = trials.prepare(series, progress).noting(notes.apply(series)).execute(invocation);
      } catch (EnvironmentException cannot) {
        if (cost == null) {
          throw cannot;
        }
        ended = String.valueOf(cannot.getMessage());
        break;
      }
      boolean begun = run.directory().evidence().filter(e -> !e.rounds().isEmpty()).isPresent();
      cost = cost == null ? RunCost.of(run.directory(), run.results()) : cost;
      List<Results> rounds = withFailureOf(run.results(), Trials.rounds(run));
      for (int i = 0; i < rounds.size(); i++) {
        Event event = order.get(i);
        RunPlan plan = Objects.requireNonNull(waiting.remove(event));
        String report = report(run.directory());
        results.put(
            event,
            EventResult.of(event, rounds.get(i), plan.promise().keeps(), plan.canFailOver(), report)
                .despite(event.risks(plan)));
      }
      if (!waiting.isEmpty()) { // The next cluster takes minutes.
        order.subList(0, rounds.size()).stream()
            .flatMap(
                event -> Objects.requireNonNull(results.get(event)).lines(event.title()).stream())
            .forEach(progress::say);
      }
      if (!begun && !trials.interrupted()) {
        ended = "The cluster did not get as far as its first event.";
        break;
      }
    }
    for (Event event : waiting.keySet()) {
      results.put(event, EventResult.open(event, Outcome.NOT_TRIED, ended, ""));
    }
    return new Tested(List.copyOf(results.values()), cost);
  }

  /** Runs the events with a fix; a cluster that cannot start does not void the earlier results. */
  public static Tested orNotTried(Tested before, Supplier<Tested> after) {
    try {
      return after.get();
    } catch (ImpossibleException | EnvironmentException cannot) {
      String why = String.valueOf(cannot.getMessage());
      return new Tested(
          before.events.stream()
              .map(one -> EventResult.open(one.event(), Outcome.NOT_TRIED, why, ""))
              .toList(),
          null);
    }
  }

  /** Gives a failure that no round owns to the last round, so that it cannot get lost. */
  static List<Results> withFailureOf(Results run, List<Results> rounds) {
    List<Results> all = new ArrayList<>(rounds);
    if (run.verdict() == Verdict.FAIL && all.stream().noneMatch(r -> r.verdict() == Verdict.FAIL)) {
      all.set(all.size() - 1, run);
    }
    return all;
  }

  private String report(RunDirectory run) {
    return Files.exists(run.report())
        ? invocation.store().toAbsolutePath().normalize().relativize(run.report()).toString()
        : "";
  }
}
