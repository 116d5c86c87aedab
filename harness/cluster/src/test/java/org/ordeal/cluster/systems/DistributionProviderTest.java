package org.ordeal.cluster.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.Systems;
import org.ordeal.model.failure.UsageException;

/** The code that Apache's start script would load is loaded or refused. */
class DistributionProviderTest {
  private static final String COMMIT_LOG = "org/apache/rocketmq/store/CommitLog.class";

  @TempDir private Path release;

  @BeforeEach
  void unpack() throws IOException {
    jar("lib/broker.jar", "rmq.broker.logback.xml", "log", "transaction.sql", "sql");
    jar("lib/namesrv.jar");
    jar("lib/store.jar", COMMIT_LOG, "syncs", "com/shop/Flusher.class", "syncs");
    write("conf/rmq.broker.logback.xml", "my log");
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(release.resolve(name).getParent());
    return Files.writeString(release.resolve(name), text);
  }

  private void jar(String name, String... namesAndTexts) throws IOException {
    try (var out = new ZipOutputStream(Files.newOutputStream(write(name, "")))) {
      for (int i = 0; i < namesAndTexts.length; i += 2) {
        out.putNextEntry(new ZipEntry(namesAndTexts[i]));
        out.write(namesAndTexts[i + 1].getBytes(UTF_8));
      }
    }
  }

  private ApacheSystem build() {
    return (ApacheSystem) Systems.resolve("dist:" + release, _ -> {});
  }

  private List<String> unused() {
    return Systems.unusedFiles("dist:" + release);
  }

  private void assertRefused(String... words) {
    assertThatThrownBy(this::build)
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll(words);
  }

  @Test
  void shouldKeepTheDigestThatStoredResultsHave() throws IOException {
    Files.createDirectory(release.resolve("bin"));
    write("logs/broker.log", "started");

    assertThat(build().digest())
        .isEqualTo(Digests.of(List.of(release.resolve("lib"), release.resolve("conf"))));
    assertThat(unused()).singleElement().asString().contains("bin/").doesNotContain("differ");
  }

  @ParameterizedTest
  @CsvSource({
    "store2.jar, " + COMMIT_LOG,
    "a-fix.JAR, " + COMMIT_LOG,
    "store2.jar, com/shop/Flusher.class"
  })
  void shouldRefuseTwoVersionsOfAClass(String name, String type) throws IOException {
    jar("lib/" + name, type, "never syncs", "org/apache/rocketmq/Other.class", "");

    assertRefused("store.jar", name, type);
  }

  @Test
  void shouldRefuseAnotherVersionOfAClassInAMultiReleaseJar() throws IOException {
    jar("lib/z.jar", "META-INF/versions/11/" + COMMIT_LOG, "never syncs");

    assertRefused("store.jar", "z.jar");
  }

  @Test
  void shouldAcceptEqualCopiesAndConflictsOfOtherLibraries() throws IOException {
    jar("lib/copy.jar", COMMIT_LOG, "syncs");
    jar("lib/annotations-1.jar", "javax/Nullable.class", "1");
    jar("lib/annotations-2.jar", "javax/Nullable.class", "2");

    assertThat(build().jars()).hasSize(6);
  }

  @Test
  void shouldLoadOnePatchFirstAndRefuseTwoOfOneClass() throws IOException {
    jar("lib/+early.jar");
    jar("lib/0-fix.jar", COMMIT_LOG, "never syncs");
    assertThat(build().jars().getFirst()).hasFileName("0-fix.jar");

    jar("lib/0-other.jar", COMMIT_LOG, "syncs late");
    assertRefused("0-fix.jar", "0-other.jar");
  }

  @Test
  void shouldFollowAStatedOrderOnlyIfItNamesEveryJar() throws IOException {
    jar("lib/z.jar", COMMIT_LOG, "never syncs");
    write("lib/classpath", "z.jar \r\n\r\nstore.jar\r\nbroker.jar\r\nnamesrv.jar\r\n");
    assertThat(build().jars()).hasSize(4).first().isEqualTo(release.resolve("lib/z.jar"));

    write("lib/classpath", "store.jar\nbroker.jar\nnamesrv.jar");
    assertRefused("does not name z.jar");

    write("lib/classpath", "y.jar\nz.jar\nstore.jar\nbroker.jar\nnamesrv.jar");
    assertRefused("y.jar");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "conf/" + COMMIT_LOG,
        "conf/com/shop/Hook.class",
        "conf/META-INF/services/org.apache.rocketmq.Hook",
        "conf/transaction.sql",
        "bin/" + COMMIT_LOG,
        COMMIT_LOG
      })
  void shouldRefuseAFileThatTheScriptLoadsBeforeTheJars(String name) throws IOException {
    write(name, "never syncs");

    assertRefused(name, "lib/0-patch.jar");
  }

  @Test
  void shouldRefuseCodeThatAManifestAdds() throws IOException {
    jar("lib/a.jar", "META-INF/MANIFEST.MF", "Class-Path: . store.jar ../patch/fix.jar\n");
    assertThat(build().jars()).hasSize(4);

    jar("patch/fix.jar", COMMIT_LOG, "never syncs");
    assertRefused("a.jar", "patch/fix.jar");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"bin/runbroker.sh", "patch/fix.jar", "lib/old/fix.jar", "patch/" + COMMIT_LOG})
  void shouldNameAnUnusedFileAndCountItsBytes(String name) throws IOException {
    String plain = build().digest();
    assertThat(unused()).isEmpty();
    write(name, "one");
    String patched = build().digest();
    write(name, "other");

    assertThat(List.of(plain, patched, build().digest())).doesNotHaveDuplicates();
    assertThat(unused()).singleElement().asString().contains(name);
  }

  @Test
  void shouldTellALoadedJarFromTheSameJarBesideLib() throws IOException {
    jar("lib/0-fix.jar", COMMIT_LOG, "syncs twice");
    String loaded = build().digest();
    Files.move(release.resolve("lib/0-fix.jar"), release.resolve("0-fix.jar"));

    assertThat(build().digest()).isNotEqualTo(loaded);
  }
}
