package org.ordeal.cluster.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;

/**
 * Fetches a stand-in for Knossos from a repository on loopback, whose behaviour the first part of
 * the path chooses. Every test mirrors Maven Central and Clojars to that server.
 */
@Isolated
class MavenRepositoriesTest {
  private static final String POM =
      "<project><modelVersion>4.0.0</modelVersion><groupId>knossos</groupId>"
          + "<artifactId>knossos</artifactId><version>%s</version></project>"
              .formatted(KnossosJars.ARTIFACT.split(":")[2]);

  private final Properties before = (Properties) System.getProperties().clone();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> progress = new CopyOnWriteArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private HttpServer server;
  @TempDir Path home;

  @BeforeEach
  void start() throws IOException {
    Files.createDirectory(home.resolve(".m2"));
    System.setProperty("user.home", home.toString());
    System.clearProperty("maven.repo.local");
    environment.put("MAVEN_HOME", home.resolve("maven").toString());
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    System.setProperties(before);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      requests.add(path);
      String body = path.contains(".pom") ? POM : "classes";
      String login = "Basic " + Base64.getEncoder().encodeToString("me:made-up".getBytes(UTF_8));
      if (path.startsWith("/empty/") || path.endsWith(".md5")) {
        exchange.sendResponseHeaders(404, -1);
      } else if (path.startsWith("/private/")
          && !login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"r\"");
        exchange.sendResponseHeaders(401, -1);
      } else {
        if (path.endsWith(".sha1")) {
          body = DigestUtils.sha1Hex(body);
        } else if (path.matches("/corrupt/.*\\.jar")) {
          body = "<html>Please log in</html>";
        }
        exchange.sendResponseHeaders(200, body.length());
        exchange.getResponseBody().write(body.getBytes(UTF_8));
      }
    }
  }

  private String url(String behaviour) {
    return "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), behaviour);
  }

  private Path settings(String file, String behaviour, String more) throws IOException {
    String text =
        "<settings><mirrors><mirror><id>m</id><mirrorOf>*,!corp</mirrorOf><url>%s</url></mirror></mirrors>%s</settings>"
            .formatted(url(behaviour), more);
    return FileTree.replace(home.resolve(file), text.getBytes(UTF_8));
  }

  private Path fetch() {
    return Path.of(KnossosJars.classPath(environment, progress::add));
  }

  @Test
  void shouldFetchOnceIntoTheLocalRepository() throws IOException {
    settings(".m2/settings.xml", "good", "");

    assertThat(fetch()).startsWith(home.resolve(".m2/repository")).hasContent("classes");
    requests.clear();
    assertThat(fetch()).exists();
    assertThat(requests).isEmpty();
    assertThat(progress).singleElement().asString().startsWith("downloading knossos-");
  }

  @Test
  void shouldUseOfflineWhatMavenHasFetched() throws IOException {
    settings(".m2/settings.xml", "good", "");
    Path jar = fetch();
    String name = jar.getFileName().toString().replace(".jar", "");
    // Maven 3.10 adds a digest of the repository's address to its id.
    Files.writeString(
        jar.resolveSibling("_remote.repositories"),
        "%1$s.jar>m-8fac3ebd=\n%1$s.pom>m-8fac3ebd=\n".formatted(name));
    settings(".m2/settings.xml", "good", "<offline>true</offline>");
    assertThat(fetch()).isEqualTo(jar);
  }

  @Test
  void shouldKeepNothingWithAWrongChecksum() throws IOException {
    settings(".m2/settings.xml", "corrupt", "");

    assertThatThrownBy(this::fetch)
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("Checksum validation failed");
    assertThat(FileTree.files(home)).noneMatch(file -> file.toString().endsWith(".jar"));
  }

  @ParameterizedTest
  @CsvSource({"'', <activeProfiles><activeProfile>p</activeProfile></activeProfiles>", "-P p, ''"})
  void shouldAskTheRepositoryOfAnActiveProfile(String arguments, String active) throws IOException {
    environment.put("MAVEN_ARGS", arguments);
    settings(
        ".m2/settings.xml",
        "empty",
        "<profiles><profile><id>p</id><repositories><repository><id>corp</id><url>%s</url></repository></repositories></profile></profiles>%s"
            .formatted(url("good"), active));

    assertThat(fetch()).hasContent("classes");
  }

  @Test
  void shouldDecryptAPasswordAndQuoteARefusal() throws Exception {
    settings(".m2/settings.xml", "private", "");
    assertThatThrownBy(this::fetch).hasMessageContaining("401");

    DefaultPlexusCipher cipher = new DefaultPlexusCipher();
    Files.writeString(
        home.resolve(".m2/settings-security.xml"),
        "<settingsSecurity><master>%s</master></settingsSecurity>"
            .formatted(cipher.encryptAndDecorate("master", "settings.security")));
    settings(
        ".m2/settings.xml",
        "private",
        "<servers><server><id>m</id><username>me</username><password>%s</password></server></servers>"
            .formatted(cipher.encryptAndDecorate("made-up", "master")));

    assertThat(fetch()).hasContent("classes");
  }

  @Test
  void shouldReadTheGlobalSettings() throws IOException {
    settings(".m2/settings.xml", "good", "");
    settings(
        "maven/conf/settings.xml",
        "empty",
        "<localRepository>%s/shared</localRepository>".formatted(home));

    assertThat(fetch()).startsWith(home.resolve("shared"));
  }

  @Test
  void shouldTakeSettingsAndLocalRepositoryOfTheCallingBuild() throws IOException {
    settings(".m2/settings.xml", "empty", "");
    Path given = settings("my settings.xml", "good", "");
    environment.put(
        "ORDEAL_MAVEN_ARGS", "-s\n%s\n-Dmaven.repo.local=%s/my jars\n".formatted(given, home));

    assertThat(fetch()).startsWith(home.resolve("my jars"));
  }

  @ParameterizedTest
  @CsvSource({"-B -o, ''", "'', <offline>true</offline>"})
  void shouldAskNobodyWhenOffline(String arguments, String setting) throws IOException {
    settings(".m2/settings.xml", "good", setting);
    environment.put("MAVEN_ARGS", arguments);

    assertThatThrownBy(this::fetch).hasMessageContaining("offline");
    assertThat(requests).isEmpty();
  }

  @Test
  void shouldNameARemedyForKnossosThatWorksBehindAMirrorOfAll() throws IOException {
    settings(".m2/settings.xml", "empty", "");
    assertThatThrownBy(this::fetch).hasMessageContainingAll(url("empty"), "ORDEAL_CLOJARS_URL");

    environment.put("ORDEAL_CLOJARS_URL", url("clojars"));

    assertThat(fetch()).hasContent("classes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-s /nonexistent.xml", "--settings"})
  void shouldRefuseSettingsThatAreNotThere(String arguments) {
    assertThatThrownBy(() -> MavenOptions.of(Map.of("MAVEN_ARGS", arguments)))
        .isInstanceOf(UsageException.class);
  }
}
