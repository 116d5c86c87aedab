package org.ordeal.runner.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.message.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FaultCatalogue;

/** The user's services, samples and commands. */
class ProgramInputTest {
  @TempDir private Path directory;

  private static ProgramSpec read(String json) {
    return Documents.strict("app.json", json.replace('\'', '"'), ProgramSpec.class);
  }

  @ParameterizedTest
  @CsvSource({"program-kill, c2 c3 c2 c3", "program-stop, c2 c3"})
  void shouldEndOneInstanceAtATimeAndNoDriver(String event, String nodes) {
    ProgramSpec program =
        read(
            "{'services': [{'name': 'load', 'command': ['a'], 'driver': true}], 'command': ['b'], 'instances': 2, 'samples': 'f', 'check': 'mysql -psecret'}");
    RunSpec run = RunSpec.of("rehearsal").withProgram(program).withClients(5);
    assertThat(FaultCatalogue.ofClassPath().round(new FaultRequest(event, null), run))
        .map(step -> String.join("+", step.nodes()))
        .containsExactly(nodes.split(" "));
    assertThat(read(Documents.text(program))).isEqualTo(program);
    assertThat(Documents.text(program.hidden())).doesNotContain("secret");
    assertThat(Secrets.hidden(List.of("test", "--check", "a", "--check=b")))
        .containsExactly("test", "--check", "***", "--check=***");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{'command': ['a'], 'accepted': '(.)'}",
        "{'command': ['a'], 'processed': '(?<once>a) (.)'}",
        "{'services': [{'name': 'a', 'command': ['a'], 'driver': true}]}",
        "{'services': [{'name': 'a', 'command': ['a'], 'stop': 'b'}]}",
        "{'services': [{'name': 'a', 'command': ['a'], 'nameServer': '0.0.0.0:9876'}]}"
      })
  void shouldRefuseAWrongProgram(String json) {
    assertThatThrownBy(() -> read(json)).isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "password=hunter2",
        "db://u:hunter2@host",
        "password: hunter2",
        "secretKey = hunter2",
        "{\"token\":\"hunter2\"}",
        "Authorization: Bearer hunter2",
        "\033[2J\007"
      })
  void shouldShowNoSecretAndNoControlCharacter(String line) {
    assertThat(UserCommands.shown("order: 7 " + line))
        .startsWith("order: 7 ")
        .doesNotContain("hunter2", "\033", "\007");
  }

  @ParameterizedTest
  @CsvSource({
    "paid (.)|seen (.), seen a,",
    "((?<once>paid)|seen) (?<key>.), seen a, ''",
    "((?<once>paid)|seen) (?<key>.), paid a, paid a"
  })
  void shouldFindTheKeyAndTheEffectInEachAlternative(String regex, String line, String once) {
    var found = Pattern.compile(regex).matcher(line).results().findFirst().orElseThrow();
    assertThat(ProgramInstance.key(found)).isEqualTo("a");
    assertThat(ProgramInstance.effect(found).once()).isEqualTo(once);
  }

  private List<Message> samples(String json) throws IOException {
    return SampleSender.read(
        Files.writeString(directory.resolve("samples"), json.replace('\'', '"')).toString(), 7);
  }

  @Test
  void shouldNumberTheSamplesOfAPass() throws IOException {
    var messages =
        samples(
            "{'topic': 'a', 'key': 'k{n}', 'body': {'id': {n}}}\n\n{'topic': 'a', 'body': 'text'}\n");
    assertThat(messages).map(Message::getKeys).containsExactly("k7", "sample-7-2");
    assertThat(messages.getFirst().getBody()).asString().isEqualTo("{\"id\":7}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "text", "{'body': 'a'}", "{'topic': 'a'}"})
  void shouldRefuseWrongSamples(String json) {
    assertThatThrownBy(() -> samples(json)).isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @CsvSource({"true, 60, 0", "exit $CODE, 60, 3", "exec tail -f /dev/null, 0, -1"})
  void shouldTellAFailedCommandFromOneWithoutResult(String command, int seconds, int code) {
    var commands =
        new UserCommands(
            directory, Map.of("CODE", "3"), RunClock.startingNow(), Duration.ofSeconds(seconds));
    assertThat(commands.run(command, Map.of()).exitCode()).isEqualTo(code);
  }
}
