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
import org.ordeal.lint.Lint.LintReport;
import org.ordeal.lint.rules.LintIssue;

/** The findings and the sentence on what a cluster keeps rest on one model. */
class LintPromiseTest {

  private static final String GROUP =
      """
      brokerName=a
      namesrvAddr=10.0.0.1:9876;10.0.0.2:9876
      flushDiskType=ASYNC_FLUSH
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "'',    inSyncReplicas=2 enableAutoInSyncReplicas=true, ''",
    "'',    inSyncReplicas=2 enableAutoInSyncReplicas=true enableSlaveActingMaster=true, degrades",
    "'',    inSyncReplicas=2 enableAutoInSyncReplicas=true enableSlaveActingMaster=true minInSyncReplicas=2, ''",
    "4.9.7, enableAutoInSyncReplicas=true enableSlaveActingMaster=true, ''",
    "'',    inSyncReplicas=2 duplicationEnable=true, waits for no slave",
    "'',    inSyncReplicas=1, inSyncReplicas is 1",
  })
  void shouldFaultASyncMasterExactlyWhereItsGuaranteeIsWeaker(
      String release, String settings, String finding) throws IOException {
    String shared = GROUP + settings.replace(' ', '\n') + "\n";
    Files.writeString(directory.resolve("0.conf"), shared + "brokerRole=SYNC_MASTER\nbrokerId=0");
    Files.writeString(directory.resolve("1.conf"), shared + "brokerRole=SLAVE\nbrokerId=1");

    LintReport report = new Lint(release).check(List.of(directory)).getFirst();

    assertThat(ofRole(report))
        .hasSize(finding.isEmpty() ? 0 : 1)
        .allMatch(what -> what.contains(finding));
    assertThat(report.cluster().orElseThrow().contains("power or one disk is lost; may"))
        .isEqualTo(finding.isEmpty());
  }

  @Test
  void shouldNotFaultARoleThatAnElectionOverrides() throws IOException {
    Files.writeString(
        directory.resolve("0.conf"), GROUP + "brokerRole=SYNC_MASTER\nenableDLegerCommitLog=true");

    assertThat(ofRole(new Lint("").check(List.of(directory)).getFirst())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5.3.3, true, false", "5.4.0, true, true", "'', true, true", "5.3.3, false, true"})
  void shouldSayWhetherAMasterThatIsCutOffLoses(String release, boolean allAck, boolean loses)
      throws IOException {
    for (int broker = 0; broker < 3; broker++) {
      Files.writeString(
          directory.resolve(broker + ".conf"),
          GROUP + "enableControllerMode=true\nminInSyncReplicas=2\nallAckInSyncStateSet=" + allAck);
    }

    LintReport report = new Lint(release).check(List.of(directory)).getFirst();

    assertThat(report.cluster().orElseThrow().contains("the master is cut off")).isEqualTo(loses);
  }

  @ParameterizedTest
  @CsvSource({"5.3.0, controllers or DLedger would", "4.9.7, back; DLedger would"})
  void shouldSayThatNoSlaveTakesOver(String release, String remedy) throws IOException {
    Files.writeString(directory.resolve("0.conf"), GROUP + "brokerId=0");
    assertThat(summary(release)).doesNotContain("No slave becomes master");

    Files.writeString(directory.resolve("1.conf"), GROUP + "brokerRole=SLAVE\nbrokerId=1");
    assertThat(summary(release)).contains("No slave becomes master", remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "ASYNC_FLUSH, 1, power-loss:all, 'set flushDiskType=SYNC_FLUSH and inSyncReplicas=2.'",
    "SYNC_FLUSH,  1, disk-loss:leader, 'set inSyncReplicas=2.'",
    "SYNC_FLUSH,  2, power-loss:all, ''"
  })
  void shouldGiveOneRemedyAndAFaultThatCanLose(
      String flush, int copies, String fault, String remedy) throws IOException {
    String shared = GROUP.replace("ASYNC_FLUSH", flush) + "inSyncReplicas=" + copies;
    Files.writeString(directory.resolve("0.conf"), shared + "\nbrokerRole=SYNC_MASTER");
    Files.writeString(directory.resolve("1.conf"), shared + "\nbrokerRole=SLAVE\nbrokerId=1");

    LintReport report = new Lint("5.1.0").check(List.of(directory)).getFirst();

    assertThat(report.options()).contains(" --faults " + fault);
    assertThat(report.cluster().orElseThrow())
        .endsWith(remedy)
        .matches(text -> text.contains("may lose") != remedy.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "5.2.0, enableDLegerCommitLog=true, RocketMQ 5.3.0 repairs rocketmq-8032",
    "5.5.1, enableDLegerCommitLog=true, set recheckReputOffsetFromCq=true",
    "5.1.4, enableDLegerCommitLog=true, ''",
    "5.3.3, enableControllerMode=true allAckInSyncStateSet=true, 5.3.4 repairs rocketmq-9403",
    "5.1.0, enableControllerMode=true allAckInSyncStateSet=true, rocketmq-5663",
    "5.3.1, enableControllerMode=true allAckInSyncStateSet=true, ''",
    "5.1.0, transientStorePoolEnable=true flushDiskType=SYNC_FLUSH, even without a fault"
  })
  void shouldNotReassureOfAKillWhereTheReleaseLosesMessages(
      String release, String settings, String warning) throws IOException {
    Files.writeString(directory.resolve("0.conf"), GROUP + settings.replace(' ', '\n'));

    assertThat(summary(release))
        .contains(warning)
        .matches(
            text ->
                text.contains("Keeps acknowledged messages when one broker") == warning.isEmpty());
  }

  @Test
  void shouldKeepOnlyWhatEveryGroupKeeps() throws IOException {
    String synced = GROUP.replace("=a", "=b").replace("ASYNC_FLUSH", "SYNC_FLUSH");
    String slave = "brokerRole=SLAVE\nbrokerId=1";
    Files.writeString(
        directory.resolve("a.conf"), GROUP + "brokerRole=SYNC_MASTER\ninSyncReplicas=2");
    Files.writeString(directory.resolve("a-s.conf"), GROUP + slave);
    Files.writeString(directory.resolve("b.conf"), synced);
    Files.writeString(directory.resolve("b-s.conf"), synced + slave);

    assertThat(summary("5.3.1"))
        .contains("last seconds when all machines lose power at once or one disk is lost.");
  }

  private String summary(String release) {
    return new Lint(release).check(List.of(directory)).getFirst().cluster().orElseThrow();
  }

  private static List<String> ofRole(LintReport report) {
    return report.issues().stream()
        .filter(issue -> issue.key().equals("brokerRole"))
        .map(LintIssue::what)
        .toList();
  }
}
