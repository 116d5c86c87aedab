package org.ordeal.cli.options;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.run.RunSpec.Servers;
import picocli.CommandLine.Option;

/** The options that say how many nodes a cluster has. */
public final class SizeOptions {

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Brokers in each group. Default: what the topology needs (dledger 3, single 1).")
  public @Nullable Integer nodes;

  @Option(names = "--groups", paramLabel = "N", description = "Broker groups. Default: 1.")
  public int groups = 1;

  @Option(names = "--nameservers", paramLabel = "N", description = "NameServers. Default: 3.")
  public int nameServers = 3;

  @Option(
      names = "--proxies",
      paramLabel = "N",
      description = "Apache's proxies in front of the brokers, for gRPC clients. Default: none.")
  public int proxies;

  /** Returns a cluster of this size, as processes. */
  public Servers cluster(SystemOptions tested, Map<String, String> properties) {
    return new Servers(
        tested.topology,
        tested.flush,
        nodes,
        groups,
        nameServers,
        proxies,
        "process",
        properties,
        Map.of(),
        tested.defaults,
        0);
  }
}
