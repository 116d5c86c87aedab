package org.ordeal.cli.options;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.ordeal.runner.plan.RunPlan;
import picocli.CommandLine.Option;

/** The options that one run and a matrix of runs share: load, runtime and time to recover. */
public final class TrialOptions {

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Operations a second, all clients together. Default: the workload's own, at most "
              + RunPlan.MODEST_RATE
              + ".")
  public @Nullable Integer rate;

  @Option(
      names = "--full-load",
      description =
          "Without --rate: measure in a warm-up what the cluster carries, and send half of that."
              + " Finds races that a modest load misses.")
  public boolean fullLoad;

  @Option(
      names = "--warm-up",
      paramLabel = "DURATION",
      description =
          "Measure speed: use normal JVM flags and light clients, and wait at most so long for a"
              + " steady state, such as 5m.")
  public @Nullable Duration warmUp;

  @Option(
      names = "--runtime",
      paramLabel = "RUNTIME",
      description = "See 'ordeal help runtimes'. Default: ${DEFAULT-VALUE}.")
  public String runtime = "process";

  @Option(
      names = "--recovery",
      paramLabel = "DURATION",
      defaultValue = "60s",
      description =
          "Time that the cluster may take to recover after all faults are healed. Default:"
              + " ${DEFAULT-VALUE}; 150s with a program.")
  public Duration recovery;
}
