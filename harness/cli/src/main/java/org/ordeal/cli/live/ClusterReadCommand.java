package org.ordeal.cli.live;

import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ordeal cluster read}. */
@Command(
    name = "read",
    mixinStandardHelpOptions = true,
    description = {
      "Reads back all messages that 'ordeal cluster send' and the steady traffic have sent, and says"
          + " which acknowledged ones are lost."
    },
    footerHeading = "%nExample:%n",
    footer = {"  ordeal cluster read"})
final class ClusterReadCommand implements Callable<Integer> {

  @Mixin private ClusterDirectory place;
  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    return ClusterCalls.call(place, spec, "read", Map.of());
  }
}
