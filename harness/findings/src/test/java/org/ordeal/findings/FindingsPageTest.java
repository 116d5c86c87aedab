package org.ordeal.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.findings.DefectAssessment.DefectHarm;
import org.ordeal.findings.DefectAssessment.Likelihood;
import org.ordeal.findings.DefectAssessment.UpstreamStatus;
import org.ordeal.findings.KnownDefect.DefectScope;
import org.ordeal.model.configuration.Topology;

/** Generates the parts of the findings' pages that lie between marks, and notices a stale page. */
class FindingsPageTest {

  private static final String WRITE = "ordeal.findings.write";

  /** The findings that are neither deliberate nor fixed come first; the page explains the rest. */
  private static final List<KnownDefect> RANKED =
      KnownDefects.all().stream()
          .filter(KnownDefect::isOurs)
          .sorted(
              comparing(
                      KnownDefect::assessment,
                      comparing((DefectAssessment one) -> one.status() == UpstreamStatus.FIXED)
                          .thenComparing(one -> one.status() == UpstreamStatus.DELIBERATE))
                  .thenComparing(KnownDefect.GRAVEST_FIRST))
          .toList();

  enum Language {
    ENGLISH,
    CHINESE;

    String pick(String english, String chinese) {
      return this == ENGLISH ? english : chinese;
    }

    String label(DefectHarm harm) {
      return switch (harm) {
        case LOSS -> pick("loss", "丢失");
        case UNDELIVERED -> pick("not delivered", "未投递");
        case OUTAGE -> pick("outage", "中断");
        case WRONG -> pick("wrong data", "数据错误");
        case MINOR -> pick("minor", "轻微");
      };
    }

    String label(Likelihood likelihood) {
      return switch (likelihood) {
        case COMMON -> pick("common", "常见");
        case OCCASIONAL -> pick("occasional", "偶发");
        case RARE -> pick("rare", "罕见");
      };
    }

    String label(UpstreamStatus status) {
      return switch (status) {
        case UNREPORTED -> pick("no report found", "未找到报告");
        case REPORTED -> pick("known", "已知");
        case DELIBERATE -> pick("deliberate", "有意为之");
        case FIXED -> pick("fixed", "已修复");
      };
    }

    Map<String, String> texts(KnownDefect defect) {
      if (this == CHINESE) {
        return Objects.requireNonNull(defect.analysis().chinese());
      }
      Map<String, String> texts = new HashMap<>();
      texts.put("title", defect.title());
      texts.put("effect", defect.analysis().effect());
      texts.put("cause", defect.analysis().cause());
      texts.put("seen", defect.analysis().seen());
      texts.put("remedy", defect.remedy().text());
      texts.compute("trial", (_, _) -> defect.remedy().trial());
      texts.put("needs", defect.assessment().needs());
      texts.compute("guarantee", (_, _) -> defect.assessment().guarantee());
      texts.compute("upstream", (_, _) -> defect.assessment().upstream());
      texts.compute("repair", (_, _) -> defect.analysis().repair());
      return texts;
    }

    String counts() {
      StringBuilder table = new StringBuilder(pick("\n|Upstream|Findings|", "\n|上游状态|总数|"));
      for (DefectHarm harm : DefectHarm.values()) {
        table.append(label(harm)).append('|');
      }
      table.append("\n|---|--:|").append("--:|".repeat(DefectHarm.values().length));
      for (UpstreamStatus status : UpstreamStatus.values()) {
        List<DefectHarm> harms =
            RANKED.stream()
                .map(KnownDefect::assessment)
                .filter(one -> one.status() == status)
                .map(DefectAssessment::harm)
                .toList();
        table.append("\n|%s|**%d**|".formatted(label(status), harms.size()));
        for (DefectHarm harm : DefectHarm.values()) {
          table.append(Collections.frequency(harms, harm)).append('|');
        }
      }
      return table + "\n";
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
      if (scope.when() != null) {
        conditions.add(scope.when().text);
      }
      KnownDefect.Releases releases = defect.releases();
      return "|[%s](#%s)|%s|%s|%s|%s|%s%s → %s|\n"
          .formatted(
              texts(defect).get("title"),
              defect.id(),
              label(defect.assessment().harm()),
              label(defect.assessment().likelihood()),
              label(defect.assessment().status()),
              conditions.isEmpty() ? pick("any", "任意") : String.join("; ", conditions),
              releases.orEarlier() ? "≤" : "",
              releases.since(),
              releases.repaired() == null ? "…" : releases.repaired());
    }

