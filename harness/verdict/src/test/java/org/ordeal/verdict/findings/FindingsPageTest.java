package org.ordeal.verdict.findings;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.findings.KnownDefect.DefectScope;

/** Generates the parts of the findings' pages that lie between marks, and notices a stale page. */
class FindingsPageTest {

  private static final String WRITE = "ordeal.findings.write";

  enum Language {
    ENGLISH(
        "findings.md",
        "| Defect | Configuration | Releases | Seen on |",
        "any",
        "What to do:",
        " "),
    CHINESE("findings.zh.md", "| 缺陷 | 配置 | 版本 | 实测 |", "任意", "对策：", "");

    private final String page;
    private final String header;
    private final String any;
    private final String remedy;
    private final String space;

    Language(String page, String header, String any, String remedy, String space) {
      this.page = "../../docs/" + page;
      this.header = header;
      this.any = any;
      this.remedy = remedy;
      this.space = space;
    }

    Map<String, String> texts(KnownDefect defect) {
      if (this == CHINESE) {
        return defect.analysis().chinese();
      }
      Map<String, String> texts = new HashMap<>();
      texts.put("title", defect.title());
      texts.put("effect", defect.analysis().effect());
      texts.put("cause", defect.analysis().cause());
      texts.put("seen", defect.analysis().seen());
      texts.put("remedy", defect.remedy().text());
      texts.compute("trial", (_, _) -> defect.remedy().trial());
      return texts;
    }

    String row(KnownDefect defect) {
      DefectScope scope = defect.configuration();
      List<String> conditions = new ArrayList<>();
      if (scope.topologies() != null) {
        conditions.add(
            scope.topologies().stream().sorted().map(Topology::label).collect(joining(", ")));
      }
      if (scope.flush() != null) {
        conditions.add(scope.flush().property());
      }
      if (scope.on() != null) {
        conditions.add(scope.on());
      }
      KnownDefect.Releases releases = defect.releases();
      return "|[%s](#%s)|%s|%s%s → %s|%s|\n"
          .formatted(
              texts(defect).get("title"),
              defect.id(),
              conditions.isEmpty() ? any : String.join("; ", conditions),
              releases.orEarlier() ? "≤" : "",
              releases.since(),
              releases.repaired() == null ? "…" : releases.repaired(),
              String.join(", ", releases.seen()));
    }

    String section(KnownDefect defect) {
      Map<String, String> texts = texts(defect);
      // On the site, docs/hooks.py turns this into a link to the report of the run.
      String run = "../harness/verdict/src/test/findings/" + defect.id();
      Integer issue = defect.analysis().issue();
      String story =
          String.join(space, texts.get("effect"), texts.get("cause"), texts.get("seen"))
              + (issue == null ? "" : " (apache/rocketmq#%d)".formatted(issue))
              + (Files.exists(Path.of("../../docs", run))
                  ? " [%s](%s)".formatted(this == CHINESE ? "运行记录" : "Run", run)
                  : "");
      return """

      <a id="%s"></a>

      ### %s (`%1$s`)

      %s

      ```mermaid
      sequenceDiagram
      %s```

      **%s** %s
      %s"""
          .formatted(
              defect.id(),
              texts.get("title"),
              story.replaceAll(
                  "apache/rocketmq#(\\d+)", "[#$1](https://github.com/apache/rocketmq/issues/$1)"),
              defect.analysis().diagram(),
              remedy,
              String.join(space, texts.get("remedy"), texts.getOrDefault("trial", ""))
                  .strip()
                  .replace("*", "`*`"),
              defect.command() == null ? "" : "\n```\n%s\n```\n".formatted(defect.command()));
    }
  }

  private static String fill(String page, String mark, String text) {
    assertThat(page).contains("<!-- %s -->\n".formatted(mark));
    return page.replaceFirst(
        "(?s)(<!-- %s -->\n).*?(<!-- end -->)".formatted(mark),
        "$1" + Matcher.quoteReplacement(text) + "\n$2");
  }

  @ParameterizedTest
  @EnumSource
  void shouldHaveWrittenThePageFromTheData(Language language) throws IOException {
    Path file = Path.of(language.page);
    List<KnownDefect> all = KnownDefects.all();
    String table =
        "\n%s\n|---|---|---|---|\n%s"
            .formatted(language.header, all.stream().map(language::row).collect(joining()));
    String page = fill(Files.readString(file), "table", table);
    page = fill(page, "defects", all.stream().map(language::section).collect(joining()));
    if (Boolean.getBoolean(WRITE)) {
      Files.writeString(file, page);
    }

    assertThat(Files.readString(file)).as("run this test with -D%s=true", WRITE).isEqualTo(page);
    assertThat(page)
        .as("the number of defects")
        .containsPattern("\\b%d( defects| 个缺陷)".formatted(all.size()));
  }

  @Test
  void shouldHaveTranslatedEveryText() {
    for (KnownDefect defect : KnownDefects.all()) {
      assertThat(Language.CHINESE.texts(defect))
          .as(defect.id())
          .containsOnlyKeys(Language.ENGLISH.texts(defect).keySet());
    }
  }
}
