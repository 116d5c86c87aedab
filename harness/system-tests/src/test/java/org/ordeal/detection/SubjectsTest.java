package org.ordeal.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Pace;

class SubjectsTest {

  private static final Path HOME = ReferenceProvider.home();

  @Test
  void shouldNameAnomaliesThatThereAreAndFitTheSourceInOnePlace() throws IOException {
    Set<String> known =
        Arrays.stream(AnomalyKind.values()).map(AnomalyKind::id).collect(Collectors.toSet());
    known.add("unrecovered");
    Arrays.stream(DeliveryFigures.Figure.values()).forEach(figure -> known.add(figure.label()));
    assertThat(Subjects.all()).isNotEmpty();
    for (Subject subject : Subjects.all()) {
      assertThat(known).as(subject.id()).containsAll(subject.anomalies());
      assertThat(subject.summary()).as(subject.id()).endsWith(".");
      if (subject.run() == null) {
        assertThat(
                HOME.resolve(
                    "harness/system-tests/src/test/java/org/ordeal/detection/DetectionChaosIT.java"))
            .as("a mutant that no test runs guards no check")
            .content()
            .contains('"' + subject.id());
      }
      for (Subject.Edit edit : subject.code().edits()) {
        Path source = MutantBuild.source(subject.id(), edit);
        String text = Files.readString(source);
        assertThat(MutantBuild.apply(subject.id(), edit, text)).isNotEqualTo(text);
      }
    }
  }

  @Test
  void shouldFindAFileWhateverPackageAnEditNames() throws IOException {
    assertThat(
            MutantBuild.source("m", new Subject.Edit("org/ordeal/gone/SendHandler.java", "", "")))
        .isEqualTo(MutantBuild.source("m", new Subject.Edit("SendHandler.java", "", "")))
        .isRegularFile();
    for (String file : List.of("NoSuch.java", "package-info.java")) {
      assertThatThrownBy(() -> MutantBuild.source("m", new Subject.Edit(file, "", "")))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining(file);
    }
  }

  @Test
  void shouldRefuseAnEditThatFitsNowhereOrTwice() {
    Subject.Edit edit = new Subject.Edit("A.java", "force( file )", "");
    assertThat(MutantBuild.apply("m", edit, "a force(\n    file ) b")).isEqualTo("a  b");
    assertThatThrownBy(() -> MutantBuild.apply("m", edit, "write(file)"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("0 times");
    assertThatThrownBy(() -> MutantBuild.apply("m", edit, "force( file ) force( file )"))
        .hasMessageContaining("2 times");
    assertThatThrownBy(() -> Subjects.named("no-such"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("no-such");
  }

  /** Looks into the broker's jar where it is packaged, and into what jars are made of. */
  @Test
  void shouldShipNoMutant() throws IOException {
    Set<String> shipped = new TreeSet<>();
    for (String module : List.of("reference-broker", "harness/runner")) {
      Path target = HOME.resolve(module).resolve("target");
      try (Stream<Path> files = Files.list(target);
          Stream<Path> classes = Files.walk(target.resolve("classes"))) {
        classes.forEach(file -> shipped.add(target.resolve("classes").relativize(file).toString()));
        for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
          try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream().map(ZipEntry::getName).forEach(shipped::add);
          }
        }
      }
    }
    assertThat(shipped).contains("org/ordeal/broker/BrokerMain.class");
    assertThat(shipped).noneMatch(name -> name.contains("mutants"));
    String archive =
        Files.readString(HOME.resolve("harness/distribution/src/assembly/release.xml"));
    // The manual links to the evidence of findings, which is data.
    assertThat(archive.replace("src/test/findings/", ""))
        .contains("reference-broker/target/lib")
        .doesNotContain("src/test");
  }

  @Test
  void shouldRunTheScheduleOfAMutantExactlyAndWithEachSeed() {
    RunSpec run = DetectionChaosIT.request(Subjects.named("ack-before-fsync"), 5);

    assertThat(run.faults().pace()).isEqualTo(Pace.EXACT);
    assertThat(run.load().full()).isTrue();
    assertThat(run.faults().schedule())
        .isEqualTo(
            new Schedule(
                5,
                10_000,
                List.of(
                    new Schedule.Entry(
                        4_000, 2_000, "power-loss", FaultTarget.ALL, List.of(), Map.of()))));
  }
}
