package org.ordeal.cli.live;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ordeal cluster}. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    description = {
      "Starts a cluster for manual tests, with a live page in the browser, and breaks it.",
      "Every fault is a command: 'ordeal cluster kill leader'."
    },
    subcommands = {
      ClusterUpCommand.class,
      ClusterStatusCommand.class,
      ClusterDownCommand.class,
      ClusterSendCommand.class,
      ClusterReadCommand.class,
      ClusterHealCommand.class,
      ClusterKeepCommand.class
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  ordeal cluster up --topology dledger",
      "  ordeal cluster send 1000",
      "  ordeal cluster power-loss all",
      "  ordeal cluster heal",
      "  ordeal cluster read"
    })
public final class ClusterCommand implements Callable<Integer> {

  /** Names the configuration of the log of Apache's client: a file, or a resource. */
  public static final String CLIENT_LOG = "rmq.logback.configurationFile";

  @Spec CommandSpec spec;

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(),
        "A subcommand is missing: up, status, down, send, read, heal, or the name of a fault.");
  }
}
