package org.ordeal.cli.live;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.history.FaultTarget;
import org.ordeal.runner.plan.FaultCatalogue;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordeal cluster FAULT}: one command for every fault that there is. */
@Command
public final class ClusterFaultCommand extends Subcommand {

  @Parameters(
      paramLabel = "WORD",
      arity = "0..*",
      description = "A target or names of nodes, and settings such as latency_ms=500.")
  private List<String> words = new ArrayList<>();

  @Mixin private ClusterDirectory place;

  /** Adds a command for every fault of the class path. */
  public static void addAll(CommandLine cluster) {
    for (Fault fault : FaultCatalogue.ofClassPath().faults()) {
      CommandLine command = new CommandLine(new ClusterFaultCommand());
      List<String> description = new ArrayList<>();
      description.add(
          Character.toUpperCase(fault.description().charAt(0))
              + fault.description().substring(1)
              + ".");
      description.add(
          "Targets: "
              + String.join(", ", fault.targets().stream().map(FaultTarget::toString).toList()));
      for (Attribute setting : fault.attributes()) {
        description.add(
            "Setting %s: %s. Default: %s."
                .formatted(setting.name(), setting.description(), setting.defaultValue()));
      }
      command
          .getCommandSpec()
          .usageMessage()
          .description(
              description.stream().map(line -> line.replace("%", "%%")).toArray(String[]::new))
          .footer("  ordeal cluster %s %s".formatted(fault.name(), fault.targets().getFirst()));
      cluster.addSubcommand(fault.name(), command);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    return place.call(spec, "inject", Map.of("fault", spec.name(), "words", words));
  }
}
