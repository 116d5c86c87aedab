package org.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;

/** The file that this module writes is the run that its annotations describe. */
class AnnotatedSpecTest {
  interface Samples {
    @Cluster(
        system = "5.5.1",
        topology = "SYNC_MASTER",
        flush = "async",
        nodes = 3,
        properties = "inSyncReplicas = 2 ")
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
    var method = Samples.class.getMethod("annotated");
    Faults faults = method.getAnnotation(Faults.class);

    RunSpec spec =
        SpecFile.parse(
            "test",
            AnnotationSpec.spec(method.getAnnotation(Cluster.class), faults),
            SpecFile.defaults());

    assertThat(spec.describe())
        .isEqualTo(
            "log on rocketmq:5.5.1, sync-master, async, {inSyncReplicas=2}, faults [kill:leader, pause], 60 s, seed 7");
    assertThat(spec.cluster().nodes()).isEqualTo(3);
    assertThat(spec.load().shape()).isEqualTo(new LoadShape(null, 2, null, null));
    assertThat(spec.requirement()).isEqualTo(Requirement.KEEPS);
    assertThat(AnnotationSpec.overrides(faults)).contains("--recovery=9s");
  }

  @Test
  void shouldLayNoDefaultOverAFile() throws Exception {
    assertThat(
            AnnotationSpec.overrides(
                Samples.class.getMethod("fromFile").getAnnotation(Faults.class)))
        .noneMatch(option -> option.startsWith("--time"));
  }
}
