package org.ordeal.cli.live;

import java.util.Map;
import org.ordeal.cli.console.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code ordeal cluster}. */
@Command(
    name = "cluster",
    description = {
      "Starts a cluster for manual tests, with a live page in the browser, and breaks it.",
      "Every fault is a command: 'ordeal cluster kill leader'."
    },
    subcommands = {
      ClusterUpCommand.class,
      ClusterStatusCommand.class,
      ClusterDownCommand.class,
      ClusterKeepCommand.class
    },
    footer = {
      "  ordeal cluster up --topology dledger",
      "  ordeal cluster send 1000",
      "  ordeal cluster power-loss all",
      "  ordeal cluster heal",
      "  ordeal cluster read"
    })
public final class ClusterCommand extends Subcommand {

  /** Names the configuration of the log of Apache's client: a file, or a resource. */
  public static final String CLIENT_LOG = "rmq.logback.configurationFile";

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(),
        "A subcommand is missing: up, status, down, send, read, heal, or the name of a fault.");
  }

  @Command(
      name = "send",
      description = "Sends messages to a cluster, each once, and counts the acknowledged ones.",
      footer = "  ordeal cluster send 1000")
  int send(
      @Parameters(
              paramLabel = "N",
              arity = "0..1",
              defaultValue = "1000",
              description = "Number of messages. Default: ${DEFAULT-VALUE}.")
          int count,
      @Mixin ClusterDirectory place)
      throws InterruptedException {
    return place.call(spec, "send", Map.of("count", count));
  }

  @Command(
      name = "read",
      description =
          "Reads back all messages that 'ordeal cluster send' and the steady traffic have sent, and says"
              + " which acknowledged ones are lost.",
      footer = "  ordeal cluster read")
  int read(@Mixin ClusterDirectory place) throws InterruptedException {
    return place.call(spec, "read", Map.of());
  }

  @Command(
      name = "heal",
      description = "Heals every fault of a cluster and waits until its nodes are back.",
      footer = "  ordeal cluster heal")
  int heal(@Mixin ClusterDirectory place) throws InterruptedException {
    return place.call(spec, "heal", Map.of());
  }
}
