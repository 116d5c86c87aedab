package org.ordeal.suite.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.suite.matrix.MatrixCell;
import org.ordeal.suite.matrix.MatrixSpecs;
import org.ordeal.suite.matrix.MatrixSpecs.MatrixPolicy;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.policy.ScenarioRule;

class MatrixPolicyTest {
  private static final MatrixCell KILL =
      new MatrixCell(Topology.DLEDGER, Flush.SYNC, "kill:leader");

  @TempDir Path store;

  private Policy policy(MatrixCell... cells) {
    RunSpec plain = RunSpec.of("durability").withSystem("rocketmq:5.5.1");
    RunSpec common =
        plain.withCluster(plain.cluster().withProperties(Map.of("storePassword", "hunter2")));
    MatrixPolicy planned =
        new MatrixSpecs(common, false, false)
            .plan(List.of(cells), 2, () -> Systems.outline("rocketmq:5.5.1").orElseThrow());
    planned.write(store);
    return planned.policy();
  }

  private GateReport measure(Policy policy) {
    GateSetup setup = new GateSetup(policy);
    setup.onlyPlanned = true;
    return setup.decide(store);
  }

  private static List<RunSpec> specs(Policy policy) {
    return ((ScenarioRule) policy.rules().getFirst()).specs();
  }

  @Test
  void shouldPassOnlyWithTheRunsOfAllShardsAlsoFromTheFile() throws IOException {
    List<RunSpec> work = specs(policy(KILL));
    Policy stored = Policy.read(store.resolve(MatrixSpecs.POLICY));

    new FakeRun().of(work.getFirst()).writeTo(store.resolve("shard1"));
    new FakeRun().of(work.getFirst()).writeTo(store.resolve("copy"));
    assertThat(measure(stored).open()).isFalse();
    assertThat(measure(stored).json().lacking()).hasSize(1);

    new FakeRun().of(work.getLast()).writeTo(store.resolve("shard2"));
    new FakeRun().lost(1, 1).writeTo(store.resolve("other settings"));
    assertThat(measure(stored).open()).isTrue();

    new FakeRun().of(work.getLast()).lost(1, 1).writeTo(store.resolve("shard3"));
    assertThat(measure(stored).rows())
        .extracting(SummaryRow::status)
        .containsExactly(RowStatus.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"0, UNKNOWN", "4, PASS_WITH_HARM"})
  void shouldAskToSeeALossThatIsPermitted(long lost, RowStatus status) throws IOException {
    Policy policy = policy(new MatrixCell(Topology.CONTROLLER, Flush.SYNC, "kill:leader"));
    for (RunSpec work : specs(policy)) {
      new FakeRun()
          .of(work)
          .cluster("controller", "sync")
          .verdict(Verdict.PASS, lost)
          .writeTo(store);
    }

    assertThat(measure(policy).rows()).extracting(SummaryRow::status).endsWith(status);
  }

  @Test
  void shouldRunWithASecretAndStoreNone() throws IOException {
    Policy policy = policy(KILL);

    assertThat(specs(policy).getFirst().cluster().properties()).containsValue("hunter2");
    assertThat(Documents.text(measure(policy).json())).doesNotContain("hunter2");
    try (Stream<Path> files = Files.walk(store)) {
      assertThat(files.filter(Files::isRegularFile))
          .hasSize(3)
          .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2"));
    }
  }

  @Test
  void shouldNameACellThatCannotRunAndRefuseAMatrixOfSuchCells() {
    MatrixCell impossible = new MatrixCell(Topology.DLEDGER, Flush.SYNC, "kill:leaders");

    assertThat(policy(KILL, impossible).omitted()).hasSize(1);
    assertThatThrownBy(() -> policy(impossible)).isInstanceOf(UsageException.class);
  }
}
