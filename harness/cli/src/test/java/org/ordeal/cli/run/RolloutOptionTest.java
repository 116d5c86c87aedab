package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;

class RolloutOptionTest {
  @TempDir private Path scratch;

  private Path conf(String name, String role, String both) throws IOException {
    Path conf = Files.createDirectory(scratch.resolve(name));
    Files.writeString(
        conf.resolve("broker-a.conf"), "brokerName=a\nbrokerRole=" + role + "\n" + both);
    Files.writeString(
        conf.resolve("broker-a-s.conf"), "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE\n" + both);
    return conf;
  }

  private RunSpec to(Object target) throws IOException {
    return to(List.of(conf("old", "ASYNC_MASTER", "totalReplicas=2")), target);
  }

  private RunSpec to(List<Path> old, Object target) {
    Servers servers =
        Servers.of(Topology.ASYNC_MASTER, Flush.ASYNC)
            .withFiles(Deployment.read(old, "4.9.7", 0).files(1, false), true);
    RolloutOption option = new RolloutOption();
    option.targets = List.of(target.toString());
    return option.addTo(
        RunSpec.of("rehearsal").withSystem("rocketmq:4.9.7").withCluster(servers), old, 0, false);
  }

  @Test
  void shouldChangeTheFilesAndKeepTheReleaseThatTheyDoNotName() throws IOException {
    RunSpec run = to(conf("new", "SYNC_MASTER", "flushDiskType=SYNC_FLUSH"));
    RunPlan plan = Testbed.plan(run);

    assertThat(run.rolledOut().system()).isEqualTo("rocketmq:4.9.7");
    assertThat(plan.upgraded().topology()).isEqualTo(Topology.SYNC_MASTER);
    assertThat(plan.upgraded().brokerProperties()).containsEntry("flushDiskType", "SYNC_FLUSH");
    assertThat(plan.spec().brokerProperties()).containsEntry("flushDiskType", "ASYNC_FLUSH");
    SpecFile.write(scratch.resolve("spec.json"), run);
    assertThat(SpecFile.read(scratch.resolve("spec.json"))).isEqualTo(run);
  }

  @Test
  void shouldReadTheSameFilesAsTheNewReleaseDoes() throws IOException {
    RunSpec run = to("5.5.1");
    assertThat(run.rolledOut().system()).isEqualTo("rocketmq:5.5.1");
    assertThat(Testbed.plan(run).upgraded().brokerProperties()).containsKey("totalReplicas");
  }

  @Test
  void shouldRefuseAChangeThatShutsOutOurClients() {
    assertThatThrownBy(() -> to(conf("new", "ASYNC_MASTER", "aclEnable=true")))
        .hasMessageContaining("cannot switch access control on");
  }

  @ParameterizedTest
  @CsvSource({
    "brokerName=b, keeps the brokers",
    "brokerIP1=10.0.0.9, keeps the brokers",
    "storePathRootDir=/new, sets itself",
    "mappedFileSizeCommitLog=536870912, sets itself",
    "totalReplicas=2, changes nothing"
  })
  void shouldRefuseWhatItCannotRehearse(String line, String why) {
    assertThatThrownBy(() -> to(conf("new", "ASYNC_MASTER", line)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @CsvSource({
    "brokerIP1=10.0.0., y.conf, x.conf",
    "listenPort=1091, y.conf, x.conf",
    "deleteWhen=0, x.conf, y.conf"
  })
  void shouldSwapTheRolesOfMachines(String machine, String first, String second)
      throws IOException {
    String master = "brokerName=a\nflushDiskType=SYNC_FLUSH\n" + machine;
    String slave = "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE\n" + machine;
    Path old = Files.createDirectory(scratch.resolve("old"));
    Path next = Files.createDirectory(scratch.resolve("new"));
    Files.writeString(old.resolve("x.conf"), master + 1);
    Files.writeString(old.resolve("y.conf"), slave + 5);
    Files.writeString(next.resolve(first), slave + 1);
    Files.writeString(next.resolve(second), master + 5);

    RunPlan plan = Testbed.plan(to(List.of(old), next));

    assertThat(plan.spec().brokers()).map(PlannedBroker::slave).containsExactly(false, true);
    assertThat(plan.upgraded().brokers()).map(PlannedBroker::slave).containsExactly(true, false);
    assertThat(plan.upgraded().flush()).isEqualTo(Flush.SYNC);
  }
}
