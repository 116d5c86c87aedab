package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.failure.UsageException;

class LintTest {
  private static final String SOUND =
      """
      brokerClusterName = Cluster
      brokerName=Node
      listenPort=30911
      namesrvAddr=127.0.0.1:9877;127.0.0.1:9878
      storePathRootDir=/data/node00
      enableDLegerCommitLog=true
      dLegerGroup=Node
      dLegerPeers=n0-127.0.0.1:40911;n1-127.0.0.1:40912;n2-127.0.0.1:40913
      dLegerSelfId=n0
      """;

  @TempDir Path directory;
  private int files;

  @Test
  void shouldRecommendThatTimersAreRetriedUntilTheyAreStored() throws IOException {
    String timers = SOUND + "timerWheelEnable=true\n";

    assertThat(lint(timers))
        .extracting(LintIssue::key)
        .containsExactly("timerEnableRetryUntilSuccess");
    assertThat(lint(timers + "timerEnableRetryUntilSuccess=true\n")).isEmpty();
    assertThat(lint(SOUND + "timerWheelEnable=false\n")).isEmpty();
  }

  @Test
  void shouldStayQuietOnSoundFilesOfOneCluster() throws IOException {
    String second =
        SOUND
            .replace("30911", "30921")
            .replace("node00", "node01")
            .replace("SelfId=n0", "SelfId=n1");

    assertThat(lint(SOUND, second, "listenPort = 9877\n")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'listenPort=9890 # the port\n"
            + "'          | listenPort          | ERROR   | silently uses its default",
        "'enableDLegerCommitLog=true \n'         | enableDLegerCommitLog | ERROR | reads as false",
        "'enableDLegerCommitLog=yes\n"
            + "'           | enableDLegerCommitLog | ERROR | no true or false",
        "'listenPort=many\n'                     | listenPort          | ERROR   | no whole number",
        "'namesrvAddr=a:1,b:1\n'                 | namesrvAddr         | ERROR   | splits at ';'",
        "'listenPorts=1\n"
            + "'                       | listenPorts         | WARNING | passed over in silence",
        "'brokerName=other\n'                    | brokerName          | WARNING | more than once",
        "'flushDiskType=SYNC_FLUSH\n'            | flushDiskType       | WARNING | no effect",
        "'flushDiskType=sync\n"
            + "'                  | flushDiskType       | ERROR   | neither SYNC_FLUSH",
        "'brokerRole=SYNC_MASTER\nenableDLegerCommitLog=false\n"
            + "'              | brokerRole          | WARNING    | inSyncReplicas is 1",
        "'brokerRole=SLAVE\n"
            + "'                    | brokerRole          | ERROR   | brokerId above 0",
        "'brokerId=1\n"
            + "'                          | brokerId            | NOTE    | ignored in DLedger"
            + " mode",
        "'dLegerSelfId=n7\n"
            + "'                     | dLegerSelfId        | ERROR   | not in dLegerPeers",
        "'dLegerPeers=n0:40911\n"
            + "'                | dLegerPeers         | ERROR   | not ID-HOST:PORT",
        "'storePathIndex=/data/i\n'             | storePathIndex      | WARNING | has no effect",
        "'storePathIndex=/data/node00/index\n'  | storePathIndex      | NOTE    | has no effect",
        "'mapedFileSizeCommitLog=1\n'           | mapedFileSizeCommitLog | NOTE | RocketMQ 4.4.0 only",
        "'listenPort=70000\n'                   | listenPort          | ERROR   | out of range",
        "'diskMaxUsedSpaceRatio=99\n'           | diskMaxUsedSpaceRatio | WARNING | nearest bound",
        "'defaultTopicQueueNums=3000000000\n'   | defaultTopicQueueNums | ERROR | too large",
        "'deleteWhen=25\n'                      | deleteWhen          | ERROR   | no hour",
        "'maxMessageSize=2000000000\n'          | maxMessageSize      | ERROR   | commit log holds",
        "'enableControllerMode=true\n"
            + "'           | enableControllerMode | ERROR  | needs controllerAddr",
      })
  void shouldTellWhatOneLineWillNotDo(String line, String key, Severity severity, String what)
      throws IOException {
    assertThat(lint(SOUND + line))
        .anySatisfy(
            issue -> {
              assertThat(issue.key()).isEqualTo(key);
              assertThat(issue.severity()).isEqualTo(severity);
              assertThat(issue.what()).contains(what);
              assertThat(issue.line()).isEqualTo(10);
            });
  }

