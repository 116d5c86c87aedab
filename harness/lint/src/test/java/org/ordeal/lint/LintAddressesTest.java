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
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;

/** Addresses, names and paths by which the members of a cluster find each other and their files. */
class LintAddressesTest {

  private static final String ELECTED = "enableControllerMode=true~controllerAddr=c:9878~";
  private static final String DLEDGER =
      "enableDLegerCommitLog=true~dLegerGroup=a~dLegerSelfId=n0~dLegerPeers=";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "brokerIP1=my public address|error: brokerIP1: is 'my public address'",
        "brokerIP1=10.0.0.1:10911|error: brokerIP1",
        "brokerIP2=HOST_ADDRESS|warning: brokerIP2",
        "brokerIP1=0.0.0.0|warning: brokerIP1",
        "namesrvAddr=a:9876;b|the entry 'b'",
        "namesrvAddr=a:9876;;b:9876|the entry ''",
        "namesrvAddr=http://a:9876|not HOST:PORT",
        "enableControllerMode=true~controllerAddr=c|not HOST:PORT",
        DLEDGER + "n0-a:40911;n1-b:40911;n2-b:40911|the entry 'n2-b:40911'",
        DLEDGER + "n0-a:40911;n1-b:40911;n1-c:40911|the entry 'n1-c:40911'",
        ELECTED + "storePathRootDir=/s~storePathEpochFile=/s|is a directory",
        ELECTED + "storePathCommitLog=/s/log~storePathEpochFile=/s|is a directory",
        ELECTED + "storePathEpochFile=/epochs/|is a directory",
      })
  void shouldFind(String lines, String description) throws IOException {
    write("a.conf", "brokerName=a~" + lines);

    assertThat(problems()).singleElement().asString().contains(description);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "brokerIP1=rmq_broker-0.rmq.svc",
        "brokerIP1=BROKER1",
        "brokerIP1=fe80::1%eth0",
        "brokerIP1=${POD_IP}",
        "namesrvAddr=[::1]:9876;b:9876;",
        "namesrvAddr=NAMESRV",
        "namesrvAddr=__NAME_SERVERS__",
        "controllerAddr=unused",
        DLEDGER + "n0-a:40911;n1-a:40912;n2-b:40911",
        ELECTED + "storePathRootDir=/s~storePathEpochFile=/s/epochs",
        ELECTED + "storePathRootDir=/store~storePathEpochFile=/s",
      })
  void shouldBeQuiet(String lines) throws IOException {
    write("a.conf", "brokerName=a~" + lines);

    assertThat(problems()).isEmpty();
  }

  @Test
  void shouldNotTakeAWordToFillInForOneMachine() throws IOException {
    write("a.conf", "brokerName=a~brokerIP1=FILL_ME~namesrvAddr=localhost:9876");
    write("b.conf", "brokerName=b~brokerIP1=FILL_ME~namesrvAddr=localhost:9876");

    assertThat(problems()).hasSize(2).allMatch(text -> text.contains("warning: brokerIP1"));
  }

  @Test
  void shouldWarnOfReplicasWithoutANameButNotOfATemplate() throws IOException {
    write("a.conf", ELECTED);
    assertThat(problems()).isEmpty();

    write("b.conf", ELECTED);
    assertThat(problems()).hasSize(2).allMatch(text -> text.contains("name of the host"));
  }

  private void write(String name, String lines) throws IOException {
    Files.writeString(directory.resolve(name), lines.replace('~', '\n'));
  }

  private List<String> problems() {
    return new Lint("")
        .check(List.of(directory)).stream()
            .flatMap(report -> report.issues().stream())
            .filter(issue -> issue.severity() != Severity.NOTE)
            .map(LintIssue::text)
            .toList();
  }
}
