package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.FolderListing;

/** Arguments of brokers, and files beside those that a broker reads. */
class LintCommandsTest extends ComposeFolder {

  @ParameterizedTest
  @CsvSource({
    "--enable-namesrv, 5.3.2, has the option --enable-namesrv",
    "-Drocketmq.home.dir=/x, 5.3.2, has the option -Drocketmq.home.dir",
    "--enable-proxy, 4.9.7, has the option --enable-proxy",
    "flushDiskType=SYNC_FLUSH, 5.3.2, sets flushDiskType",
    "--enable-proxy -pc /etc/proxy.json, 5.3.2, ''",
    "--namesrv=ns:9876, 5.3.2, ''",
    "-n ns:9876 autoCreateTopicEnable=true, 5.3.2, ''",
    "-n $(hostname -i):9876, 5.3.2, ''",
    "--$OPTION, 5.3.2, ''"
  })
  void shouldTellArgumentsThatABrokerDoesNotTake(String arguments, String version, String problem)
      throws IOException {
    write("compose.yaml", started(arguments).replace("5.3.2", version));
    assertProblem(problem);
  }

  @Test
  void shouldLeaveAForkItsOptions() throws IOException {
    write("compose.yaml", started("--enable-namesrv").replace("apache/", "somebody/"));
    assertProblem("");
  }

  @ParameterizedTest
  @CsvSource({
    "broker-template.conf, a, 1",
    "broker-template.conf, b, 2",
    "broker-2.conf, a, 2",
    "../broker-template.conf, a, 2"
  })
  void shouldLeaveOutOnlyTheTemplateOfABrokerThatHasAFile(String file, String name, int read)
      throws IOException {
    Files.delete(directory.resolve("compose.yaml"));
    write("conf/" + file, FILE.replace("=a", "=" + name));
    assertThat(new Lint("").check(List.of(directory))).flatMap(LintReport::files).hasSize(read);
  }

  @Test
  void shouldNameTheFoldersThatItMayNotRead() throws IOException {
    Path closed = Files.createDirectory(directory.resolve("conf/closed"));
    write("conf/closed/b.conf", FILE);
    assertThat(FolderListing.of(directory, folder -> !folder.equals(closed)).files())
        .noneMatch(file -> file.startsWith(closed));
    assertThat(FolderListing.of(directory, folder -> !folder.equals(closed)).unread())
        .singleElement()
        .asString()
        .contains("may not read " + closed);
    assertThat(FolderListing.of(directory, FolderListing::isOpen).unread()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5.5.0, 1", "5.3.2, 0", "'', 0"})
  void shouldSayThatTheImageHasAnotherVersion(String version, int messages) {
    assertThat(Deployment.read(List.of(directory), version, 0).assumptions())
        .hasSize(messages)
        .allMatch(message -> message.contains("rocketmq:5.3.2 is yours"));
  }

  @ParameterizedTest
  @CsvSource({"'', '', 0", "'network_mode: host', '', 1", "'', 10.0.0.1, 1", "'', b, 0"})
  void shouldCompareOnlyPortsOfTheMachine(String mode, String peer, int clashes)
      throws IOException {
    String machine = FILE.replace("ns:", "10.0.0.1:") + "brokerIP1=10.0.0.1\n";
    if (!peer.isEmpty()) {
      machine +=
          "enableDLegerCommitLog=true\ndLegerSelfId=n0\ndLegerPeers=n0-%s:40911\n".formatted(peer);
    }
    write("conf/broker.conf", machine);
    write("conf/c.conf", machine.replace("=a", "=c") + "listenPort=10912");
    String second =
        """
          c:
            <<: *common
            command: sh mqbroker -c /etc/broker.conf
            volumes: ["./conf/c.conf:/etc/broker.conf"]
            #b
        """;
    write("compose.yaml", (COMPOSE + second).replace("#b", mode));
    assertThat(report().issues()).filteredOn(f -> f.what().contains("clash")).hasSize(clashes);
  }

  @ParameterizedTest
  @CsvSource({"enableControllerMode", "enableDLegerCommitLog"})
  void shouldTellAMemberThatIsInAnotherMode(String key) throws IOException {
    Files.delete(directory.resolve("compose.yaml"));
    write("conf/broker.conf", FILE + key + "=true\n");
    write("conf/other.conf", FILE + "brokerRole=SLAVE\nbrokerId=1\n");
    assertThat(report().issues())
        .filteredOn(issue -> issue.what().contains("is not true here"))
        .singleElement()
        .matches(issue -> issue.key().equals(key) && issue.file().endsWith("other.conf"));
    assertThat(deployment().mistake()).isPresent();

    write("conf/other.conf", FILE + key + "=true\n");
    assertThat(report().issues()).noneMatch(f -> f.what().contains("is not true here"));
    assertThat(deployment().mistake()).isEmpty();
  }

  private static String started(String arguments) {
    return COMPOSE.replace("-c /etc/broker.conf", "-c /etc/broker.conf " + arguments);
  }
}
