package org.ordeal.suite.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Job;
import org.ordeal.suite.JobOutcome;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.events.EventResult.EventStatus;

/**
 * Puts variants of one cluster through the same events, and measures their speed. Each event gets
 * one real trial and many simulated ones. Speed comes from a real run without faults, fault disks
 * and proxies. For one use.
 */
public final class VariantComparison {
  /** The workload of all its runs. */
  public static final String WORKLOAD = "durability";

  /** Time for the simulated trials, unless the user gives their number. */
  public static final Duration SIMULATION_TIME = Duration.ofSeconds(90);

  /** Simulated trials of each event and variant within that time, at most. */
  private static final int MAX_SEEDS = 20;

  private final Testbed testbed;
  private final Invocation invocation;
  private final List<ClusterVariant> variants;
  private final List<TestEvent> events;
  private final @Nullable Integer seeds;

  // Guarded by this.
  private final List<EventTrial> trials = new ArrayList<>();
  private final Map<Path, SummaryRun> runs = new LinkedHashMap<>();
  private final Map<String, RunOutcome> speeds = new HashMap<>();
  private final List<String> gaps = new ArrayList<>();

  /**
   * Plans nothing yet.
   *
   * @param variants two or more
   * @param seeds simulated trials of each event and variant; null for as many as fit in the time
   */
  public VariantComparison(
      Testbed testbed,
      Invocation invocation,
      List<ClusterVariant> variants,
      List<TestEvent> events,
      @Nullable Integer seeds) {
    this.testbed = testbed;
    this.invocation = invocation;
    this.variants = List.copyOf(variants);
    this.events = List.copyOf(new TreeSet<>(events));
    this.seeds = seeds;
  }

  /** Returns whether there will be simulated trials. */
  public boolean simulates() {
    return !Objects.equals(seeds, 0)
        && variants.stream().allMatch(one -> Testbed.canSimulate(forEvents(one)));
  }

  /** Returns about how long it takes on two processors. */
  public Duration expectedTime() {
    Duration all = Duration.ZERO;
    for (ClusterVariant variant : variants) {
      long start = 50 + 8L * variant.cluster().cluster().brokers().size();
      all =
          all.plusSeconds(start + 30L * events.size()).plus(TestEvent.speedTime(variant.cluster()));
    }
    Duration simulation =
        seeds == null ? SIMULATION_TIME : Duration.ofSeconds(10L * seeds * variants.size());
    return simulates() ? all.plus(simulation) : all;
  }

  /** Returns the cluster of a variant with a fixed rate, so that all its runs are alike. */
  public static RunSpec forEvents(ClusterVariant variant) {
    RunSpec cluster = variant.cluster();
    return cluster
        .withWarmUp(null)
        .withRate(Objects.requireNonNullElse(cluster.load().rate(), RunPlan.MODEST_RATE));
  }

  /**
   * Makes all runs. Ctrl-C ends it early, with the results so far.
   *
   * @param soFar gets the results after each stage
   * @throws EnvironmentException where the first cluster cannot be started
   */
  public ComparisonResults run(Consumer<ComparisonResults> soFar) {
    try {
      List<Job<Object>> real = new ArrayList<>();
      variants.forEach(variant -> real.addAll(jobs(variant, forEvents(variant))));
      campaign().run(real);
      soFar.accept(results());
      campaign().run(variants.stream().map(this::speedJob).toList());
      soFar.accept(results());
      if (simulates()) {
        simulate();
      } else if (!Objects.equals(seeds, 0)) {
        gap("rare losses: this cluster cannot be simulated, so each event had one trial");
      }
      testbed.stopIfAsked();
    } catch (InterruptedException asked) {
      return results().unfinished("The comparison was interrupted.");
    } catch (EnvironmentException cannot) {
      if (results().runs().isEmpty()) {
        throw cannot;
      }
      return results().unfinished(String.valueOf(cannot.getMessage()));
    }
    return results();
  }

  /** The events of one variant and seed are the rounds of one cluster. */
  private Campaign<Object> campaign() {
    return new Campaign<Object>(testbed)
        .sharingClusters(
            events.size(), (one, next) -> one.request().seed() == next.request().seed());
  }

