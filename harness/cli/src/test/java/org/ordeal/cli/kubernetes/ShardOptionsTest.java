package org.ordeal.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cli.kubernetes.ShardOptions.ShardResult;
import org.ordeal.model.failure.ExitCode;

class ShardOptionsTest {

  @ParameterizedTest
  @CsvSource({
    "INCONCLUSIVE, PASS, false, PASS",
    "INCONCLUSIVE, PASS, true, INCONCLUSIVE",
    "ENVIRONMENT, PASS, false, ENVIRONMENT",
    "USAGE, PASS, false, USAGE",
    "ENVIRONMENT, VIOLATED, false, VIOLATED",
    "PASS, INCONCLUSIVE, false, INCONCLUSIVE"
  })
  void shouldNotPassByWhatAFailedShardHadBefore(
      ExitCode shard, ExitCode results, boolean interrupted, ExitCode expected) {
    List<ShardResult> shards = List.of(new ShardResult(Path.of("1-of-1"), shard));

    assertThat(ShardOptions.merged(shards, results, interrupted)).isEqualTo(expected);
  }
}
