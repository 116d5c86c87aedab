package org.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Properties;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.MixAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.workloads.client.ClientEnvironment;

/** The table of changes is true of Apache's clients. */
class ClientSettingsTest {

  /** Apache's way of calling setters passes over a wrong key in silence. */
  @ParameterizedTest
  @EnumSource(names = {"PRODUCERS", "CONSUMERS", "ORDERLY_EXIT"})
  void shouldChangeClientsAsTheRowSays(HarnessSetting row) {
    Properties before = new Properties();
    Properties after = new Properties();
    for (Object client :
        List.of(
            new DefaultMQProducer("g"),
            new DefaultMQPushConsumer("g"),
            new DefaultLitePullConsumer("g"))) {
      before.putAll(MixAll.object2Properties(client));
      ClientEnvironment.apply(row, client);
      after.putAll(MixAll.object2Properties(client));
    }
    assertThat(row.settings().keySet())
        .filteredOn(key -> !key.contains("."))
        .allSatisfy(
            key -> {
              assertThat(before.get(key)).as(key).isEqualTo(row.apacheDefaults().get(key));
              assertThat(after.get(key)).as(key).isEqualTo(row.settings().get(key));
            });
  }
}