  /** Simulates one seed after the other, each on all variants, so that they have equal numbers. */
  private void simulate() throws InterruptedException {
    long end = System.nanoTime() + SIMULATION_TIME.toNanos();
    int wanted = Objects.requireNonNullElse(seeds, MAX_SEEDS);
    testbed.showing(_ -> {}); // The stages of runs that go side by side would interleave.
    int done = 0;
    long batchNanos = 0;
    while (done < wanted && (seeds != null || System.nanoTime() + batchNanos < end)) {
      long begun = System.nanoTime();
      List<Job<Object>> jobs = new ArrayList<>();
      int batch =
          Math.clamp(
              testbed.capacity().atOnce(Footprint.PROCESSOR) / variants.size(), 1, wanted - done);
      for (int seed = done; seed < done + batch; seed++) {
        for (ClusterVariant variant : variants) {
          RunSpec real = forEvents(variant);
          Servers servers = real.cluster().withRuntime(Servers.SIMULATION);
          jobs.addAll(jobs(variant, real.withCluster(servers).withSeed(real.seed() + seed)));
        }
      }
      campaign().run(jobs);
      done += batch;
      batchNanos = System.nanoTime() - begun;
      testbed.log("Simulated trials of each event and variant: %d".formatted(done));
    }
  }

  private List<Job<Object>> jobs(ClusterVariant variant, RunSpec cluster) {
    boolean simulated = cluster.cluster().simulated();
    List<Job<Object>> jobs = new ArrayList<>();
    for (TestEvent event : events) {
      try {
        RunPlan plan = event.plan(cluster);
        jobs.add(
            Job.ofRun(
                simulated ? "" : variant.name() + ", " + event.title(),
                plan.request(),
                invocation,
                outcome -> add(variant, event, plan, outcome)));
      } catch (ImpossibleException | EnvironmentException cannot) {
        String why = String.valueOf(cannot.getMessage());
        EventResult open = EventResult.open(event, EventStatus.NOT_TRIED, why, "");
        add(new EventTrial(variant.name(), simulated, open, null, null));
      }
    }
    return jobs;
  }

  private Job<Object> speedJob(ClusterVariant variant) {
    return Job.ofRun(
        variant.name() + ", speed",
        TestEvent.planSpeed(variant.cluster()).request(),
        invocation,
        outcome -> add(variant, outcome));
  }

  private synchronized RunOutcome add(ClusterVariant variant, JobOutcome speed) {
    count(variant, speed.run(), variant.cluster().cluster());
    speeds.put(variant.name(), speed.run());
    return speed.run();
  }

  private synchronized EventTrial add(
      ClusterVariant variant, TestEvent event, RunPlan plan, JobOutcome outcome) {
    Servers servers = plan.request().cluster();
    count(variant, outcome.run(), servers);
    EventResult result =
        EventResult.of(event, outcome.results(), plan.guarantee().keeps(), plan.canFailOver(), "")
            .despite(event.risks(plan))
            .named(servers.names());
    if (!servers.simulated()) {
      testbed.log(
          "%s: %s, %s: %s"
              .formatted(result.outcome().row.word, variant.name(), event.title(), result.text()));
    }
    Path directory = outcome.run().directory().path();
    return add(
        new EventTrial(variant.name(), servers.simulated(), result, outcome.results(), directory));
  }

  private synchronized EventTrial add(EventTrial trial) {
    trials.add(trial);
    return trial;
  }

  private synchronized void gap(String what) {
    gaps.add(what);
  }

  private void count(ClusterVariant variant, RunOutcome run, Servers servers) {
    Path directory = run.directory().path();
    runs.put(
        directory,
        new SummaryRun(
            directory,
            servers.topology().label(),
            variant.name(),
            servers.runtime(),
            run.results()));
  }

  private synchronized ComparisonResults results() {
    return new ComparisonResults(
        variants,
        events,
        List.copyOf(trials),
        Map.copyOf(speeds),
        List.copyOf(runs.values()),
        List.copyOf(gaps),
        "");
  }
}
