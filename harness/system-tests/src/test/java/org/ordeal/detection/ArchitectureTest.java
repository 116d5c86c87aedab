package org.ordeal.detection;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of docs/developers/architecture.md. They live here since this module is built last. */
class ArchitectureTest {

  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  /** The modules that each module may import, beside those that these may import. */
  private static final Map<String, List<String>> IMPORTS =
      Map.ofEntries(
          Map.entry("history", List.of()),
          Map.entry("checks", List.of("history")),
          Map.entry("faults", List.of("history")),
          Map.entry("reports", List.of("model")),
          Map.entry("model", List.of("history")),
          Map.entry("workloads", List.of("checks")),
          Map.entry("verdict", List.of("checks", "model")),
          Map.entry("findings", List.of("verdict")),
          Map.entry("gate", List.of("model")),
          Map.entry("lint", List.of("findings")),
          Map.entry("simulation", List.of()),
          Map.entry("cluster", List.of("model", "faults", "workloads", "simulation")),
          Map.entry("conformance", List.of("cluster", "reports")),
          Map.entry("stores", List.of("cluster", "verdict")),
          Map.entry("runner", List.of("stores", "reports", "findings")),
          Map.entry("explore", List.of("runner")),
          Map.entry("suite", List.of("explore", "conformance", "gate")),
          Map.entry("live", List.of("runner")),
          Map.entry("kubernetes", List.of("live")),
          Map.entry("cli", List.of("suite", "kubernetes", "lint")),
          Map.entry("detection", List.of("cli")));

  private static final JavaClasses HARNESS = compiled(IMPORTS.keySet().stream());
  private static final JavaClasses BROKER = compiled(Stream.of("reference-broker"));

  private static Path folder(String module) {
    Path inHarness =
        HOME.resolve("harness").resolve(module.equals("detection") ? "system-tests" : module);
    return Files.isDirectory(inHarness) ? inHarness : HOME.resolve(module);
  }

  private static JavaClasses compiled(Stream<String> modules) {
    return new ClassFileImporter()
        .importPaths(modules.map(module -> folder(module).resolve("target/classes")).toList());
  }

  private static Stream<String> reach(String module) {
    return Stream.concat(
        Stream.of(module),
        IMPORTS.getOrDefault(module, List.of()).stream().flatMap(ArchitectureTest::reach));
  }

  private static Stream<JavaClass> ordealTypesUsedBy(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
        .filter(used -> used.getName().startsWith("org.ordeal."));
  }

  private static String moduleOf(JavaClass type) {
    return type.getName().split("\\.")[2];
  }

  @Test
  void shouldImportOneWayOnlyAndNeverTheReferenceBroker() {
    assertThat(HARNESS.stream().map(ArchitectureTest::moduleOf))
        .hasSameElementsAs(IMPORTS.keySet());
    for (JavaClass type : HARNESS) {
      assertThat(ordealTypesUsedBy(type).map(ArchitectureTest::moduleOf).distinct())
          .as("modules that %s imports", type.getName())
          .isSubsetOf(reach(moduleOf(type)).collect(Collectors.toSet()));
    }
  }

  @Test
  void shouldKeepTheHarnessOutOfTheReferenceBroker() {
    assertThat(BROKER.stream().flatMap(ArchitectureTest::ordealTypesUsedBy))
        .isNotEmpty()
        .allMatch(used -> BROKER.contain(used.getName()));
  }

  @Test
  void shouldLetTheJudgeReachNoCluster() {
    noClasses()
        .that()
        .resideInAnyPackage("org.ordeal.verdict..", "org.ordeal.model..")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.net\\.(http\\..*|.*Socket.*)|java\\.lang\\.ProcessBuilder|.*SocketChannel")
        .check(HARNESS);
  }

  @Test
  void shouldKeepKnownDefectsOutOfTheGatesDecision() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "org.ordeal.gate..",
            "org.ordeal.suite.trial..",
            "org.ordeal.suite.ledger..",
            "org.ordeal.suite.policy..",
            "org.ordeal.suite.release..")
        .and()
        .doNotHaveSimpleName("DefectLabels")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("org\\.ordeal\\.findings\\..*|.*DefectMatch")
        .check(HARNESS);
  }

  /** The three classes keep the lines that labels need, and label finished results. */
  @Test
  void shouldKeepKnownDefectsOutOfRunsAndExplorations() {
    noClasses()
        .that()
        .resideInAnyPackage("org.ordeal.runner..", "org.ordeal.explore..")
        .and()
        .haveNameNotMatching(".*\\.(RunFacts|RunResults|Exploration)")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.ordeal.findings..")
        .check(HARNESS);
  }

  @Test
  void shouldHaveNoPackageCycles() {
    slices().matching("org.ordeal.(**)").should().beFreeOfCycles().check(HARNESS);
    slices().matching("org.ordeal.(**)").should().beFreeOfCycles().check(BROKER);
  }

  @Test
  void shouldGiveEachTypeOfTheHarnessItsOwnName() {
    assertThat(
            HARNESS.stream()
                .filter(type -> type.isTopLevelClass() || type.isMemberClass())
                .map(JavaClass::getSimpleName)
                .filter(name -> !name.equals("package-info")))
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldKeepNoStaticMutableState() {
    fields()
        .that()
        .areStatic()
        .and()
        .doNotHaveModifier(JavaModifier.SYNTHETIC)
        .and()
        // The JDK calls the simulation through static methods.
        .areDeclaredInClassesThat()
        .resideOutsideOfPackage("org.ordeal.simulation..")
        .should()
        .beFinal()
        .check(HARNESS);
  }

  /** The probe finds the parts of FUSE, and cannot tell that the kernel refuses a mount. */
  @Test
  void shouldChooseFaultDisksOnlyAfterATrial() {
    noClasses()
        .that()
        .resideOutsideOfPackage("org.ordeal.faults..")
        .and()
        .doNotHaveSimpleName("MountTrial")
        .should()
        .callMethod("org.ordeal.faults.disk.FuseSupport", "probe")
        .check(HARNESS);
  }

  @Test
  void shouldHaveNoCatchAllPackages() {
    noClasses()
        .should()
        .resideInAnyPackage("..utils..", "..util..", "..common..", "..manager..", "..impl..")
        .check(HARNESS);
  }

  @Test
  void shouldHaveEveryTypeOfThePluginApiAndUseNoOtherInTheGuide() throws IOException {
    List<String> named =
        Files.readAllLines(HOME.resolve("harness/api/types.txt")).stream()
            .filter(line -> line.startsWith("org."))
            .toList();

    assertThat(named).allMatch(HARNESS::contain);
    StringBuilder guide =
        new StringBuilder(Files.readString(HOME.resolve("docs/developers/adding.md")));
    try (Stream<Path> examples =
        Files.list(HOME.resolve("harness/example/plugin/src/com/example/ordeal"))) {
      for (Path example : examples.toList()) {
        guide.append(Files.readString(example));
      }
    }
    assertThat(
            Pattern.compile("org\\.ordeal(\\.[a-z]+)+\\.[A-Z]\\w*")
                .matcher(guide)
                .results()
                .map(type -> type.group()))
        .isNotEmpty()
        .isSubsetOf(named);
  }
}
