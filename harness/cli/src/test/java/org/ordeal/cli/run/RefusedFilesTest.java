package org.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cli.CommandRun;

/** Files that cannot become nodes stop a command, and the advice of each refusal works. */
class RefusedFilesTest {
  @TempDir private Path conf;

  /** Writes files, which a slash separates; a blank separates lines, and the last value counts. */
  private void write(String files) throws IOException {
    String[] texts =
        files
            .replace("@master", "brokerName=a brokerId=0")
            .replace("@slave", "brokerName=a brokerId=1 brokerRole=SLAVE")
            .replace(
                "@peer",
                "brokerName=a enableDLegerCommitLog=true dLegerGroup=a dLegerPeers=n0-x:1;n1-y:1 dLegerSelfId=n")
            .split("/", -1);
    for (int i = 0; i < texts.length; i++) {
      Files.writeString(conf.resolve("f" + i + ".conf"), texts[i].replace(' ', '\n'));
    }
  }

  private CommandRun type(String command) {
    return CommandRun.of((command + " --dry-run").replace("CONF", conf.toString()).split(" +"));
  }

  private static String find(String pattern, CommandRun run) {
    Matcher found = Pattern.compile(pattern).matcher(run.output());
    assertThat(found.find()).as(run.output()).isTrue();
    return found.group(1);
  }

  @ParameterizedTest
  @CsvSource({
    "@master / @slave brokerName=b, brokerName, brokerName=a",
    "@slave / @slave brokerId=2, master's file, / @master",
    "@master / @master, brokerRole=SLAVE, brokerRole=SLAVE brokerId=1",
    "@master / @master, brokerName, brokerName=b",
    "@master / @slave brokerId=0, brokerId, brokerId=1",
    "brokerId=0 / brokerId=0, brokerName, brokerName=b",
    "@master namesrvAddr=x:9876 / @slave namesrvAddr=y:9876, namesrvAddr, namesrvAddr=x:9876",
    "@master brokerIP1=x / @slave haMasterAddress=y:10912, haMasterAddress, haMasterAddress=x:10912",
    "@master / @slave enableControllerMode=true, enableControllerMode, enableControllerMode=false",
    "@peer0 / @peer0, dLegerSelfId, dLegerSelfId=n1",
    "@peer0 / @peer7, dLegerSelfId, dLegerSelfId=n1",
    "@peer0 / @peer1 brokerName=b, brokerName, brokerName=a",
    "@peer0 / @peer1 dLegerGroup=b, dLegerGroup, dLegerGroup=a",
    "@peer0 / @peer1 dLegerPeers=n0-z:1;n1-y:1, dLegerPeers, dLegerPeers=n0-x:1;n1-y:1",
    "@peer0, Add the files, / @peer1"
  })
  void shouldAcceptTheFilesOnceTheyAreCorrected(String files, String advice, String correction)
      throws IOException {
    write(files);
    CommandRun refused = type("test CONF");
    assertThat(refused.code()).as(refused.output()).isEqualTo(64);
    assertThat(refused.output()).contains(conf + "/f", advice);

    write(files + " " + correction);
    CommandRun corrected = type("test CONF");
    assertThat(corrected.code()).as(corrected.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "test CONF, @peer1",
    "test CONF --system 4.9.7, @master brokerRole=SYNC_MASTER",
    "test CONF --system 4.9.7 --to 5.5.1, @peer0",
    "test CONF, @master / @slave / @master brokerName=b",
    "test CONF, @master / @slave / @slave brokerId=2 / @master brokerName=b / @slave brokerName=b",
    "test CONF, @master namesrvAddr=x:9876 / listenPort=9876 / listenPort=9877",
    "test CONF, @master duplicationEnable=true / @slave",
    "run durability --like CONF, @master fileReservedTime=0",
    "run transactions --like CONF, @master transactionCheckMax=5",
    "run transactions --like CONF, @master transactionCheckMax=1000 / @slave"
  })
  void shouldAcceptTheOptionsThatARefusalAdvises(String command, String files) throws IOException {
    write(files);
    CommandRun refused = type(command);
    assertThat(refused.code()).as(refused.output()).isEqualTo(64);

    CommandRun typed = type(command + find("(?m)add( --.*)\\.$", refused));
    assertThat(typed.code()).as(typed.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"test CONF", "run durability --like CONF"})
  void shouldPrintLintsErrorsBeforeARefusal(String command) throws IOException {
    write("@master / @slave brokerId=one");

    CommandRun refused = type(command);

    assertThat(refused.code()).isEqualTo(64);
    assertThat(refused.output()).containsSubsequence("error: brokerId: is 'one'", "Cannot run");
  }

  @ParameterizedTest
  @CsvSource({
    "5.5.1, inSyncReplica=2, 64",
    "5.5.1, flushIntervalCommitLog=1s, 64",
    "5.5.1, flushIntervalCommitLog=1000, 0",
    "4.9.7, timerWheelEnable=true, 64",
    "4.9.7 --faults upgrade@to=rocketmq:5.5.1, timerWheelEnable=true, 0"
  })
  void shouldRunNoPropertyThatTheBuildWouldIgnore(String system, String property, int code) {
    CommandRun run = type("run durability --system %s --property %s".formatted(system, property));

    assertThat(run.code()).as(run.output()).isEqualTo(code);
  }

  @Test
  void shouldAdviseRemovingNoServerThatOnlyACommaHides() throws IOException {
    write("@master namesrvAddr=x:9876,y:9876 / listenPort=9876 / listenPort=9877");

    CommandRun run = type("test CONF");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains("error: namesrvAddr").doesNotContain("--nameservers");
  }

  @ParameterizedTest
  @CsvSource({
    "@peer1",
    "@master / @slave / @master brokerName=b",
    "@master flushDiskType=SYNC_FLUSH / @slave"
  })
  void shouldRunWhatLintProposes(String files) throws IOException {
    write(files);
    CommandRun typed = type(find("Try: ordeal (.*)", CommandRun.of("lint", conf.toString())));
    assertThat(typed.code()).as(typed.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "@master brokerRole=SYNC_MASTER, '', 1 broker",
    "@master brokerRole=SYNC_MASTER, --nodes 3, 3 brokers",
    "@master, --groups 2, 2 brokers",
    "@master / @slave / @slave, '', 3 brokers"
  })
  void shouldAddBrokersOnlyIfAsked(String files, String options, String size) throws IOException {
    write(files);
    assertThat(type("test CONF " + options).output()).contains("mode, " + size);
  }

  @ParameterizedTest
  @CsvSource({
    "2m-2s-sync, broker-a-s, sync-master",
    "2m-2s-async, broker-a-s, async-master",
    "2m-noslave, broker-b, single"
  })
  void shouldAssumeTheFilesThatApacheShips(String folder, String second, String topology)
      throws IOException {
    String service =
        "  %s: {image: 'apache/rocketmq:4.9.7', command: sh mqbroker -c ../conf/"
            + folder
            + "/%<s.properties}\n";
    Files.writeString(
        conf.resolve("compose.yaml"),
        "services:\n" + service.formatted("broker-a") + service.formatted(second));
    assertThat(type("test CONF").output())
        .contains("4.9.7, " + topology + " mode, 2 brokers", "that Apache ships");
  }
}