    String section(KnownDefect defect) {
      Map<String, String> texts = texts(defect);
      DefectAssessment assessment = defect.assessment();
      // On the site, docs/hooks.py turns this into a link to the report of the run.
      String run = "../harness/verdict/src/test/findings/" + defect.id();
      String facts =
          pick(
                  """
                  - **Harm:** %s.
                  - **Event (%s):** %s
                  - **Documented guarantee:** %s
                  - **Upstream:** %s. %s
                  - **Evidence (%s):** %s %s""",
                  """
                  - **危害：** %s。
                  - **触发事件（%s）：** %s
                  - **文档中的保证：** %s
                  - **上游状态：** %s。%s
                  - **证据（%s）：** %s%s""")
              .formatted(
                  label(assessment.harm()),
                  label(assessment.likelihood()),
                  texts.get("needs"),
                  texts.getOrDefault("guarantee", pick("We found none.", "未找到。")),
                  label(assessment.status()),
                  texts.getOrDefault("upstream", ""),
                  String.join(", ", defect.releases().seen()),
                  texts.get("seen"),
                  Files.exists(Path.of("../../docs", run))
                      ? "[%s](%s)"
                          .formatted(
                              Files.exists(Path.of("../../docs", run, "history.jsonl.gz"))
                                  ? pick("Stored run", "完整运行记录")
                                  : pick("Excerpt of a run", "运行记录摘录"),
                              run)
                      : "");
      String remedy = texts.get("remedy") + pick(" ", "") + texts.getOrDefault("trial", "");
      return Stream.of(
              "<a id=\"%s\"></a>".formatted(defect.id()),
              "### %s (`%s`)".formatted(texts.get("title"), defect.id()),
              texts.getOrDefault("effect", ""),
              facts,
              pick("**Cause:** ", "**原因：** ") + texts.get("cause"),
              "```mermaid\nsequenceDiagram\n%s```".formatted(defect.analysis().diagram()),
              pick("**What to do:** ", "**对策：** ") + remedy.replace("*", "`*`"),
              texts.containsKey("repair")
                  ? pick("**Repair:** ", "**修复：** ") + texts.get("repair")
                  : "",
              defect.command() == null ? "" : "```\n%s\n```".formatted(defect.command()))
          .filter(paragraph -> !paragraph.isEmpty())
          .collect(joining("\n\n", "\n", "\n"))
          .replace(" \n", "\n")
          .replaceAll(
              "(?:apache/rocketmq)?#(\\d+)", "[#$1](https://github.com/apache/rocketmq/issues/$1)")
          .replaceAll(
              "docs/en/([\\w/]+\\.md)",
              "[$1](https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/$0)");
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
    Path file = Path.of("../../docs", language.pick("findings.md", "findings.zh.md"));
    String table =
        "\n%s\n|---|---|---|---|---|---|\n%s"
            .formatted(
                language.pick(
                    "|Finding|Harm|Event|Upstream|Configuration|Releases|",
                    "|发现|危害|事件|上游状态|配置|版本|"),
                RANKED.stream().map(language::row).collect(joining()));
    String page = fill(Files.readString(file), "table", table);
    page = fill(page, "counts", language.counts());
    page = fill(page, "defects", RANKED.stream().map(language::section).collect(joining()));
    if (Boolean.getBoolean(WRITE)) {
      Files.writeString(file, page);
    }

    assertThat(Files.readString(file)).as("run this test with -D%s=true", WRITE).isEqualTo(page);
  }

  @ParameterizedTest
  @EnumSource
  void shouldNameTheFiveGravestInTheReadme(Language language) {
    assertThat(Path.of("../..", language.pick("README.md", "README.zh.md")))
        .content(UTF_8)
        .containsSubsequence(RANKED.stream().limit(5).map(one -> "#" + one.id() + ")").toList());
  }

  @Test
  void shouldDescribeARepairOfTheFiveGravest() {
    assertThat(RANKED.subList(0, 5)).allMatch(one -> one.analysis().repair() != null);
  }

  @Test
  void shouldGiveTheEvidenceOfEachStatus() {
    for (KnownDefect defect : RANKED) {
      DefectAssessment assessment = defect.assessment();
      assertThat(assessment.status() == UpstreamStatus.FIXED)
          .as(defect.id())
          .isEqualTo(defect.releases().repaired() != null);
      assertThat(assessment.describeStatus())
          .as(defect.id())
          .matches("(No report found|Fixed)\\..*|Known\\. .*#\\d+.*|Deliberate\\. .+");
    }
  }

  @Test
  void shouldHaveTranslatedEveryText() {
    for (KnownDefect defect : RANKED) {
      assertThat(Language.CHINESE.texts(defect))
          .as(defect.id())
          .containsOnlyKeys(Language.ENGLISH.texts(defect).keySet());
    }
  }
}
