package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.ordeal.suite.release.FakeRun.FOLLOWER;
import static org.ordeal.suite.release.FakeRun.LEADER;
import static org.ordeal.suite.release.FakeRun.NAMESERVER;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Verdict;

/** The faults that count for a rule. */
class TrialsTest {
  private static final FaultProof.Hit THIRD = new FaultProof.Hit("n2", "g0", NodeRole.FOLLOWER);

  private static final String NO_RESULT = "has no result";

  @TempDir Path directory;

  private static FakeRun run(String... faults) {
    return new FakeRun().faults(faults);
  }

  private static FakeRun ofAll(String fault) {
    return run(fault).hitting(FaultTarget.ALL, LEADER, FOLLOWER, THIRD).replacingNobody();
  }

  static Stream<Arguments> trials() {
    return Stream.of(
        arguments("faults: kill", run("kill")),
        arguments("faults: 'kill, partition'", run("kill", "partition")),
        arguments("faults: kill", run("kill").cluster("single", "sync").replacingNobody()),
        arguments("faults: kill", run("kill").cluster("sync-master", "sync").replacingNobody()),
        arguments("faults: kill, nodes: 5", run("kill").nodes(5)),
        arguments("faults: 'kill:all'", ofAll("kill")),
        arguments("faults: power-loss", ofAll("power-loss")),
        arguments("faults: latency", run("latency").replacingNobody()),
        arguments("faults: transfer", run("transfer").hitting(FaultTarget.FOLLOWER, FOLLOWER)),
        arguments("faults: 'kill:follower'", run("kill").hitting(FaultTarget.FOLLOWER, FOLLOWER)),
        arguments(
            "faults: 'kill:nameserver'", run("kill").hitting(FaultTarget.NAMESERVER, NAMESERVER)),
        arguments("flush: sync, allow-untested: synced", run()),
        arguments("flush: async", run().cluster("single", "async")),
        arguments("topology: dledger", run()));
  }

  @ParameterizedTest
  @MethodSource("trials")
  void shouldCountAFaultThatTestedWhatTheDemandMeans(String rule, FakeRun run) throws IOException {
    run.writeTo(directory.resolve("store"));

    assertThat(unmet(rule)).isEmpty();
  }

  static Stream<Arguments> harmless() {
    String stayed = "the leader was not replaced";
    return Stream.of(
        arguments(
            "faults: kill",
            run("kill").hitting(FaultTarget.NAMESERVER, NAMESERVER),
            "hit no leader"),
        arguments("faults: kill", run("kill").hitting(FaultTarget.ONE, FOLLOWER), "hit no leader"),
        arguments(
            "faults: latency", run("latency").hitting(FaultTarget.ONE, FOLLOWER), "hit no leader"),
        arguments(
            "faults: 'kill:all'",
            run("kill").hitting(FaultTarget.ALL, NAMESERVER),
            "hit no broker"),
        arguments("faults: kill", run("kill").replacingNobody(), stayed),
        arguments("faults: 'kill:one'", run("kill").replacingNobody(), stayed),
        arguments("faults: kill", ofAll("kill"), stayed),
        arguments("faults: partition", run("partition").replacingNobody(), stayed),
        arguments("faults: power-loss", run("power-loss").replacingNobody(), stayed),
        arguments(
            "faults: kill", run("kill").cluster("controller", "sync").replacingNobody(), stayed),
        arguments(
            "faults: power-loss",
            run("power-loss")
                .hitting(
                    FaultTarget.LEADERS, LEADER, new FaultProof.Hit("n3", "g1", NodeRole.LEADER))
                .replacingNobody(),
            stayed),
        arguments("flush: sync, allow-untested: []", run(), "SYNC_FLUSH was not tested"),
        arguments("faults: kill", run("kill").nodes(1), NO_RESULT),
        arguments("faults: kill", run("kill").require("none", false), "permit a loss"),
        arguments("faults: kill-ahead", run("kill").hitting(FaultTarget.LEADER, LEADER), NO_RESULT),
        arguments("faults: kill, nodes: 5", run("kill"), NO_RESULT),
        arguments("faults: kill", run("kill").with(Map.of("minInSyncReplicas", "2")), NO_RESULT),
        arguments("faults: kill", run("kill").withNothingAtStake(), "precondition"),
        arguments("faults: kill", run("kill").undecided(12), "unknown outcome"),
        arguments("faults: kill", run("kill").verdict(Verdict.PASS, 3), "Lost 3 messages"));
  }

  @ParameterizedTest
  @MethodSource("harmless")
  void shouldNotCountAHarmlessFaultAndSayWhy(String rule, FakeRun run, String why)
      throws IOException {
    run.writeTo(directory.resolve("store"));

    assertThat(unmet(rule)).contains(why);
  }

  @Test
  void shouldCountTheFaultsOfOneClusterAsTrialsOfOneRun() throws IOException {
    run(Collections.nCopies(59, "kill").toArray(String[]::new)).writeTo(directory.resolve("store"));

    assertThat(unmet("faults: kill, trials: 59, bound: 0.05")).isEmpty();
    assertThat(unmet("faults: kill, runs: 2")).contains("Too few trials");
    assertThat(
            GateSetup.rule("faults: kill, bound: 0.05").decide(directory).rows().getLast().text())
        .contains("fewer than 5.0 % of such trials fail if trials on one cluster are independent")
        .contains("otherwise, fewer than 95.0 % of such runs");
    assertThat(unmet("faults: kill, bound: 0.04")).contains("Too few trials");
  }

  @Test
  void shouldCountAsManyTrialsAsTheRarestFaultHas() throws IOException {
    run("kill", "kill", "partition", "kill").writeTo(directory.resolve("store"));

    assertThat(unmet("faults: [kill, partition], trials: 2"))
        .contains("partition: Too few trials so far: 1")
        .doesNotContain("kill");
  }

  private String unmet(String rule) {
    return String.join("\n", GateSetup.rule(rule).refusals(directory));
  }
}
