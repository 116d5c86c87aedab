package org.ordeal.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.ClusterException;

class ReadinessTest {

  @ParameterizedTest
  @CsvSource({
    "mappedFileSizeCommitLog, 67108864, 1073741824",
    "flushDiskType, SYNC_FLUSH, ASYNC_FLUSH"
  })
  void shouldStopIfASettingIsNotInForce(String key, String told, String other)
      throws ClusterException {
    assertThat(compare(key, told, Map.of(key, told)))
        .isEqualTo("n0 confirms 1 of 1 settings of the run.");
    assertThatThrownBy(() -> compare(key, told, Map.of(key, other)))
        .isInstanceOf(ClusterException.class)
        .hasMessageContainingAll("n0", key, told, other);
  }

  @Test
  void shouldOnlyTellWhatABrokerMakesOfAnotherSetting() throws ClusterException {
    assertThat(compare("ratio", "40", Map.of("ratio", "30"))).contains("0 of 1", "ratio is 30");
    assertThat(compare("ratio", "40", Map.of())).contains("0 of 1", "not reported");
    assertThat(compare("password", "hunter2", Map.of("password", "hunter3")))
        .doesNotContain("hunter");
  }

  @Test
  void shouldFindTheCauseOfADeath() {
    assertThat(
            LogTail.cause(
                List.of(
                    "a.WrapperException: x",
                    "\tat a.B",
                    "Caused by: java.net.BindException: in use",
                    "a.LaterError")))
        .contains("java.net.BindException: in use");
    assertThat(LogTail.cause(List.of("INFO no Exception here"))).isEmpty();
  }

  private static String compare(String key, String told, Map<String, String> reported)
      throws ClusterException {
    Properties answer = new Properties();
    answer.putAll(reported);
    return Readiness.compare("n0", Map.of(), Map.of(key, told), answer, _ -> true);
  }

  @Test
  void shouldReadTheSettingsOfAProxyFromItsLog(@TempDir Path node) throws Exception {
    assertThat(LogTail.proxySettings(node)).isEmpty();
    Files.writeString(
        Files.createDirectories(node.resolve("logs/rocketmqlogs")).resolve("proxy.log"),
        "Current configuration: {\n\t\"size\":3,\n\t\"table\":{\n\t\"name\":\"a,b\"\n}\n");
    assertThat(LogTail.proxySettings(node)).isEqualTo(Map.of("size", "3", "name", "a,b"));
  }

  @Test
  void shouldConfirmNeitherAChangedValueNorTheEchoOfAnUnknownKey() throws ClusterException {
    Map<String, String> file = Map.of("kept", "1", "size", "9", "typo", "1");
    Map<String, String> told = Map.of("kept", "1", "size", "2", "typo", "1");
    Properties echo = new Properties();
    echo.putAll(told);

    assertThat(Readiness.compare("n0", file, told, echo, key -> !key.equals("typo")))
        .contains("1 of 3 settings of its file and 1 of 1", "size is 2", "typo is no known key");
  }
}
