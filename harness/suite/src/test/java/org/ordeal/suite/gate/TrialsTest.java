package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.ordeal.suite.gate.FakeRun.FOLLOWER;
import static org.ordeal.suite.gate.FakeRun.LEADER;
import static org.ordeal.suite.gate.FakeRun.NAMESERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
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
import org.ordeal.suite.gate.Gate.RuleResult;

/** The faults that count for a rule. */
class TrialsTest {
  private static final FaultProof.Hit THIRD = new FaultProof.Hit("n2", "g0", NodeRole.FOLLOWER);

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
        arguments(
            "tolerate: waived", run("kill").require("documented", false).verdict(Verdict.PASS, 3)),
        arguments("tolerate: unmeasured", run().unmeasured()),
        arguments("flush: async", run().cluster("single", "async").unmeasured()),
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
        arguments("flush: sync", run().unmeasured(), "no key was found"),
        arguments("faults: kill", run("kill").nodes(1), "size was 1, not 3"),
        arguments("tolerate: waived", run("kill").require("none", false), "permit a loss"),
        arguments("tolerate: 'known, old'", run("kill").lost(1, 1), "did not pass"),
        arguments(
            "faults: kill-ahead", run("kill").hitting(FaultTarget.LEADER, LEADER), "passed: 0"),
        arguments("faults: kill, nodes: 5", run("kill"), "size was 3, not 5"),
        arguments("topology: dledger", run().nodes(1), "size was 1, not 3"),
        arguments("faults: kill", run("kill").withNothingAtStake(), "precondition"),
        arguments("faults: kill", run("kill").undecided(12), "not every acknowledged message"),
        arguments(
            "faults: kill",
            run("kill").verdict(Verdict.PASS, 3),
            "not every acknowledged message"));
  }

  @ParameterizedTest
  @MethodSource("harmless")
  void shouldNotCountAHarmlessFaultAndSayWhy(String rule, FakeRun run, String why)
      throws IOException {
    run.writeTo(directory.resolve("store"));

    assertThat(unmet(rule)).contains(": 0 (1 required)").contains(why);
  }

  @Test
  void shouldCountTheFaultsOfOneClusterAsTrialsOfOneRun() throws IOException {
    run(Collections.nCopies(59, "kill").toArray(String[]::new)).writeTo(directory.resolve("store"));

    assertThat(unmet("faults: kill, trials: 59, bound: 0.05")).isEmpty();
    assertThat(unmet("faults: kill, runs: 2")).contains("such a trial: 1 (2 required)");
    assertThat(unmet("faults: kill, bound: 0.04"))
        .contains("fewer than 5.0 % of such trials fail if trials on one cluster are independent")
        .contains("otherwise, fewer than 95.0 % of such runs (1 run)");
  }

  @Test
  void shouldCountAsManyTrialsAsTheRarestFaultHas() throws IOException {
    run("kill", "kill", "partition", "kill").writeTo(directory.resolve("store"));

    assertThat(unmet("faults: [kill, partition], trials: 2")).contains(": 1 (2 required)");
  }

  private String unmet(String rule) throws IOException {
    Path policy = Files.writeString(directory.resolve("policy.yaml"), "promises: [{" + rule + "}]");
    return FakeRun.gate().decide(policy, List.of(directory), List.of()).ruleResults().stream()
        .filter(result -> !result.held())
        .map(RuleResult::message)
        .collect(Collectors.joining("\n"));
  }
}
