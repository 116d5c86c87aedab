package org.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.campaigns.reproduce.Candidate;
import org.ordeal.campaigns.reproduce.Frequency;
import org.ordeal.campaigns.reproduce.JunitTest;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;

/** The test that {@code ordeal reproduce} writes fits the annotations of this module. */
class GeneratedTestTest {

  private final RunSpec request =
      RunSpec.of("durability")
          .withSystem("exec:sh \"start\" \\1")
          .withCluster(
              RunSpec.Cluster.of(Topology.DLEDGER, Flush.ASYNC)
                  .withNameServers(2)
                  .withProperties(Map.of("brokerRole", "SYNC_MASTER")))
          .withLoad(
              new RunSpec.Load(
                  "durability", Duration.ofSeconds(20), null, null, new LoadShape(null, 2, 4096)))
          .withRequirement(Requirement.KEEPS)
          .withSeed(7);

  private final Candidate candidate = new Candidate(new Schedule(7, 20_000, List.of()), 3, 1, 300);

  @Test
  void shouldCompileAndDescribeTheRun(@TempDir Path classes) throws Exception {
    Class<?> test = compiled(JunitTest.source(request, candidate, new Frequency(8, 10)), classes);

    Cluster cluster = test.getAnnotation(Cluster.class);
    assertThat(cluster.system()).isEqualTo(request.system());
    assertThat(cluster.flush()).isEqualTo("async");
    assertThat(cluster.nodes()).isEqualTo(3);
    assertThat(cluster.nameServers()).isEqualTo(2);
    assertThat(cluster.properties()).containsExactly("brokerRole=SYNC_MASTER");
    var method = test.getDeclaredMethod("shouldKeepItsPromises", TestRun.class);
    Faults faults = method.getAnnotation(Faults.class);
    assertThat(faults.schedule()).endsWith("repro.json");
    assertThat(faults.clients()).isEqualTo(1);
    assertThat(faults.require()).isEqualTo("keeps");
    assertThat(method.getAnnotation(RepeatedTest.class).value()).isEqualTo(6);
    assertThat(Options.of(faults))
        .contains("--queues=2", "--message-size=4096", "--recovery=60000ms");
  }

  @Test
  void shouldRunOnceWhereVeryManyRunsAllFailed(@TempDir Path classes) throws Exception {
    Class<?> test =
        compiled(JunitTest.source(request, candidate, new Frequency(100, 100)), classes);

    assertThat(Arrays.stream(test.getDeclaredMethods()).filter(m -> !m.isSynthetic()))
        .singleElement()
        .matches(method -> method.isAnnotationPresent(Test.class));
  }

  private static Class<?> compiled(String source, Path classes) throws Exception {
    JavaFileObject file =
        new SimpleJavaFileObject(
            URI.create("string:///ReproductionTest.java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
          }
        };
    StringWriter said = new StringWriter();
    boolean compiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(
                said,
                null,
                null,
                List.of(
                    "-proc:none",
                    "-d",
                    classes.toString(),
                    "-cp",
                    System.getProperty("java.class.path")),
                null,
                List.of(file))
            .call();
    assertThat(compiled).as(source + said).isTrue();
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {classes.toUri().toURL()}, GeneratedTestTest.class.getClassLoader())) {
      return loader.loadClass("ReproductionTest");
    }
  }
}
