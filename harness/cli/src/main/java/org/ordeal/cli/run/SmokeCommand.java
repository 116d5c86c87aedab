package org.ordeal.cli.run;

import java.nio.file.Path;
import java.util.List;
import org.ordeal.campaigns.Trials;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.SmokeSchedule;
import org.ordeal.runner.run.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal smoke}: one fault of each kind on one cluster, for a first verdict. */
@Command(
    name = "smoke",
    description = {
      "Tests a cluster in a few minutes: one fault of each kind, one after the other.",
      "Cuts the power of all brokers, kills the leader, cuts the leader off and stalls the leader's"
          + " disk. Each fault waits until the cluster has recovered from the one before."
    },
    footer = "  ordeal smoke --system rocketmq:5.5.0 --topology controller")
public final class SmokeCommand extends Subcommand {

  @Mixin private SystemOptions tested;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Seed of the messages. Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Where run directories go. Default: ${DEFAULT-VALUE}.")
  private Path store;

  @Option(
      names = "--no-disk-faults",
      description =
          "Leave out the power loss and the stalled disk, which need FUSE. A pass then says nothing about the flush mode.")
  private boolean withoutDisks;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Override
  public Integer call() {
    Systems.check(tested.system);
    Console console = Console.of(spec, json);
    FuseSupport disks = FuseSupport.probe();
    if (!withoutDisks && !disks.available()) {
      throw new EnvironmentException(
          "A power loss and a stalled disk cannot be injected here; --no-disk-faults tests without them. "
              + disks.reason());
    }
    Schedule schedule = SmokeSchedule.of(seed, tested.topology != Topology.SINGLE, !withoutDisks);
    Invocation invocation = new Invocation(commandLine(), store);
    return new SingleRun(console, Trials.plan(request(schedule)), invocation, _ -> List.of())
        .run(console.progress());
  }

  private RunSpec request(Schedule schedule) {
    return RunSpec.of("durability")
        .withSystem(tested.system)
        .withCluster(
            RunSpec.Cluster.of(tested.topology, tested.flush)
                .withNameServers(1)
                .withProperties(tested.properties()))
        .withClients(1)
        .withSchedule(schedule)
        .withSeed(seed);
  }
}
