package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.console.TerminalFilter;
import org.ordeal.history.text.StableJson;
import picocli.CommandLine;
import tools.jackson.databind.ObjectMapper;

class ControlCharactersTest {

  private static final String HOSTILE = "a\u001b[2J\r\u0007\u009b\u202e\u007fz";
  private static final String ESCAPED = "a\\u001b[2J\\u000d\\u0007\\u009b\\u202e\\u007fz";

  private final StringWriter written = new StringWriter();
  private final PrintWriter terminal = new PrintWriter(written);

  @Test
  void shouldFilterBothStreamsOfEveryCommand() {
    assertFiltered(Main.commandLine(terminal, terminal));
  }

  private void assertFiltered(CommandLine command) {
    written.getBuffer().setLength(0);
    command.getOut().print(HOSTILE);
    command.getErr().printf("%s", HOSTILE);
    assertThat(written).as(command.getCommandName()).hasToString(ESCAPED + ESCAPED);
    command.getSubcommands().values().forEach(this::assertFiltered);
  }

  @ParameterizedTest
  @ValueSource(strings = {"read", ESCAPED})
  void shouldEscapeAHistoryInAVerdictAndInAnError(String f, @TempDir Path directory)
      throws IOException {
    Path history =
        Files.writeString(
            directory.resolve("history.jsonl"),
            """
            {"process":0,"type":"invoke","f":"%1$s","key":"%2$s"}
            {"process":0,"type":"ok","f":"%1$s","key":"%2$s","value":"%2$s"}
            """
                .formatted(f, ESCAPED));

    assertThat(CommandRun.of("check", history.toString(), "--model", "register").output())
        .contains(ESCAPED)
        .doesNotContainPattern("[\\p{Cc}&&[^\\n]]");
  }

  @Test
  void shouldKeepTheMeaningOfJson() throws IOException {
    ObjectMapper json = StableJson.mapper().build();
    TerminalFilter.around(written).print(json.writeValueAsString(HOSTILE));
    assertThat(json.readValue(written.toString(), String.class)).isEqualTo(HOSTILE);
  }

  @Test
  void shouldPassPlainTextAndOnlyOurOwnColours() {
    String plain = "\u4e2d\t$1\\\r\n";
    TerminalFilter.around(written).print(plain + TerminalFilter.trusted("\u001b[0m") + "\u001b[0m");
    assertThat(written).hasToString(plain + "\u001b[0m\\u001b[0m");
  }

  @Test
  void shouldKeepTheStylesOfHelp() {
    CommandLine line = Main.commandLine(terminal, terminal, "check");
    line.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.ON));
    line.execute("check", "--help");
    assertThat(written.toString()).contains("\u001b[").doesNotContain("\\u001b");
  }
}
