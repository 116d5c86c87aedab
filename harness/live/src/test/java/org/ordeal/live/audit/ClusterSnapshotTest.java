package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.failure.EnvironmentException;

class ClusterSnapshotTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "code 16, check signature failed",
        "code 1, org.apache.rocketmq.acl.common.AclException: No accessKey is configured"
      })
  void shouldNameTheVariablesOfTheAccountWhereAllBrokersDenyIt(String answer) {
    assertThatThrownBy(look(answer, answer)::requireAccess)
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContainingAll(answer, "ORDEAL_ACCESS_KEY");
  }

  @Test
  void shouldNotTakeABrokerForOneOfTheGroupThatHadItsAddress() {
    Properties settings = new Properties();
    assertThat(new ClusterSnapshot.Answer(settings, Map.of(), null).mayBeOf("a")).isTrue();
    settings.setProperty("brokerName", "b");
    assertThat(new ClusterSnapshot.Answer(settings, Map.of(), null).mayBeOf("a")).isFalse();
    assertThat(new ClusterSnapshot.Answer(settings, Map.of(), null).mayBeOf("b")).isTrue();
  }

  @Test
  void shouldWaitForBrokersThatAreSilentOrNotRegistered() {
    assertThatCode(look()::requireAccess).doesNotThrowAnyException();
    assertThatCode(look("code 16, no", "connect failed")::requireAccess).doesNotThrowAnyException();
  }

  private static ClusterSnapshot look(String... silences) {
    return new ClusterSnapshot(
        0,
        Map.of(),
        Stream.of(silences)
            .map(why -> new ClusterSnapshot.Broker("b", "g", "b:1", null, why))
            .toList());
  }
}
