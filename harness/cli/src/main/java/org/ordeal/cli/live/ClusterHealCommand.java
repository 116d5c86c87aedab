package org.ordeal.cli.live;

import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ordeal cluster heal}. */
@Command(
    name = "heal",
    mixinStandardHelpOptions = true,
    description = "Heals every fault of a cluster and waits until its nodes are back.",
    footerHeading = "%nExample:%n",
    footer = {"  ordeal cluster heal"})
final class ClusterHealCommand implements Callable<Integer> {

  @Mixin private ClusterDirectory place;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    return ClusterCalls.call(place, spec, "heal", Map.of());
  }
}
