package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.cluster.systems.RocketmqProvider;

/** Applies the sets of the repository to Apache's published jars. Starts no cluster. */
class ForkSetsIT {
  private static final Path SETS = ReferenceProvider.home().resolve("benchmarks/forks");

  private static ForkSet all() throws IOException {
    try (Stream<Path> files = Files.list(SETS)) {
      return files
          .filter(file -> file.toString().contains(".yaml"))
          .sorted()
          .map(ForkSet::read)
          .reduce(ForkSet::and)
          .orElseThrow();
    }
  }

  @Test
  void shouldApplyEachForkAlone() throws IOException {
    ForkSet set = all();
    List<Path> jars = jars(set);
    for (ForkSet.Fork fork : set.forks()) {
      assertThat(ForkBuild.of(List.of(fork), jars).changed().size() == 1)
          .isEqualTo(fork.rules().isEmpty());
    }
  }

  @Test
  void shouldShareOneBuildWhoseDigestTellsWhichForksAreOn(@TempDir Path dist) throws IOException {
    ForkSet set = all();
    ForkBuild.of(set.forks(), jars(set)).writeTo(dist, List.of());
    String off = Systems.resolve("dist:" + dist, _ -> {}).digest();

    ForkBuild.switchOn(dist, set.forks());

    assertThat(Systems.resolve("dist:" + dist, _ -> {}).digest()).isNotEqualTo(off);
    try (Stream<Path> jars = Files.list(dist.resolve("lib"))) {
      assertThat(jars.sorted().findFirst()).contains(dist.resolve(ForkBuild.JAR));
    }
  }

  @Test
  void shouldRemoveEachCallThatSyncsInTurn() throws IOException {
    ForkSet set = ForkSet.read(SETS.resolve("syncs.yaml"));
    List<Path> jars = jars(set);
    Map<String, List<String>> published = new HashMap<>();
    for (Path jar : jars) {
      if (jar.getFileName().toString().matches("rocketmq-(store|broker|common)-.*")) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
          for (ZipEntry entry : zip.stream().filter(e -> e.getName().endsWith(".class")).toList()) {
            published.put(entry.getName(), syncs(zip.getInputStream(entry).readAllBytes()));
          }
        }
      }
    }

    List<String> removed =
        set.forks().stream()
            .flatMap(fork -> fork.rules().stream())
            .filter(rule -> rule.at().matches("call (force|fsyncDirectory)"))
            .filter(rule -> !rule.code().contains("$proceed"))
            .map(rule -> rule.type().replace('.', '/') + ":" + rule.line())
            .toList();

    assertThat(removed)
        .hasSameSizeAs(set.forks())
        .containsExactlyInAnyOrderElementsOf(
            published.values().stream().flatMap(List::stream).toList());
  }

  private static List<Path> jars(ForkSet set) {
    return new RocketmqProvider().serverJars(set.release(), _ -> {});
  }

  private static List<String> syncs(byte[] bytes) {
    ClassModel type = ClassFile.of().parse(bytes);
    List<String> found = new ArrayList<>();
    for (MethodModel method : type.methods()) {
      int line = 0;
      for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
        if (element instanceof LineNumber number) {
          line = number.line();
        } else if (element instanceof InvokeInstruction call
            && (Set.of("force", "fsyncDirectory", "msync").contains(call.name().stringValue())
                || (call.name().equalsString("sync")
                    && call.owner().asInternalName().equals("java/io/FileDescriptor")))) {
          found.add(type.thisClass().asInternalName() + ":" + line);
        }
      }
    }
    return found;
  }
}
