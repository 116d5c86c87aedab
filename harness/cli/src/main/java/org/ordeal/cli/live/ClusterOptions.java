package org.ordeal.cli.live;

import java.time.Duration;
import java.util.Map;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.SizeOptions;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.model.failure.UsageException;
import org.ordeal.runner.plan.GivenProperties;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that describe a cluster for manual tests. */
final class ClusterOptions {

  @Mixin SystemOptions tested;

  @Mixin private SizeOptions size;

  @Mixin LikeOption like;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "Steady traffic to the topic ordeal-live, in messages a second; 0 for none. Default:"
              + " ${DEFAULT-VALUE}.")
  int rate;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "0",
      description = "Port of the live page on loopback. Default: any that is free.")
  int port;

  @Option(
      names = "--no-disks",
      description = "Store on the machine's disk: faster, and without faults of disks.")
  boolean plain;

  /** Returns whether the brokers get fault disks. */
  boolean faultDisks() {
    return !plain && FuseSupport.probe().available();
  }

  /** Returns the cluster that these options describe. */
  ClusterSpec spec() {
    Map<String, String> properties = like.adopt(tested, size, "", Duration.ZERO);
    GivenProperties.check(properties, tested.topology, tested.flush, Map.of(), Duration.ZERO);
    Integer each = size.nodes;
    try {
      return new ClusterSpec(
          tested.topology,
          tested.flush,
          size.groups,
          each == null ? tested.topology.defaultNodes() : each,
          size.nameServers,
          size.proxies,
          1,
          GivenProperties.ofBrokers(properties),
          GivenProperties.ofNameServers(properties),
          false);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }
}
