package org.ordeal.lint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.Flush;

/** Property files have the values that RocketMQ gets from {@link Properties#load}. */
class PropertyFileTest {
  private static final String BROKER = "brokerName=a\nnamesrvAddr=192.0.2.5:9876\n";
  private static final Charset GBK = Charset.forName("GBK");

  private static final List<String> PIECES =
      List.of(
          "a", "b", "key", "=", "=", ":", " ", "\t", "\f", "\n", "\n", "\r", "\r\n", "#", "!", "\\",
          "\\", "\\\n", "\\\r\n", "\\u0041", "\\u3000", "\\u00", "\\t", "\u3000", "\u00a0",
          "\u2003", "\u2028", "\u0085", "\u000b", "\u001c", "\ufeff", "\u200b", "\u4e2d");

  @TempDir Path directory;

  @Test
  void shouldHaveTheValuesOfPropertiesLoad() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(25), 0, PIECES.size()).forEach(at -> text.append(PIECES.get(at)));
      assertSameValues(text.toString().getBytes(i % 4 == 0 ? GBK : UTF_8));
    }
  }

  private static void assertSameValues(byte[] file) throws IOException {
    Properties expected = new Properties();
    try {
      expected.load(new ByteArrayInputStream(file));
    } catch (IllegalArgumentException malformedEscape) {
      assertThatThrownBy(() -> PropertyLines.read("f", file, 1)).hasMessageContaining("not start");
      return;
    }
    Map<Object, Object> found = new HashMap<>();
    PropertyLines.read("f", file, 1).entries().forEach(one -> found.put(one.key(), one.value()));
    // A backslash alone at the end of a file is an empty key in some JDKs. No server reads that.
    expected.remove("");
    found.remove("");
    assertThat(found).as(new String(file, UTF_8)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'_flushDiskType=SYNC_FLUSH', 3000, UTF-8, U+3000 (IDEOGRAPHIC SPACE)",
    "'_ flushDiskType=SYNC_FLUSH', 3000, UTF-8, U+3000",
    "'flushDiskType=SYNC_FLUSH_', 3000, UTF-8, U+3000",
    "'flushDiskType=_SYNC_FLUSH', 00A0, UTF-8, U+00A0",
    "'flushDiskType_=SYNC_FLUSH', 200B, UTF-8, U+200B",
    "'_flushDiskType=SYNC_FLUSH', 3000, GBK, the bytes A1 A1",
    "'flushDiskType=SYNC_FLUSH\\u3000', 0020, UTF-8, U+3000"
  })
  void shouldNameAnOddBlankAndRunWithTheDefault(
      String line, String blank, Charset charset, String named) throws IOException {
    String text =
        BROKER
            + line.replace("_FLUSH", "~")
                .replace("_", Character.toString(Integer.parseInt(blank, 16)))
                .replace("~", "_FLUSH");
    Files.write(directory.resolve("broker.conf"), text.getBytes(charset));

    assertThat(report().issues())
        .filteredOn(issue -> issue.severity() == Severity.ERROR)
        .map(LintIssue::text)
        .singleElement()
        .asString()
        .contains("broker.conf:3: error: flushDiskType", named);
    assertThat(Deployment.read(List.of(directory), "5.5.1", 0).flush()).isEqualTo(Flush.ASYNC);
  }

  @Test
  void shouldReadAConfigMapAsTheFileThatAPodGets() throws IOException {
    Files.writeString(
        directory.resolve("map.yaml"),
        "apiVersion: v1\nkind: ConfigMap\ndata:\n  broker.conf: |\n"
            + (BROKER + "flushDiskType=SYNC_FLUSH\u3000").indent(4));
    assertThat(report().issues())
        .anyMatch(issue -> issue.line() == 7 && issue.what().contains("U+3000"));
    assertThat(report().cluster().orElseThrow()).contains("ASYNC_FLUSH");
  }

  @Test
  void shouldTakeCommentsInAnyEncodingAndLettersAsEscapes() throws IOException {
    String text =
        "# \u540c\u6b65\n"
            + BROKER
            + "flushDiskType=SYNC_FLUSH\nstorePathRootDir=/\\u6570\\u636e\n";
    Files.write(directory.resolve("broker.conf"), text.getBytes(GBK));
    assertThat(report().issues()).allMatch(issue -> issue.severity() == Severity.NOTE);

    Files.writeString(directory.resolve("broker.conf"), BROKER + "storePathRootDir=/\u6570\u636e");
    assertThat(report().issues()).anyMatch(issue -> issue.what().contains("Latin-1"));
  }

  @Test
  void shouldSkipNoFileOfAFolderWithoutAWord() throws IOException {
    Files.writeString(directory.resolve("a.conf"), BROKER);
    assertThat(report().unread()).isEmpty();

    Files.writeString(directory.resolve("b.conf"), "\u3000brokerName=b\n\u3000brokerId=0\n");
    Files.writeString(directory.resolve("c.conf"), "listen 80;\n");
    Files.writeString(directory.resolve("notes.txt"), "none\n");
    Files.createSymbolicLink(directory.resolve("d.conf"), directory.resolve("gone"));
    assertThat(report().files()).anyMatch(name -> name.endsWith("b.conf"));
    assertThat(report().unread().toString())
        .contains("c.conf", "d.conf", "notes.txt")
        .doesNotContain("a.conf");
  }

  private LintReport report() {
    return new Lint("5.5.1").check(List.of(directory)).getFirst();
  }
}
