package org.ordeal.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.UsageException;

class BrokerJvmTest {
  private static final String OPENS = "--add-opens=java.base/java.nio=ALL-UNNAMED";
  private static final String UNSAFE = "--sun-misc-unsafe-memory-access=allow";

  @TempDir Path directory;

  private static BrokerJvm jvm(int feature, String... options) {
    return new BrokerJvm(new Jdk(Path.of("/jdk"), feature, "JDK " + feature), List.of(options));
  }

  private NodeProgram adapt(BrokerJvm jvm, NodeKind kind, String mainClass) {
    NodeProgram program =
        new NodeProgram(
            mainClass,
            NodeProgram.ownClassPath(),
            List.of("-Xmx1g", OPENS, UNSAFE),
            List.of(),
            Map.of(),
            Map.of(),
            Path.of("nodes.aot"));
    return jvm.adapt(program, new PlannedNode("n0", kind, "g0"), directory, Path.of("/data"));
  }

  @Test
  void shouldKeepOnlyTheFlagsThatTheJdkKnows() {
    NodeProgram program = adapt(jvm(17), NodeKind.BROKER, Test.class.getName());

    assertThat(program.jvmFlags()).containsExactly("-Xmx1g", OPENS);
    assertThat(program.javaHome()).contains(Path.of("/jdk"));
    assertThat(program.aotCache()).isNull();
  }

  @Test
  void shouldLetJdk8ResolveNamesByTheLibrary() {
    assumeThat(NodeClock.available()).as("Ordeal was built without a C compiler").isTrue();

    NodeProgram program = adapt(jvm(8), NodeKind.NAMESERVER, Assertions.class.getName());

    assertThat(program.jvmFlags()).containsExactly("-Xmx1g");
    assertThat(program.environment()).containsEntry("ORDEAL_HOSTS", "/data/hosts");
    assertThat(directory).isNotEmptyDirectory();
  }

  @Test
  void shouldLeaveClientsOnOrdealsJdk() {
    assertThat(adapt(jvm(8), NodeKind.CLIENT, ClusterSpec.class.getName()).javaHome()).isEmpty();
  }

  @Test
  void shouldRefuseServersThatNeedANewerJava() {
    assertThatThrownBy(() -> adapt(jvm(17), NodeKind.BROKER, ClusterSpec.class.getName()))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("need Java 25", "JDK 17");
  }

  @Test
  void shouldRefuseAFolderWithoutJava() {
    assertThatThrownBy(() -> BrokerJvm.of(Map.of(BrokerJvm.HOME, directory.toString())))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(BrokerJvm.HOME, directory + "/bin/java");
  }

  @Test
  void shouldCountEachJvmAsAnotherBuild() {
    assertThat(List.of(jvm(8), jvm(17), jvm(17, "-XX:+UseG1GC"), BrokerJvm.of(Map.of())))
        .map(jvm -> jvm.qualify("digest"))
        .doesNotHaveDuplicates()
        .endsWith("digest");
  }

  @Test
  void shouldNameJdkAndOptionsButNoPassword() {
    assertThat(jvm(8, "-XX:+UseG1GC", "-Dtls.server.keyPassword=made-up").description())
        .isEqualTo("JDK 8 with -XX:+UseG1GC -Dtls.server.keyPassword=***");
  }
}
