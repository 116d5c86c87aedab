package org.ordeal.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ordeal.cluster.runtime.SignalThrottle;
import org.ordeal.cluster.runtime.Signals;
import org.ordeal.faults.NodeState;

/**
 * Both ways to hold a process back, on one that wants all it can get and one that wants nothing.
 */
@Timeout(120)
class ThrottleIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void end() throws Exception {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  private Process start(String... command) throws IOException {
    Process process = new ProcessBuilder(command).start();
    started.add(process);
    return process;
  }

  @Test
  void shouldHoldABusyProcessBackByAQuota() throws Exception {
    Process process = start("sh", "-c", "while :; do :; done");
    CpuQuota quota = quota(0.05);
    quota.add(process.pid());
    await().atMost(TIMEOUT).until(() -> quota.waits() > 3);
    quota.end();
    quota.end();
    assertThat(quota.waits()).isZero();
    assertThat(process.isAlive()).isTrue();
  }

  @Test
  void shouldSayThatAnIdleProcessNeverHadToWait() throws Exception {
    Process process = start("sleep", "600");
    CpuQuota quota = quota(0.9);
    quota.add(process.pid());
    assertThat(quota.waits()).isZero();
    quota.end();
  }

  private static CpuQuota quota(double share) {
    Optional<CpuQuota> quota = CpuQuota.make("test", share);
    assumeTrue(quota.isPresent(), "this user cannot make control groups");
    return quota.orElseThrow();
  }

  @Test
  void shouldStopAProcessInTurnsUnlessSomebodyElseHasStoppedIt() throws Exception {
    Process process = start("sleep", "600");
    AtomicBoolean paused = new AtomicBoolean();
    SignalThrottle throttle =
        new SignalThrottle(
            "test",
            0.5,
            () -> Signals.STOP.send(process.pid()),
            () -> {
              if (!paused.get()) {
                Signals.CONTINUE.send(process.pid());
              }
            });
    await()
        .atMost(TIMEOUT)
        .until(() -> throttle.waits() > 3 && state(process) == NodeState.RUNNING);
    await().atMost(TIMEOUT).until(() -> state(process) == NodeState.PAUSED);
    paused.set(true);
    // A turn that had begun may still let it go on; the next one does not.
    long before = throttle.waits();
    await().atMost(TIMEOUT).until(() -> throttle.waits() > before + 1);
    throttle.end();
    assertThat(state(process)).isEqualTo(NodeState.PAUSED);
    assertThat(Signals.CONTINUE.send(process.pid())).isTrue();
  }

  private static NodeState state(Process process) {
    return ProcStat.read(process.pid()).map(ProcStat::nodeState).orElse(NodeState.GONE);
  }
}
