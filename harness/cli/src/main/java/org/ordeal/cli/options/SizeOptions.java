package org.ordeal.cli.options;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how many nodes a cluster has. */
public final class SizeOptions {

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Brokers in each group. Default: what the topology needs (dledger 3, single 1).")
  public @Nullable Integer nodes;

  @Option(
      names = "--groups",
      paramLabel = "N",
      defaultValue = "1",
      description = "Broker groups. Default: ${DEFAULT-VALUE}.")
  public int groups;

  @Option(
      names = "--nameservers",
      paramLabel = "N",
      defaultValue = "3",
      description = "NameServers. Default: ${DEFAULT-VALUE}.")
  public int nameServers;

  @Option(
      names = "--proxies",
      paramLabel = "N",
      description = "Apache's proxies in front of the brokers, for gRPC clients. Default: none.")
  public int proxies;
}
