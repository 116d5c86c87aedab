package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cli.CommandRun;

/** Dry runs of {@code ordeal test} on a file of the user. */
class VariantOptionsTest {
  @TempDir private Path conf;

  @BeforeEach
  void writeFile() throws IOException {
    Files.writeString(conf.resolve("a.conf"), "brokerName=a\nflushDiskType=ASYNC_FLUSH\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --flush sync                          | 1 broker, SYNC_FLUSH (
          --flush sync,async                    | SYNC_FLUSH against ASYNC_FLUSH
          --flush=ASYNC_FLUSH,sync              | ASYNC_FLUSH against SYNC_FLUSH
          --vary flushIntervalCommitLog=10,500  | flushIntervalCommitLog=10 against flushIntervalCommitLog=500
          --flush sync,async --vary sendMessageThreadPoolNums=1,4 | against ASYNC_FLUSH, sendMessageThreadPoolNums=4
          """)
  void shouldNameTheVariants(String options, String title) {
    CommandRun run = dryRun(options);

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output()).contains(title);
  }

  @Test
  void shouldNotListTheValueOfOneVariantAsAChangeOfAll() {
    assertThat(dryRun("--flush sync,async").output()).doesNotContain("flushDiskType=SYNC_FLUSH (");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --flush sync,sync                                      | two different values
          --flush sync,fast                                      | fast
          --vary flushIntervalCommitLog                          | two different values
          --vary flushIntervalComitLog=1,2                       | flushIntervalCommitLog
          --vary flushIntervalCommitLog=100ms,1s                 | 100ms
          --vary transientStorePoolEnable=true,no                | transientStorePoolEnable
          --property inSyncReplicas=2 --property inSyncReplicas=1 | given twice
          --property flushIntervalComitLog=1                     | flushIntervalCommitLog
          --vary flushIntervalCommitLog=1,2,3,4,5                | at most 4 variants
          --flush sync,async --property flushDiskType=SYNC_FLUSH | given twice
          --flush sync --property flushDiskType=ASYNC_FLUSH      | contradicts
          --flush sync,async --fix                               | cannot be part of a comparison
          --flush sync,async --events acks                       | cannot be part of a comparison
          --flush sync,async --trials -1                         | --trials must be
          --flush sync,async --warm-up 1s                        | --warm-up must be
          --trials 5                                             | --flush sync,async
          """)
  void shouldRefuseWhatCannotBeCompared(String options, String cause) {
    CommandRun run = dryRun(options);

    assertThat(run.code()).as(run.output()).isEqualTo(64);
    assertThat(run.output()).contains(cause);
  }

  @Test
  void shouldPreviewTheTimeAndTheHeapOfAWarmUp() {
    String cold = dryRun("--fix").output();
    String warm = dryRun("--fix --warm-up 5m").output();

    assertThat(minutes(warm)).isGreaterThanOrEqualTo(minutes(cold) + 5);
    assertThat(warm).contains("heap=2g");
    assertThat(cold).doesNotContain("heap=2g");
  }

  private static int minutes(String output) {
    MatchResult found =
        Pattern.compile("Expect\\s+about\\s+(\\d+)")
            .matcher(output)
            .results()
            .findFirst()
            .orElseThrow();
    return Integer.parseInt(found.group(1));
  }

  private CommandRun dryRun(String options) {
    return CommandRun.of(
        Stream.concat(
                Stream.of("test", conf.toString(), "--system", "5.5.1", "--dry-run"),
                Stream.of(options.split(" ")))
            .toArray(String[]::new));
  }
}
