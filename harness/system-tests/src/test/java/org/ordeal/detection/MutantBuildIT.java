package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/** An edit that fits may still use what the broker has renamed or hidden. */
class MutantBuildIT {
  @ParameterizedTest
  @MethodSource("org.ordeal.detection.Subjects#mutants")
  void shouldCompileEachMutant(String name, @TempDir Path directory) {
    assertThat(MutantBuild.compile(Subjects.named(name), ReferenceProvider.classPath(), directory))
        .isNotEmptyDirectory();
  }
}
