package org.ordeal.suite.gate;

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
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.suite.gate.Gate.GateResult;
import org.ordeal.suite.matrix.MatrixCell;
import org.ordeal.suite.matrix.MatrixSpecs;

class MatrixPolicyTest {
  private static final MatrixCell KILL =
      new MatrixCell(Topology.DLEDGER, Flush.SYNC, "kill:leader");

  @TempDir Path store;

  private Policy policy(MatrixCell... cells) {
    RunSpec plain = RunSpec.of("durability").withSystem("rocketmq:5.5.1");
    RunSpec common =
        plain.withCluster(plain.cluster().withProperties(Map.of("storePassword", "hunter2")));
    return new MatrixSpecs(common, false, false)
        .write(store, List.of(cells), 2, () -> Systems.outline("rocketmq:5.5.1").orElseThrow());
  }

  private GateResult measure(Policy policy) {
    return FakeRun.gate().measure(policy, List.of(store));
  }

  @Test
  void shouldPassOnlyWithTheRunsOfAllShardsAlsoFromTheFile() throws IOException {
    List<Work> work = measure(policy(KILL)).lacking();
    Policy stored = Policy.read(store.resolve(MatrixSpecs.POLICY));
    assertThat(work).extracting(Work::number).containsExactly(0, 1);

    new FakeRun().of(work.getFirst()).writeTo(store.resolve("shard1"));
    new FakeRun().of(work.getFirst()).writeTo(store.resolve("copy"));
    assertThat(measure(stored).open()).isFalse();
    assertThat(measure(stored).lacking()).extracting(Work::number).containsExactly(1);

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
    for (Work work : measure(policy).lacking()) {
      new FakeRun()
          .of(work)
          .cluster("controller", "sync")
          .verdict(Verdict.PASS, lost)
          .writeTo(store);
    }

    assertThat(measure(policy).rows()).extracting(SummaryRow::status).containsExactly(status);
  }

  @Test
  void shouldRunWithASecretAndStoreNone() throws IOException {
    var work = (Work.OfRun) measure(policy(KILL)).lacking().getFirst().spec();

    assertThat(work.run().cluster().properties()).containsValue("hunter2");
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
