package org.ordeal.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.maven.artifact.DefaultArtifact;
import org.apache.maven.artifact.handler.DefaultArtifactHandler;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.maven.ReactorModule.Stage;

/** A jar is written as words: {@code FILE=TEXT}, and {@code @NAME} for a project's descriptor. */
class DistributionCheckTest {
  private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
  private static final String STORE = "@store Store.class=syncs Queue.class=q a.xml=1";

  @TempDir Path root;
  private final List<ReactorModule> modules = new ArrayList<>();

  private static Path jar(Path file, String words) throws IOException {
    Files.createDirectories(file.getParent());
    try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String word : (words + " META-INF/MANIFEST.MF=" + UUID.randomUUID()).split(" ", -1)) {
        String entry = word.replaceFirst("@(.*)", "META-INF/maven/g/$1/pom.properties=" + file);
        out.putNextEntry(new ZipEntry(entry.split("=", 2)[0]));
        out.write(entry.split("=", 2)[1].getBytes(UTF_8));
      }
    }
    return file;
  }

  /** Writes a jar of an earlier build into the distribution. */
  private Path ship(String name, String words) throws IOException {
    Path file = jar(root.resolve("dist/lib").resolve(name), words);
    return Files.setLastModifiedTime(file, FileTime.from(START.minusSeconds(60)));
  }

  private MavenProject project(String name, String words) throws IOException {
    MavenProject project = new MavenProject();
    project.setGroupId("g");
    project.setArtifactId(name);
    project.setFile(root.resolve(name + "/pom.xml").toFile());
    project.setArtifact(
        new DefaultArtifact("g", name, "1", null, "jar", "", new DefaultArtifactHandler("jar")));
    Path sources = Files.createDirectories(root.resolve(name + "/src/main/java"));
    if (name.equals("store")) {
      Files.writeString(sources.resolve("Store.java"), "");
    }
    project.getBuild().setSourceDirectory(sources.toString());
    project.getBuild().setDirectory(root.resolve(name + "/target").toString());
    project.getBuild().setFinalName(name + "-1");
    jar(builtJar(name), words);
    return project;
  }

  private Path builtJar(String name) {
    return root.resolve("%s/target/%1$s-1.jar".formatted(name));
  }

  private void module(String name, Stage stage, String words) throws IOException {
    MavenProject project = project(name, words);
    if (stage == Stage.PACKAGED) {
      project.getArtifact().setFile(builtJar(name).toFile());
    }
    modules.add(new ReactorModule(project, stage != Stage.LEFT_OUT));
  }

  private void check() throws IOException, MojoFailureException {
    new DistributionCheck(root.resolve("dist").toFile(), modules, START.toEpochMilli())
        .requireCurrent();
  }

  private void assertCurrent() {
    assertThatCode(this::check).doesNotThrowAnyException();
  }

  private void assertFails(String... words) {
    assertThatThrownBy(this::check)
        .isInstanceOf(MojoFailureException.class)
        .hasMessageContainingAll(words);
  }

  @Test
  void shouldAcceptEqualCodeUnderAnotherNameAndTime() throws IOException {
    module("store", Stage.PACKAGED, STORE);
    module("tools", Stage.PENDING, "@tools Admin.class=a");
    ship("renamed.jar", STORE);
    ship("netty.jar", "@netty Channel.class=c");

    assertCurrent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@store Store.class=old Queue.class=q a.xml=1",
        "@store Store.class=syncs Queue.class=q a.xml=0",
        "@store Store.class=syncs Queue.class=q a.xml=1 Deleted.class=d",
        "@store Store.class=syncs a.xml=1",
        "Store.class=syncs Queue.class=q a.xml=0",
        "@store @netty Store.class=old Queue.class=q Channel.class=c",
        "@store @netty shaded/Store.class=old",
        "@apache Store.class=original Broker.class=b"
      })
  void shouldRefuseOtherCodeWhateverItsName(String words) throws IOException {
    module("store", Stage.PACKAGED, STORE);
    ship("renamed.jar", words);

    assertFails("lib/renamed.jar is not the jar that this reactor has built", "profile");
  }

  @Test
  void shouldAcceptAModuleThatHidesAClassOfApache() throws IOException {
    module("store", Stage.PACKAGED, STORE);
    ship("0-store.jar", STORE);
    ship("store-1.jar", "@apache Store.class=original Broker.class=b");

    assertCurrent();
  }

  @Test
  void shouldRefuseAModuleThatIsBuiltAfterTheGate() throws IOException {
    module("store", Stage.PENDING, STORE);
    ship("renamed.jar", "Store.class=syncs");

    assertFails("lib/renamed.jar", "has not packaged g:store yet");
  }

  @Test
  void shouldCompareAModuleThatWasLeftOutWithItsLastJar() throws IOException {
    module("store", Stage.LEFT_OUT, STORE);
    ship("store-1.jar", STORE);
    assertCurrent();

    ship("store-1.jar", STORE.replace("syncs", "old"));
    assertFails("lib/store-1.jar", "-am");
  }

  @Test
  void shouldRefuseAModuleThatWasLeftOutAndHasChanged() throws IOException {
    MavenProject store = project("store", STORE);
    Files.setLastModifiedTime(builtJar("store"), FileTime.from(START));
    modules.add(new ReactorModule(store, false));
    ship("store-1.jar", STORE);

    assertFails("g:store", "newer than its sources");
  }

  @Test
  void shouldAcceptAShadedJarOnlyIfItWasBuiltWithItsParts() throws IOException {
    String shaded = "@all @store Store.class=rewritten Queue.class=q";
    ship("all.jar", shaded);
    module("store", Stage.PACKAGED, STORE);
    module("all", Stage.PACKAGED, shaded);
    assertCurrent();

    modules.removeLast();
    module("all", Stage.LEFT_OUT, shaded);
    assertFails("lib/all.jar", "-am");
  }

  @Test
  void shouldAcceptAJarThatThisBuildHasShadedIntoTheDistribution() throws IOException {
    module("store", Stage.PACKAGED, STORE);
    jar(root.resolve("dist/lib/all.jar"), "@store @netty Store.class=rewritten");

    assertCurrent();
  }

  @Test
  void shouldNameTheProfileIfNothingWasAssembled() {
    assertFails("There is no distribution", "profile");
  }
}