  @Test
  void shouldTellOfAGroupWithoutPeers() throws IOException {
    assertThat(lint(SOUND.replaceAll("dLegerPeers=.*\n", "")))
        .singleElement()
        .satisfies(f -> assertThat(f.what()).contains("needs dLegerPeers"));
  }

  @Test
  void shouldTellOfContradictionsInTheVersionAtHand() throws IOException {
    String file = "brokerName=a\nflushDiskType=SYNC_FLUSH\ntransientStorePoolEnable=true\n";
    assertThat(errors("5.1.0", file)).singleElement().asString().contains("FLUSH_DISK_TIMEOUT");
    assertThat(errors("5.2.0", file)).isEmpty();
  }

  @Test
  void shouldKnowTheKeysOfTheVersionAtHand() throws IOException {
    Path file = Files.writeString(directory.resolve("c.conf"), "jRaftServerId=10.0.0.1:9880\n");
    assertThat(new Lint("5.2.0").check(List.of(file)).getFirst().issues()).isEmpty();
    assertThat(new Lint("5.1.0").check(List.of(file)).getFirst().issues())
        .singleElement()
        .satisfies(f -> assertThat(f.what()).contains("known to RocketMQ 5.2.0 to 5.5.1 only"));
    assertThatThrownBy(() -> new Lint("latest")).isInstanceOf(UsageException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "5.5.1, popRocksdbBlockCacheSize=1, ''",
    "5.5.0, popRocksdbBlockCacheSize=1, WARNING",
    "5.5.1, enableLiteEventMode=true,   WARNING",
    "5.5.1, keyOfTomorrow=1,            WARNING",
    "'',    keyOfTomorrow=1,            WARNING",
    "5.5.2, keyOfTomorrow=1,            NOTE",
    "6.0.0, listenPorts=1,              NOTE",
  })
  void shouldClaimOfAKeyOnlyWhatTheTableKnows(String version, String line, String severity)
      throws IOException {
    List<LintIssue> issues =
        issues(version, "brokerName=a\nbrokerId=0\n" + line, line.split("=")[0]);
    assertThat(issues.stream().map(issue -> issue.severity().name()).findAny().orElse(""))
        .isEqualTo(severity);
    assertThat(issues)
        .filteredOn(issue -> !issue.what().startsWith("is known"))
        .noneMatch(issue -> issue.advice().contains("Remove"));
  }

  @ParameterizedTest
  @CsvSource({
    "5.5.0, brokerRole=SLAVE,          '',                    WARNING",
    "'',    brokerRole=SLAVE,          '',                    WARNING",
    "5.5.0, brokerRole=SLAVE,          slaveReadEnable=false, NOTE",
    "5.5.0, brokerRole=SLAVE,          slaveReadEnable=true,  ''",
    "4.9.7, brokerRole=SLAVE,          '',                    ''",
    "5.5.0, brokerRole=ASYNC_MASTER,   '',                    ''",
    "5.5.0, enableControllerMode=true, brokerRole=SLAVE,      ''",
  })
  void shouldWarnOfASlaveThatServesNobody(String version, String role, String line, String severity)
      throws IOException {
    String file = "brokerName=a\nbrokerId=1\n%s\n%s\n".formatted(role, line);
    assertThat(
            issues(version, file, "slaveReadEnable").stream()
                .map(issue -> issue.severity().name())
                .findAny()
                .orElse(""))
        .isEqualTo(severity);
  }

  private List<LintIssue> issues(String version, String content, String key) throws IOException {
    Path file = Files.writeString(directory.resolve("broker.conf"), content);
    return new Lint(version)
        .check(List.of(file)).getFirst().issues().stream()
            .filter(issue -> issue.key().equals(key))
            .toList();
  }

  private List<LintIssue> errors(String version, String content) throws IOException {
    Path file = Files.writeString(directory.resolve("v.conf"), content);
    return new Lint(version)
        .check(List.of(file)).getFirst().issues().stream()
            .filter(issue -> issue.severity() == Severity.ERROR)
            .toList();
  }

