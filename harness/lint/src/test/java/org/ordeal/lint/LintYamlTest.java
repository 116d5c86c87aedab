package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.model.failure.UsageException;

/** A file that is no YAML gets its line and cause, whether it is named or found in a folder. */
class LintYamlTest extends ComposeFolder {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'    command: sh mqnamesrv' | '\tcommand: sh mqnamesrv'        | 7  | a tab",
        "'    command: sh mqnamesrv' | '  \u00a0 command: sh mqnamesrv' | 7  | NO-BREAK SPACE",
        "'  b:'                      | '\u00a0\u00a0b:'                 | 10 | NO-BREAK SPACE",
        "'command: sh mqnamesrv'     | 'command\uff1ash mqnamesrv'      | 7  | FULLWIDTH COLON",
        "'sh mqnamesrv'              | 'sh \u001bmqnamesrv'             | 7  | U+001B",
        "'9876\"]'                   | '9876\"'                         | 10 | in line 8",
        "'x-common:'                 | '```yaml\nx-common:'             | 1  | Markdown",
        "'  b:'                      | '  ns:'                          | 10 | ns is there twice"
      })
  void shouldNameTheLineAndTheCause(String valid, String typed, int line, String cause)
      throws IOException {
    write("compose.yaml", COMPOSE.replace(valid, typed));

    for (Path given : List.of(directory.resolve("compose.yaml"), directory)) {
      assertThatThrownBy(() -> new Lint("").check(List.of(given)))
          .isInstanceOf(UsageException.class)
          .hasMessageContainingAll("compose.yaml:" + line + ":", cause)
          .hasMessageNotContaining("helm");
    }
  }

  @Test
  void shouldFindAManifestWhoseEndingIsInCapitals() throws IOException {
    Files.move(directory.resolve("compose.yaml"), directory.resolve("mq.YML"));

    assertThat(Deployment.release(List.of(directory))).contains("5.3.2");
  }

  @Test
  void shouldAskToRenderOnlyATemplate() throws IOException {
    write("pods.yaml", "kind: StatefulSet\n{{- if .Values.broker }}\nspec: {}\n");

    assertThatThrownBy(() -> new Lint("").check(List.of(directory.resolve("pods.yaml"))))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("pods.yaml:2:", "helm template");
  }

  @Test
  void shouldAcceptOddBlanksInTextAndBrokenFilesOfOtherTools() throws IOException {
    write("compose.yaml", "\ufeff" + COMPOSE.replace("#b", "labels: {owner: 'a\u00a0b'} #\u3000"));
    write("ci.yaml", "jobs:\n\tbuild: {}\n");

    assertProblem("");
    assertThat(deployment().sizes()).containsExactly(1);
  }
}
