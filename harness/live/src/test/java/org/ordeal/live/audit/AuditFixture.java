package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.Results;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.live.audit.AuditRequest.ClusterAddress;
import org.ordeal.live.audit.FakeLiveCluster.Event;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.SimulatedClock;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.verdict.Judge;

/** Audits and resumptions of a cluster that exists in memory only. */
abstract class AuditFixture {

  @TempDir Path store;

  final RunClock clock;
  final FakeLiveCluster cluster;
  boolean copy;

  AuditFixture(RunClock clock) {
    this.clock = clock;
    this.cluster = new FakeLiveCluster(clock);
  }

  AuditFixture() {
    this(new SimulatedClock());
  }

  Instant now() {
    return Instant.ofEpochMilli(clock.startMillis()).plusNanos(clock.nanos());
  }

  RunOutcome auditALossAtAPowerLossOf(int broker) throws Exception {
    cluster.victim = broker;
    cluster.events.add(Event.RESTART);
    cluster.settings.setProperty("flushDiskType", "ASYNC_FLUSH");
    cluster.settings.setProperty("enableDLegerCommitLog", "false");
    cluster.settings.setProperty("inSyncReplicas", "1");
    Path log = store.resolve("faults.log");
    // The tail goes with the power: what is sent after the recovery is not at risk.
    cluster.atLook.put(2, () -> cluster.log.values().forEach(List::removeLast));
    return audit(() -> write(log, now() + " power-loss b0 b1 b2\n"), request(Duration.ZERO, log));
  }

  /** Makes the cluster forget one message. */
  Runnable forget(int offset) {
    return () -> cluster.log.values().iterator().next().set(offset, "");
  }

  static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ClusterAddress target() {
    return new ClusterAddress(List.of("ns:9876"), null, false, null);
  }

  AuditRequest request(Duration time, @Nullable Path log) {
    return new AuditRequest(
        List.of("ordeal", "audit"),
        target(),
        new AuditLoad(null, null, time, 50, Duration.ofSeconds(4)),
        new AuditRequest.Breaker(null, log),
        Requirement.DOCUMENTED,
        store);
  }

  AuditRequest request(String topic, @Nullable String command) {
    return new AuditRequest(
        List.of("ordeal", "audit"),
        target(),
        new AuditLoad(topic, null, Duration.ofMillis(10), 50, Duration.ofMinutes(1)),
        new AuditRequest.Breaker(command, null),
        Requirement.DOCUMENTED,
        store);
  }

  Results audit() throws Exception {
    return judge(audit(() -> {}));
  }

  RunOutcome audit(Runnable beforeTheDrain) throws Exception {
    return audit(beforeTheDrain, request(Duration.ZERO, null));
  }

  RunOutcome audit(Runnable beforeTheDrain, AuditRequest request) throws Exception {
    cluster.beforeTheDrain = beforeTheDrain;
    return new Audit(request, _ -> {}, new Interruption(), clock)
        .execute(AuditedBrokers.of(request, context()));
  }

  Results resume(RunDirectory ledger) throws Exception {
    cluster.loaded = true;
    return judge(
        new Resume(request(Duration.ZERO, null), AuditLedger.open(ledger), copy, context())
            .execute());
  }

  AuditContext context() {
    return new AuditContext(
        cluster,
        (directory, access, processes, origin) ->
            new FakeAuditClient(cluster, directory, processes, origin).client(),
        FaultCatalogue.ofClassPath().traits(),
        _ -> {},
        new Interruption(),
        clock);
  }

  /** Returns the results, which a second look at the directory must confirm. */
  static Results judge(RunOutcome outcome) throws IOException {
    assertThat(Judge.of(outcome.directory()).judge(CheckBudget.standard()).verdict())
        .as(outcome.results().reason())
        .isEqualTo(outcome.results().verdict());
    return outcome.results();
  }
}
