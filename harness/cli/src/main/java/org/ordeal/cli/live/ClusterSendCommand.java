package org.ordeal.cli.live;

import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ordeal cluster send}. */
@Command(
    name = "send",
    mixinStandardHelpOptions = true,
    description = "Sends messages to a cluster, each once, and counts the acknowledged ones.",
    footerHeading = "%nExample:%n",
    footer = {"  ordeal cluster send 1000"})
final class ClusterSendCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "N",
      arity = "0..1",
      defaultValue = "1000",
      description = "Number of messages. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Mixin private ClusterDirectory place;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    return ClusterCalls.call(place, spec, "send", Map.of("count", count));
  }
}
