package org.ordeal.cli.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.CommandRun;

/** The gRPC client and Apache's proxy in front of the reference broker. */
@EnabledIfSystemProperty(
    named = "ordeal.scenarios",
    matches = "full",
    disabledReason = "It takes over a minute: give -Dordeal.scenarios=full.")
class ProxyChaosIT {

  @Test
  void shouldKeepEveryGuaranteeWhenAProxyIsKilled(@TempDir Path store) {
    CommandRun command =
        CommandRun.of(
            "run",
            "application",
            "--system=reference",
            "--topology=single",
            "--proxies=2",
            "--nameservers=1",
            "--features=fifo,timers,transactions,push,pop",
            "--faults=kill:proxy",
            "--time=30s",
            "--seed=1",
            "--store=" + store);

    assertThat(command.code()).as(command.output()).isZero();
  }
}
