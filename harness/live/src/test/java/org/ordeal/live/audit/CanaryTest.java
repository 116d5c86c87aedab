package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Verdict;
import org.ordeal.live.audit.Canary.PeriodResult;
import org.ordeal.live.audit.FakeLiveCluster.Event;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;

class CanaryTest extends AuditFixture {

  private final CanaryMetrics metrics = new CanaryMetrics(clock, Progress.silent());
  private final List<RunOutcome> released = new ArrayList<>();

  @Test
  void shouldCallAPeriodQuietOnlyIfAllWasReadBack() throws Exception {
    assertThat(PeriodResult.of(audit())).isEqualTo(PeriodResult.QUIET);
  }

  @Test
  void shouldNotCallAPeriodWithoutAcknowledgementsQuiet() throws Exception {
    cluster.refuses = true;
    assertThat(PeriodResult.of(audit())).isEqualTo(PeriodResult.UNKNOWN);
  }

  @Test
  void shouldProveNothingByQuietPeriodsAlone() throws Exception {
    RunOutcome quiet = audit(() -> {});
    assertThat(run(List.of(quiet, quiet), false)).isEqualTo(Verdict.UNKNOWN);
    assertThat(released).hasSize(2);
  }

  @Test
  void shouldPassAfterARestartWithoutALoss() throws Exception {
    cluster.events.add(Event.RESTART);
    assertThat(run(List.of(audit(() -> {})), false)).isEqualTo(Verdict.PASS);
    assertThat(metrics.text()).contains("ordeal_missing_total 0\n", "{outcome=\"pass\"} 1\n");
  }

  @Test
  void shouldGoOnButNotPassIfAPeriodCannotBegin() throws Exception {
    cluster.events.add(Event.RESTART);
    assertThat(run(List.of(audit(() -> {})), true)).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldRefuseAClusterThatNeverWorked() {
    assertThatThrownBy(() -> run(List.of(), true)).isInstanceOf(EnvironmentException.class);
  }

  @Test
  void shouldFailAndKeepTheTopicOfALoss() throws Exception {
    assertThat(run(List.of(audit(forget(3))), false)).isEqualTo(Verdict.FAIL);
    assertThat(metrics.text()).contains("ordeal_missing_total 1\n");
    assertThat(released).isEmpty();
  }

  @Test
  void shouldTellOfAPermittedLoss() throws Exception {
    RunOutcome lossy = auditALossAtAPowerLossOf(0);
    long lost = lossy.results().messages().lost();
    assertThat(lost).isPositive();
    assertThat(summary(List.of(lossy), false).message())
        .contains("1 passed", "found missing: " + lost, "Not watched: faults between periods");
  }

  @Test
  void shouldKeepOnlyTheNewestDirectories() throws Exception {
    RunOutcome one = audit(forget(3));
    Path old = Files.createDirectory(store.resolve("old"));
    List<RunOutcome> all = new ArrayList<>(Collections.nCopies(Canary.KEPT, one));
    all.addFirst(new RunOutcome(new RunDirectory(old), one.results(), one.exitCode()));
    run(all, false);
    assertThat(old).doesNotExist();
    assertThat(one.directory().path()).exists();
    assertThat(released).containsExactly(all.getFirst());
  }

  @Test
  void shouldAgeMessagesUntilAPeriodHasReadThem() throws Exception {
    metrics.progress().tick(0, 0, 7, 7, 0, "");
    clock.sleep(Duration.ofSeconds(5));
    metrics.ended(PeriodResult.UNKNOWN, 0);
    metrics.progress().tick(0, 0, 2, 2, 0, "");
    clock.sleep(Duration.ofSeconds(3));
    assertThat(metrics.text())
        .contains("acknowledged_total 9\n", "age_seconds 8\n", "writes_seconds 3\n");
    metrics.ended(PeriodResult.QUIET, 0);
    assertThat(metrics.text()).contains("age_seconds 0\n");
  }

  private Verdict run(List<RunOutcome> outcomes, boolean thenBroken) {
    return summary(outcomes, thenBroken).verdict();
  }

  private Canary.Summary summary(List<RunOutcome> outcomes, boolean thenBroken) {
    Iterator<RunOutcome> next = outcomes.iterator();
    Interruption interruption = new Interruption();
    Canary.Periods periods =
        new Canary.Periods() {
          @Override
          public RunOutcome audit(Progress progress) throws InterruptedException {
            if (next.hasNext()) {
              return next.next();
            }
            interruption.stop();
            if (thenBroken) {
              throw new EnvironmentException("No broker answers.");
            }
            throw new InterruptedException();
          }

          @Override
          public void release(RunOutcome period) {
            released.add(period);
          }
        };
    return new Canary(periods, metrics, Progress.silent(), interruption, clock)
        .run(Duration.ofDays(1));
  }
}
