package org.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import tools.jackson.databind.node.ObjectNode;

/** The file and the options that this module writes are the run that its annotations describe. */
class AnnotatedSpecTest {
  interface Samples {
    @Cluster(
        system = "5.5.1",
        topology = "SYNC_MASTER",
        flush = "async",
        nodes = 3,
        properties = "inSyncReplicas = 2")
    @Faults(
        value = "kill:leader,pause",
        workload = "log",
        queues = 2,
        seed = 7,
        require = "keeps",
        recovery = "9s")
    void annotated();

    @Faults(spec = "repro.json")
    void fromFile();
  }

  @Test
  void shouldDescribeTheRun() throws Exception {
    Faults faults = Samples.class.getMethod("annotated").getAnnotation(Faults.class);
    String text = AnnotationSpec.spec(faults).toString();

    RunSpec spec =
        SpecFile.parse(
            "test", Documents.strict("test", text, ObjectNode.class), SpecFile.defaults());

    assertThat(spec.describe())
        .startsWith("log on ")
        .endsWith("faults [kill:leader, pause], 60 s, seed 7");
    assertThat(spec.load().shape()).isEqualTo(new LoadShape(null, 2, null, null));
    assertThat(spec.requirement()).isEqualTo(Requirement.KEEPS);
    assertThat(AnnotationSpec.overrides(faults, "process")).contains("--recovery=9s");
  }

  @Test
  void shouldDescribeTheCluster() throws Exception {
    ClusterBuilder cluster =
        new ClusterBuilder(Samples.class.getMethod("annotated").getAnnotation(Cluster.class));

    assertThat(String.join(" ", cluster.options("file", Path::toString)))
        .isEqualTo(
            "--system=5.5.1 --topology=SYNC_MASTER --flush=async --groups=1 --nameservers=3 --nodes=3 @file");
    assertThat(cluster.propertyFile()).isEqualTo("\"--property=inSyncReplicas=2\"\n");
  }

  @Test
  void shouldLayNoDefaultOverAFile() throws Exception {
    Faults faults = Samples.class.getMethod("fromFile").getAnnotation(Faults.class);

    assertThat(AnnotationSpec.overrides(faults, ""))
        .noneMatch(option -> option.startsWith("--time"));
  }
}
