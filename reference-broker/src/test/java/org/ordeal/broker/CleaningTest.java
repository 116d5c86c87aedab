package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.settings.PropertyFile;

/** Settings and commands that delete messages; {@code RetentionTest} shows the deletion itself. */
class CleaningTest {
  @ParameterizedTest
  @CsvSource({
    "'cleanFileForciblyEnable=true\ndiskMaxUsedSpaceRatio=10', 0.85",
    "'cleanFileForciblyEnable=true\ndiskSpaceCleanForciblyRatio=50', 0.5",
    "diskSpaceCleanForciblyRatio=50, 2",
    "cleanFileForciblyEnable=false, 2"
  })
  void shouldDeleteUnexpiredMessagesOnlyFromTheForcedRatioOn(
      String line, double ratio, @TempDir Path directory) throws Exception {
    var file =
        Files.writeString(directory.resolve("broker.conf"), line + "\nbrokerIP1=127.0.0.1\n");
    var settings = BrokerSettings.from(PropertyFile.read(file), null);
    assertThat(settings.storage().forcedDeletionRatio()).isEqualTo(ratio);
  }

  @Test
  void shouldTidyTheStoreAtEachCleaningCommand(@TempDir Path directory) throws Exception {
    var tidied = new AtomicInteger();
    var counting =
        Intercepted.replicas(
            "tidy",
            _ -> {
              tidied.incrementAndGet();
              return Optional.empty();
            });
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "", counting);
        var requests = new Requests()) {
      for (int code :
          List.of(
              RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE,
              RequestCode.CLEAN_UNUSED_TOPIC,
              RequestCode.DELETE_EXPIRED_COMMITLOG)) {
        assertThat(requests.ask(cluster.broker(0), code).code()).isZero();
        assertThat(tidied.getAndSet(0)).isOne();
      }
    }
  }
}
