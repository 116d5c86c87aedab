package org.ordeal.kubernetes.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.kubernetes.job.JobRun.Terminal;
import org.ordeal.kubernetes.job.JobRun.Uploads;

@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init") // the extensions set the fields
class JobRunTest {

  KubernetesClient client;
  KubernetesMockServer server;
  @TempDir Path folder;

  private Namespace namespace() {
    return new Namespace(client);
  }

  private static JobPlan plan(boolean faultDisks, boolean hasRights) {
    return new JobPlan(
        "image",
        List.of("audit", "--topic=$(HOME)"),
        1,
        new JobPlan.Needs("1", "1Gi", faultDisks),
        hasRights ? List.of(Namespace.rule("", "pods", "list")) : List.of(),
        PodTemplate.NONE);
  }

  private JobRun run() {
    return new JobRun(
        namespace(),
        plan(false, true),
        new Uploads(Map.of(), Map.of(), _ -> folder, false),
        new Terminal(_ -> {}, _ -> {}, () -> false));
  }

  @Test
  void shouldAskForPrivilegesAndRightsOnlyWhereNeeded() {
    assertThat(plan(false, false).print(namespace()))
        .contains("runAsNonRoot: true", "--topic=$$(HOME)")
        .doesNotContain("privileged", "Role");
    assertThat(plan(true, false).print(namespace())).contains("privileged: true");
    assertThat(plan(false, true).print(namespace()))
        .contains("RoleBinding", "backoffLimitPerIndex: 0");
  }

  @Test
  void shouldNameMissingRightsAndCreateNothing() {
    server
        .expect()
        .post()
        .withPath("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews")
        .andReturn(201, "{\"status\": {\"allowed\": false}}")
        .always();

    assertThatThrownBy(run()::check).hasMessageContainingAll("list pods", "create jobs");
    assertThat(client.batch().v1().jobs().list().getItems()).isEmpty();
  }

  @Test
  void shouldRemoveEndedJobsAndKeepARunningOne() {
    Job ended = plan(false, true).job(namespace(), "ended");
    ended.getMetadata().setAnnotations(Map.of(JobRun.COMMAND, "elsewhere 1"));
    ended.setStatus(
        new JobStatusBuilder()
            .addNewCondition()
            .withType("Failed")
            .withStatus("True")
            .endCondition()
            .build());
    client.resource(ended).create();
    run().removeAbandoned();
    assertThat(client.batch().v1().jobs().list().getItems()).isEmpty();

    client.resource(plan(false, true).job(namespace(), "running")).create();
    run().removeAbandoned();
    assertThat(client.batch().v1().jobs().list().getItems()).hasSize(1);
  }

  @Test
  void shouldNumberShards() {
    assertThat(PodMain.ofShard(List.of("--shard={shard}/4", "--seed={shard+-1}", "{x}"), 3))
        .containsExactly("--shard=3/4", "--seed=2", "{x}");
  }

  @Test
  void shouldSendFinishedRunsAfterTheirEntriesAreListedAndNoStores() throws IOException {
    for (String name :
        List.of(
            "runs/a/results.json",
            "runs/a/nodes/n0/console.log",
            "runs/a/nodes/n0/store/commitlog",
            "runs/b/nodes/n0/console.log",
            "entries/a.json")) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.createFile(folder.resolve(name));
    }

    assertThat(Archives.list(folder, true).keySet())
        .containsExactly("entries/a.json", "runs/a/nodes/n0/console.log", "runs/a/results.json");
    assertThat(Archives.list(folder, false)).containsKey("runs/b/nodes/n0/console.log");
  }

  @Test
  void shouldNotLetAPodWriteOutsideItsFolder() throws IOException {
    Path archive = folder.resolve("a.zip");
    Archives.pack(Map.of("../evil", Files.createFile(folder.resolve("file"))), archive);

    assertThatThrownBy(() -> Archives.unpack(archive, folder.resolve("into")))
        .hasMessageContaining("lies outside");
    assertThat(folder.resolve("evil")).doesNotExist();
  }
}
