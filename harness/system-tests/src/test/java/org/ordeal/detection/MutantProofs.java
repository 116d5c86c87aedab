package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.cluster.systems.ReferenceProvider;

/**
 * Each mutant is as wrong as it claims: a test that the reference broker passes fails with its
 * edits, and the wrong code has run by then.
 */
class MutantProofs {

  /** On a busy machine a leader may be deposed before the wrong code gets its turn. */
  private static final String ATTEMPTS = "3";

  private static final Path BROKER = ReferenceProvider.home().resolve("reference-broker/target");

  @TempDir private Path directory;

  @BeforeAll
  static void needsTheBrokersTests() {
    assumeThat(BROKER.resolve("test-classes/org/ordeal/mutants"))
        .as("the tests of the reference broker must be compiled")
        .isDirectory();
  }

  static Stream<String> mutants() {
    return Subjects.mutants().stream();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void shouldFailATestOfTheReferenceBroker(String name) throws Exception {
    Subject mutant = Subjects.named(name);
    List<Path> broker = ReferenceProvider.classPath();
    List<String> classPath = new ArrayList<>();
    classPath.add(MutantBuild.compile(mutant, broker, directory).toString());
    classPath.add(BROKER.resolve("test-classes").toString());
    broker.forEach(entry -> classPath.add(entry.toString()));
    Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(MutantProofs::isOfTests)
        .forEach(classPath::add);

    Path said = directory.resolve("said");
    int code = run(classPath, mutant.code().proof(), said);

    assertThat(code).as(() -> text(said)).isZero();
  }

  /** Libraries of tests, Apache's client among them; the broker's own are found first. */
  private static boolean isOfTests(String entry) {
    Path path = Path.of(entry);
    String name = path.getFileName().toString();
    return path.endsWith("test-classes") || (name.endsWith(".jar") && !name.startsWith("ordeal-"));
  }

  private static int run(List<String> classPath, String test, Path said) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-ea",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                String.join(File.pathSeparator, classPath),
                ProofMain.class.getName(),
                test,
                ATTEMPTS)
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      return process.waitFor();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the end, which says how the test failed. */
  private static String text(Path file) {
    try {
      List<String> lines = Files.readAllLines(file);
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size()));
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }
}
