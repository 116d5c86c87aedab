package org.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.testcontainers.DockerClientFactory;

/**
 * The nodes listen on the container's own loopback, and clients are told addresses on that of this
 * machine. So no route to the container's address is used, as with an engine in a virtual machine.
 */
class OrdealContainerChaosIT {

  private static final String IMAGE = "ordeal/harness:test-" + ProcessHandle.current().pid();
  private static boolean loaded;

  private final DefaultMQProducer producer = new DefaultMQProducer("shop");
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void makeTheImage() {
    assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "No container engine answers.");
    assumeTrue(Files.exists(Path.of("/dev/fuse")), "There is no /dev/fuse.");
    loaded =
        Images.standard()
            .harness(IMAGE, NodeProgram.ownClassPath(), ReferenceProvider.classPath())
            .load(DockerClientFactory.lazyClient());
  }

  @AfterAll
  static void removeTheImage() {
    if (loaded) {
      DockerClientFactory.lazyClient().removeImageCmd(IMAGE).withForce(true).exec();
    }
  }

  private boolean send() throws Exception {
    SendResult sent = producer.send(new Message("orders", "an order".getBytes(UTF_8)));
    return sent.getSendStatus() == SendStatus.SEND_OK && acknowledged.add(sent.getMsgId());
  }

  @Test
  void shouldPassAFailOverAndNameWhatAPowerLossTook() throws Exception {
    ClusterBuilder described =
        TestCluster.builder()
            .flush("async")
            .nameServers(1)
            .properties("flushIntervalCommitLog=60000");
    try (OrdealContainer ordeal = new OrdealContainer(IMAGE, described)) {
      ordeal.start();
      TestCluster cluster = ordeal.cluster();
      assertThat(ordeal.getExposedPorts())
          .anyMatch(port -> cluster.nameServer().endsWith(":" + ordeal.getMappedPort(port)));
      cluster.createTopic("orders");
      producer.setNamesrvAddr(cluster.nameServer());
      producer.setPollNameServerInterval(1000);
      producer.start();
      await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(this::send);

      cluster.kill("leader");
      cluster.awaitLeader();
      assertThatThrownBy(() -> cluster.assertNoneLost("orders"))
          .hasMessageContaining("No send to orders from c0 succeeded after");
      await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(this::send);
      cluster.assertNoneLost("orders");

      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(1))
          .ignoreExceptions()
          .until(() -> send() && acknowledged.size() > 200);
      // Sends go on until the cut: in a pause before it, the brokers might sync all messages.
      CompletableFuture<Void> powerLoss =
          CompletableFuture.runAsync(() -> cluster.powerLoss("all"));
      await()
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofMillis(10))
          .ignoreExceptions()
          .until(() -> powerLoss.isDone() || (send() && powerLoss.isDone()));
      powerLoss.join();
      assertThatThrownBy(() -> cluster.assertNoneLost("orders"))
          .hasMessageContaining("After kill leader, power-loss all: orders")
          .hasMessageFindingMatch(": \\d+ of \\d+ acknowledged messages lost");
    } finally {
      producer.shutdown();
    }
  }

  @Test
  void shouldSayWhyItDoesNotStart() {
    try (OrdealContainer absent =
            new OrdealContainer("ordeal/harness:absent", TestCluster.builder());
        OrdealContainer ring = new OrdealContainer(IMAGE, TestCluster.builder().topology("ring"))) {
      assertThatThrownBy(absent::start).hasMessageContaining("Docker has no image");
      assertThatThrownBy(ring::start).hasMessageContaining("ring");
    }
  }
}
