package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.history.NodeKind;

class JvmFlagsTest {
  @Test
  void shouldDropOnlyTheFlagsThatContradictTheUsers() {
    List<String> own = List.of("-XX:+UseSerialGC", "-Xms256m", "-Xmx1g", "-Down");

    assertThat(JvmFlags.overridden(own, List.of("-XX:+UseG1GC")))
        .containsExactly("-Xms256m", "-Xmx1g", "-Down", "-XX:+UseG1GC");
    assertThat(JvmFlags.overridden(own, List.of("-Xmx128m", "-XX:+DisableExplicitGC")))
        .containsExactly("-XX:+UseSerialGC", "-Down", "-Xmx128m", "-XX:+DisableExplicitGC");
  }

  @Test
  void shouldGiveBrokersNormalFlagsOnlyToMeasureSpeed() {
    List<String> own = List.of(JvmFlags.QUICK_COMPILER, "-Xmx1g", "-Down");
    assertThat(JvmFlags.of(NodeKind.BROKER, JvmProfile.SPEED, own))
        .contains("-XX:+UseG1GC", "-Xmx2g", "-Down")
        .noneMatch(flag -> flag.matches(".*(Tier|Serial|Xmx1g).*"));
    assertThat(JvmFlags.of(NodeKind.BROKER, JvmProfile.HEAVY_LOAD, own))
        .containsAll(own)
        .contains("-XX:+UseSerialGC");
  }
}
