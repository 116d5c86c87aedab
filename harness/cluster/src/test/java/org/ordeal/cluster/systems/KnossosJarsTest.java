package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;

/** Fetches from a repository in a folder, with stand-ins for the jars: Clojars is not asked. */
@Isolated
class KnossosJarsTest {

  private final Properties before = (Properties) System.getProperties().clone();
  @TempDir private Path home;

  @BeforeEach
  void useAnotherHome() throws IOException {
    Files.createDirectory(home.resolve(".m2"));
    System.setProperty("user.home", home.toString());
    System.setProperty("maven.repo.local", home.resolve("local").toString());
  }

  @AfterEach
  void restore() {
    System.setProperties(before);
  }

  private void publish(String name, String version, String dependencies) throws IOException {
    Path folder =
        Files.createDirectories(home.resolve("clojars/" + name + "/" + name + "/" + version));
    Files.writeString(folder.resolve(name + "-" + version + ".jar"), name);
    Files.writeString(
        folder.resolve(name + "-" + version + ".pom"),
        "<project><modelVersion>4.0.0</modelVersion>%s<dependencies>%s</dependencies></project>"
            .formatted(coordinates(name, version), dependencies));
  }

  private static String coordinates(String name, String version) {
    return "<groupId>%s</groupId><artifactId>%1$s</artifactId><version>%s</version>"
        .formatted(name, version);
  }

  @Test
  void shouldFetchKnossosAndWhatItNeedsOnce() throws IOException {
    String version = KnossosJars.ARTIFACT.split(":")[2];
    publish("knossos", version, "<dependency>" + coordinates("needed", "1") + "</dependency>");
    publish("needed", "1", "");
    String url = home.resolve("clojars").toUri().toString();
    List<String> said = new ArrayList<>();

    String classPath =
        KnossosJars.fetch(
            url,
            line -> {
              synchronized (said) {
                said.add(line);
              }
            });

    assertThat(classPath.split(":"))
        .extracting(jar -> Files.readString(Path.of(jar)))
        .containsExactly("knossos", "needed");
    assertThat(said).hasSize(2).allMatch(line -> line.startsWith("fetched "));
    FileTree.delete(home.resolve("clojars"));
    assertThat(KnossosJars.fetch(url, line -> {})).isEqualTo(classPath);
  }

  @Test
  void shouldSayWhatToSetWhereItCannotBeFetched() throws IOException {
    Files.writeString(
        home.resolve(".m2/settings.xml"), "<settings><offline>true</offline></settings>");

    assertThatThrownBy(() -> KnossosJars.fetch("", line -> {}))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContainingAll(
            "from https://repo.clojars.org/", "ORDEAL_CLOJARS_URL", "ORDEAL_KNOSSOS_CLASSPATH");
  }
}
