package org.ordeal.campaigns.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate gives a run with a history the verdict that {@code ordeal check} gives it. */
class StoredRunsTest {

  @TempDir private Path scratch;

  @Test
  void shouldCloseForAPassThatItsHistoryDoesNotBearOut() throws IOException {
    Path policy =
        Files.writeString(
            scratch.resolve("policy.yaml"), "name: release\npromises:\n  - workload: durability\n");
    Path run = new FakeRun().writeTo(scratch.resolve("store"));
    assertThat(FakeRun.GATE.decide(policy, List.of(run), List.of(), List.of()).open()).isTrue();
    assertThat(new Gate().decide(policy, List.of(run), List.of(), List.of()).open()).isFalse();
  }
}
