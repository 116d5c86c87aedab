package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;

class DefectListTest {
  @TempDir Path folder;

  private List<LintIssue> defects(String release, String line) throws IOException {
    Path file = Files.writeString(folder.resolve("broker.conf"), "brokerName=a\n" + line);
    return new Lint(release).check(List.of(file)).getFirst().defects();
  }

  @ParameterizedTest
  @CsvSource({
    "5.3.3, enableControllerMode=true, rocketmq-9403, true",
    "5.3.2, enableDLegerCommitLog=true, rocketmq-9403, true",
    "5.3.1, enableControllerMode=true, rocketmq-9403, false",
    "5.3.4, enableControllerMode=true, rocketmq-9403, false",
    "5.2.0, enableDLegerCommitLog=true, rocketmq-8032, true",
    "5.3.0, enableDLegerCommitLog=true, rocketmq-8032, false",
    "5.1.2, enableControllerMode=true, rocketmq-6926, true",
    "5.1.0, transientStorePoolEnable=true, rocketmq-6283, true",
    "5.1.0, transientStorePoolEnable=false, rocketmq-6283, false",
    "5.5.0, enableControllerMode=true, group-offsets, true"
  })
  void shouldWarnOfARepairedBugThatFits(String release, String line, String id, boolean fits)
      throws IOException {
    assertThat(defects(release, line))
        .filteredOn(issue -> issue.text().contains(id))
        .hasSize(fits ? 1 : 0)
        .allMatch(issue -> issue.severity() == Severity.WARNING);
  }

  @Test
  void shouldOnlyNoteWhatNoReleaseRepairs() throws IOException {
    List<LintIssue> all = defects("5.5.1", "enableControllerMode=true\nallAckInSyncStateSet=true");

    assertThat(all)
        .hasSize(4)
        .allMatch(issue -> issue.severity() == Severity.NOTE)
        .noneMatch(issue -> issue.text().contains("proxy-"));
    assertThat(all.getFirst().key()).isEqualTo("separated-master");
  }

  @Test
  void shouldStayShortForAnOldReleaseAndSilentForNone() throws IOException {
    assertThat(defects("5.0.0", "enableControllerMode=true")).hasSize(4);
    assertThat(defects("", "enableControllerMode=true")).isEmpty();
  }
}
