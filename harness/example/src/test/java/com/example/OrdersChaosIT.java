package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.rocketmq.client.producer.SendStatus.SEND_OK;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.junit.jupiter.api.Test;
import org.ordeal.junit.Cluster;
import org.ordeal.junit.TestCluster;

class OrdersChaosIT {

  private final List<String> acknowledged = new ArrayList<>();
  private int placed;

  @Test
  @Cluster(topology = "dledger")
  void shouldKeepOrdersWhenTheLeaderDies(TestCluster cluster) throws Exception {
    place(500, cluster);
    cluster.kill("leader");
    place(500, cluster);
    cluster.assertStored("orders", acknowledged);
  }

  @Test
  @Cluster(topology = "single", flush = "async", properties = "flushIntervalCommitLog=10000")
  void shouldSayWhichOrdersAPowerLossTook(TestCluster cluster) throws Exception {
    place(1000, cluster);
    cluster.powerLoss("all");
    assertThatThrownBy(() -> cluster.assertStored("orders", acknowledged))
        .hasMessageContaining(
            "acknowledged messages of the topic orders are lost after power-loss");
  }

  private void place(int orders, TestCluster cluster) throws Exception {
    DefaultMQProducer producer = new DefaultMQProducer("shop");
    producer.setNamesrvAddr(cluster.nameServer());
    producer.start();
    for (int i = 0; i < orders; i++) {
      String order = "order " + placed++;
      try {
        if (producer.send(new Message("orders", order.getBytes(UTF_8))).getSendStatus()
            == SEND_OK) {
          acknowledged.add(order);
        }
      } catch (MQClientException | RemotingException | MQBrokerException e) {
        // Not acknowledged: it may be missing.
      }
    }
    producer.shutdown();
  }
}