  @Test
  void shouldTellThatTheControllerTakesThePortOfItsNameServer() throws IOException {
    String block =
        """
        enableControllerInNamesrv = true
        listenPort = 9876
        controllerDLegerGroup = G
        controllerDLegerPeers = n0-127.0.0.1:9876;n1-127.0.0.1:9877;n2-127.0.0.1:9878
        controllerDLegerSelfId = n0
        """;

    assertThat(lint(block))
        .singleElement()
        .satisfies(
            f -> {
              assertThat(f.severity()).isEqualTo(Severity.ERROR);
              assertThat(f.what()).contains("Failed to bind");
            });
    assertThat(lint(block.replaceAll("(?m)^", "# ") + "\nlistenPort = 9877\n"))
        .singleElement()
        .satisfies(
            f -> {
              assertThat(f.severity()).isEqualTo(Severity.WARNING);
              assertThat(f.what()).startsWith("(commented out)").contains("Failed to bind");
            });
    assertThat(lint(block.replace("127.0.0.1:9876", "127.0.0.1:9986"))).isEmpty();
  }

  @Test
  void shouldFindWhatClashesBetweenFiles() throws IOException {
    List<LintIssue> issues = lint(SOUND, SOUND.replace("brokerName=Node", "brokerName=Nod"));

    assertThat(issues)
        .extracting(LintIssue::key)
        .containsExactlyInAnyOrder("brokerName", "listenPort", "storePathRootDir", "dLegerSelfId");
  }

  @Test
  void shouldFindACommitLogThatTwoBrokersShare() throws IOException {
    String other =
        SOUND
            .replace("30911", "30921")
            .replace("node00", "node01")
            .replace("SelfId=n0", "SelfId=n1");
    String shared = "storePathDLedgerCommitLog=/data/node00/dledger-n0/data\n";

    assertThat(lint(SOUND + shared, other + shared))
        .extracting(LintIssue::key)
        .containsExactly("storePathDLedgerCommitLog");
    assertThat(lint(SOUND, other + shared))
        .extracting(LintIssue::key)
        .containsExactly("storePathDLedgerCommitLog");
    assertThat(lint(other + shared, SOUND))
        .extracting(LintIssue::key)
        .containsExactly("storePathRootDir");
    assertThat(lint(SOUND + shared, other)).isEmpty();
  }

  @Test
  void shouldReadContinuedLinesAsRocketMqDoes() {
    PropertyLines file =
        PropertyLines.parse("f", "# c\n  namesrvAddr = a:1;\\\n     b:2\nbrokerName : x\n");

    assertThat(file.entries())
        .containsExactly(
            new PropertyLines.Property("f", 2, "namesrvAddr", "a:1;b:2"),
            new PropertyLines.Property("f", 4, "brokerName", "x"));
  }

  /** Apache Pulsar has a {@code broker.conf} too, and some of its keys have the same names. */
  @Test
  void shouldRefuseTheFileOfAnotherBroker() {
    String foreign =
        "clusterName=c\nbrokerDeleteInactiveTopicsEnabled=true\ndefaultTopicQueueNums=4\nlistenPort=1\n"
            + IntStream.range(0, 20)
                .mapToObj(i -> "managedLedgerSetting%d=%d%n".formatted(i, i))
                .collect(Collectors.joining());
    assertThatThrownBy(() -> lint(foreign))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("is no configuration of RocketMQ, which knows 3 of its 24 keys");
  }

  @Test
  void shouldRefuseWhatIsNoPropertyFile() throws IOException {
    Path binary = directory.resolve("binary");
    Files.write(binary, new byte[] {(byte) 0xff, (byte) 0xfe, 0});

    assertThatThrownBy(() -> new Lint("").check(List.of(binary)))
        .isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> new Lint("").check(List.of(directory.resolve("none"))))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("no such file");
    Path escape = directory.resolve("escape");
    Files.writeString(escape, "brokerName=\\u12x\n");
    assertThatThrownBy(() -> new Lint("").check(List.of(escape)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(":1:");
  }

  private List<LintIssue> lint(String... contents) throws IOException {
    List<Path> paths = new ArrayList<>();
    for (String content : contents) {
      Path path = directory.resolve("f" + files++ + ".conf");
      Files.writeString(path, content);
      paths.add(path);
    }
    return new Lint("").check(paths).getFirst().issues();
  }
}
