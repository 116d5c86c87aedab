package org.ordeal.cluster.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCacheTest {

  @TempDir private Path directory;
  private Path jar;
  private FileCache cached;

  @BeforeEach
  void remember() throws IOException {
    jar = Files.writeString(directory.resolve("a.jar"), "one");
    cached = new FileCache(directory.resolve("cache"), Duration.ofDays(-1));
    assertThat(ask("first\nanswer")).isEqualTo("first\nanswer");
  }

  private String ask(String fresh) {
    return cached.answer("question", _ -> List.of(jar), () -> fresh);
  }

  @Test
  void shouldKeepAnAnswerWhileItsFilesStayTheSame() {
    assertThat(ask("second")).isEqualTo("first\nanswer");
    assertThat(cached.answer("another", _ -> List.of(jar), () -> "other")).isEqualTo("other");
  }

  @Test
  void shouldNoticeAnotherFileOfTheSameSizeAndTime() throws IOException {
    Path other = Files.writeString(directory.resolve("b.jar"), "two");
    Files.setLastModifiedTime(other, Files.getLastModifiedTime(jar));
    Files.move(other, jar, StandardCopyOption.REPLACE_EXISTING);

    assertThat(ask("second")).isEqualTo("second");
  }

  @Test
  void shouldNoticeAFileThatIsGone() throws IOException {
    Files.delete(jar);

    assertThat(ask("second")).isEqualTo("second");
  }

  @Test
  void shouldNotTrustADamagedEntry() throws IOException {
    Path entry = directory.resolve("cache").resolve(Digests.ofText("question"));
    Files.writeString(entry, Files.readString(entry).replace("answer", "ans"));

    assertThat(ask("second")).isEqualTo("second");
  }

  @Test
  void shouldKeepNothingAboutAFileThatHasOnlyJustChanged() {
    cached = new FileCache(directory.resolve("wary"), Duration.ofDays(1));
    ask("second");

    assertThat(ask("third")).isEqualTo("third");
  }

  @Test
  void shouldAnswerWhereTheCacheCannotBeWritten() {
    cached = new FileCache(jar.resolve("below-a-file"), Duration.ofDays(-1));

    assertThat(ask("second")).isEqualTo("second");
  }
}
