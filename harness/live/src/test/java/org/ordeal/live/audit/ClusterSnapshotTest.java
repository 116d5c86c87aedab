package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.live.audit.ClusterSnapshot.BrokerStatus;
import org.ordeal.model.failure.EnvironmentException;

class ClusterSnapshotTest {

  @ParameterizedTest
  @CsvSource({
    "16, check signature failed",
    "1, org.apache.rocketmq.acl.common.AclException: No accessKey is configured"
  })
  void shouldNameTheVariablesOfTheAccountWhereAllBrokersDenyIt(int code, String answer) {
    Exception denial = new MQBrokerException(code, answer);
    assertThatThrownBy(look(denial, denial)::requireAccess)
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContainingAll(answer, "ORDEAL_ACCESS_KEY");
  }

  @Test
  void shouldNotTakeABrokerForOneOfTheGroupThatHadItsAddress() {
    Properties settings = new Properties();
    assertThat(new BrokerStatus(settings, Map.of(), null).mayBeOf("a")).isTrue();
    settings.setProperty("brokerName", "b");
    assertThat(new BrokerStatus(settings, Map.of(), null).mayBeOf("a")).isFalse();
    assertThat(new BrokerStatus(settings, Map.of(), null).mayBeOf("b")).isTrue();
  }

  @Test
  void shouldWaitForBrokersThatAreSilentOrNotRegistered() {
    assertThatCode(look()::requireAccess).doesNotThrowAnyException();
    assertThatCode(
            look(new MQBrokerException(16, "no"), new MQBrokerException(1, "busy"))::requireAccess)
        .doesNotThrowAnyException();
  }

  private static ClusterSnapshot look(Exception... silences) {
    return new ClusterSnapshot(
        0,
        Map.of(),
        Stream.of(silences)
            .map(
                why ->
                    new ClusterSnapshot.Broker(
                        "b", "g", "b:1", null, why.toString(), ApacheCluster.deniesAccess(why)))
            .toList());
  }
}
