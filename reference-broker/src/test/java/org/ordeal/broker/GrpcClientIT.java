package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.subscription.CustomizedRetryPolicy;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.ordeal.replication.FreePorts;

/** Apache's gRPC client, through Apache's own proxy. */
@ResourceLock(Peers.PROCESSORS)
class GrpcClientIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Test
  void shouldSendAndReceive(@TempDir Path directory) throws Exception {
    var proxyJars = Peers.classPath("proxy-5.5.0");
    try (var cluster =
        TestCluster.start(
            directory, 1, 1, "transactionTimeOut=500\ntransactionCheckInterval=1000\n")) {
      createTopics(cluster);
      var ports = FreePorts.take(2);
      var proxy = startProxy(directory.resolve("proxy"), proxyJars, cluster, ports);
      try {
        await("the proxy; it said " + directory.resolve("proxy/output"))
            .atMost(TIMEOUT)
            .until(() -> accepts(ports.getFirst()));
        Peers.run(
            Files.createDirectories(directory.resolve("driver")),
            Path.of("target", "test-classes") + File.pathSeparator + clientJar(),
            GrpcDriver.class.getName(),
            "127.0.0.1:" + ports.getFirst());
        var replica = cluster.broker(0).node().replica();
        assertThat(replica.maxOffset("%DLQ%" + GrpcDriver.FIFO_GROUP, 0)).isEqualTo(1);
      } catch (Throwable failed) {
        failed.addSuppressed(
            new AssertionError(Files.readString(directory.resolve("proxy/output"))));
        throw failed;
      } finally {
        proxy.destroyForcibly().waitFor();
      }
    }
  }

  /** The client's own jar alone: RocketMQ's others have other versions of some of its classes. */
  private static String clientJar() throws URISyntaxException {
    return Path.of(
            ClientServiceProvider.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
  }

  private static void createTopics(TestCluster cluster) throws Exception {
    var admin = new DefaultMQAdminExt();
    admin.setNamesrvAddr(cluster.nameServerAddresses());
    admin.start();
    try {
      var address = "127.0.0.1:" + cluster.broker(0).address().getPort();
      var group = new SubscriptionGroupConfig();
      group.setGroupName(GrpcDriver.FIFO_GROUP);
      group.setConsumeMessageOrderly(true);
      group.setRetryMaxTimes(1);
      group
          .getGroupRetryPolicy()
          .setCustomizedRetryPolicy(new CustomizedRetryPolicy(new long[] {100, 100, 100}));
      admin.createAndUpdateSubscriptionGroupConfig(address, group);
      for (var topic : GrpcDriver.TOPICS.entrySet()) {
        var config = new TopicConfig(topic.getKey(), 2, 2);
        config.setAttributes(Map.of("+message.type", topic.getValue()));
        admin.createAndUpdateTopicConfig(address, config);
      }
    } finally {
      admin.shutdown();
    }
  }

  private static Process startProxy(
      Path directory, String jars, TestCluster cluster, List<Integer> ports) throws Exception {
    Files.createDirectories(directory);
    var file =
        Files.writeString(
            directory.resolve("proxy.json"),
            """
            {"rocketMQClusterName": "%s", "namesrvAddr": "%s",
             "grpcServerPort": %d, "remotingListenPort": %d}
            """
                .formatted(
                    TestCluster.CLUSTER,
                    cluster.nameServerAddresses(),
                    ports.getFirst(),
                    ports.getLast()));
    return Peers.start(
        directory,
        jars,
        "org.apache.rocketmq.proxy.ProxyStartup",
        "-pm",
        "cluster",
        "-pc",
        file.toString());
  }

  private static boolean accepts(int port) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
      return true;
    } catch (java.io.IOException refused) {
      return false;
    }
  }
}
