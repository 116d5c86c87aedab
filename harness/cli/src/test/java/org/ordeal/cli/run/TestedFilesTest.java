package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.suite.events.Fix;

class TestedFilesTest {

  @Test
  void shouldChangeTheRoleOfMastersOnly(@TempDir Path conf) throws IOException {
    Path master = conf.resolve("broker-a0.conf");
    Path slave = conf.resolve("broker-a1.conf");
    Files.writeString(master, "brokerName=a\nbrokerRole=ASYNC_MASTER\n");
    Files.writeString(slave, "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE\n");
    TestedFiles files = TestedFiles.read(List.of(master, slave));

    assertThat(Deployment.release(List.of(conf))).isEmpty();
    assertThat(files.diff(new Fix(Map.of(Fix.ROLE, "SYNC_MASTER"))))
        .containsExactly(
            "@@ " + master + " @@", "-brokerRole=ASYNC_MASTER", "+brokerRole=SYNC_MASTER");
  }

  @Test
  void shouldTakeTheVersionOfTheBrokersImage(@TempDir Path conf) throws IOException {
    Files.writeString(conf.resolve("broker.conf"), "brokerName=a\n");
    Files.writeString(
        conf.resolve("docker-compose.yml"),
        """
        services:
          broker:
            image: apache/rocketmq:5.1.4
            command: sh mqbroker -c /etc/broker.conf
            volumes: ["./broker.conf:/etc/broker.conf"]
        """);

    assertThat(Deployment.release(List.of(conf))).contains("5.1.4");
  }
}
