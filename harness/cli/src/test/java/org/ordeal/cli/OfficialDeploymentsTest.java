package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of our own, each in the shape of a deployment that Apache publishes. */
class OfficialDeploymentsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operator.yaml            | masters with asynchronous slaves, 4 brokers",
        "operator-controller.yaml | controller mode, 2 brokers",
        "chart.yaml               | masters without slaves, 2 brokers, SYNC_FLUSH",
        "pod.yaml                 | masters without slaves, 1 broker",
        "compose                  | masters without slaves, 2 brokers",
        "masters-and-slaves       | SYNC_MASTER with slaves, 4 brokers",
        "dledger                  | DLedger mode, 3 brokers",
        "controller               | controller mode, 2 brokers"
      })
  void shouldBeAcceptedByLintAndTest(String name, String cluster) throws URISyntaxException {
    String path =
        Path.of(Resources.getResource(getClass(), "deployments/" + name).toURI()).toString();
    assertThat(CommandRun.of("lint", path).output())
        .contains("0 errors", "This cluster: " + cluster);

    CommandRun planned = CommandRun.of("test", path, "--dry-run");
    assertThat(planned.code()).as(planned.output()).isZero();
  }
}
