package org.ordeal.campaigns.reproduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.model.run.RunSpec;
import org.ordeal.verdict.findings.KnownBug;
import org.ordeal.verdict.findings.KnownDefects;

class TrackRecordTest {

  private static final LocalDate DAY = LocalDate.of(2026, 12, 23);

  private final KnownBug bug = bug(" durability");

  @TempDir private Path store;

  @Test
  void shouldCountTheRunsOfSeveralCommands() {
    TrackRecord.in(store).add(bug, "rocketmq:1", DAY, new Attempt(Result.FAILED, 30));
    TrackRecord second = TrackRecord.in(store);
    second.add(bug, "rocketmq:1", DAY, new Attempt(Result.HELD, 50));
    second.add(bug, "rocketmq:2", DAY, new Attempt(Result.HELD, 40));

    TrackRecord record = TrackRecord.in(store);

    assertThat(TrackRecord.frequency(record.attempts(bug, "rocketmq:1")))
        .isEqualTo(new Frequency(1, 2));
    assertThat(TrackRecord.line(bug, "rocketmq:1", record.attempts(bug, "rocketmq:1")))
        .isEqualTo("rocketmq:1: 1 of 2 runs failed with 'lost' (95 %: 0.01 to 0.99), 40 s a run");
    assertThat(record.page(List.of(bug)))
        .endsWith(
            "| [rocketmq-7](https://github.com/apache/rocketmq/issues/7) | It forgets. | `lost` |"
                + " 1: 1 of 2 (0.01 to 0.99), 40 s | 2: 0 of 1 (0.00 to 0.98), 40 s |"
                + " 23 December 2026 |\n");
  }

  @Test
  void shouldNotCountRunsOfAnotherCommand() {
    TrackRecord record = TrackRecord.in(store);
    record.add(bug(" log"), "rocketmq:1", DAY, new Attempt(Result.FAILED, 30));

    assertThat(TrackRecord.frequency(record.attempts(bug, "rocketmq:1"))).isEqualTo(Frequency.NONE);
    assertThat(TrackRecord.line(bug, "rocketmq:1", record.attempts(bug, "rocketmq:1")))
        .isEqualTo("rocketmq:1: no conclusive run");
    assertThat(record.page(List.of(bug)))
        .endsWith("| `lost` | 1: not run | 2: not run | never |\n");
  }

  @Test
  void shouldRefuseRunsThatProveNothing() {
    TrackRecord record = TrackRecord.in(store);

    assertThatThrownBy(
            () -> record.add(bug, "rocketmq:1", DAY, new Attempt(Result.INCONCLUSIVE, 30)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void shouldBeInTheDocumentationWithEveryBug() throws Exception {
    List<String> rows = KnownDefects.bugs().stream().map(TrackRecord::beginOfRow).toList();

    assertThat(Files.readString(Path.of("../../docs/developers/track-record.md")))
        .contains(rows)
        .startsWith(TrackRecord.in(store).page(List.of()));
  }

  private static KnownBug bug(String workload) {
    return new KnownBug(
        "rocketmq-7",
        "It forgets.",
        RunSpec.of(workload),
        null,
        "lost",
        "rocketmq:1",
        "rocketmq:2",
        "");
  }
}
