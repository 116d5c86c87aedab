package org.ordeal.cli.live;

import java.time.Duration;
import java.util.Map;
import org.ordeal.cli.options.LikeOption;
import org.ordeal.cli.options.SizeOptions;
import org.ordeal.cli.options.SystemOptions;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.MountTrial;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.NodeSettings;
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
    return !plain && MountTrial.fuse().available();
  }

  /** Returns the cluster that these options describe. */
  ClusterSpec spec() {
    Servers servers = like.adopt(tested, size, "");
    GivenProperties.check(
        servers.properties(), tested.topology, tested.flush, Map.of(), Duration.ZERO);
    ClusterSpec cluster =
        new NodeSettings(servers, Systems.traits(tested.system), Map.of())
            .cluster(1, JvmProfile.HEAVY_LOAD);
    if (new ClusterSecurity(cluster).tls().containsValue("enforcing")) {
      throw new ImpossibleException(
          "A cluster for your own clients cannot enforce TLS, since Ordeal rewrites their routes: add --property tls.server.mode=permissive.");
    }
    return cluster;
  }
}
