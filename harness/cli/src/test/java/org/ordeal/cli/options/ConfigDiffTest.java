package org.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.campaigns.Testbed;
import org.ordeal.history.Note;
import org.ordeal.model.configuration.HarnessSetting;
import org.ordeal.runner.plan.RunPlan;
import picocli.CommandLine;

/** A run of {@code --like} keeps each setting of the files, or notes that it does not. */
class ConfigDiffTest {

  @TempDir Path directory;

  private final Command command = new Command();

  @CommandLine.Command
  private static final class Command {
    @CommandLine.Mixin RunOptions options = new RunOptions();
  }

  @ParameterizedTest
  @CsvSource({
    "'',                   '',                    false",
    "'',                   slaveReadEnable=true,  true",
    "slaveReadEnable=true, '',                    false",
    "slaveReadEnable=true, slaveReadEnable=true,  true",
    "slaveReadEnable=true, slaveReadEnable=false, false",
  })
  void shouldLetSlavesServeOnlyIfTheirOwnFilesSaySo(String master, String slave, String served)
      throws IOException {
    twoMastersTwoSlaves(master, slave);
    RunPlan plan = plan("replica-reads");
    assertThat(plan.spec().brokerProperties()).containsEntry("slaveReadEnable", served);
    assertThat(notes(plan, Map.of())).isEmpty();
  }

  @Test
  void shouldDrawNoStoreAndNoteNoFeatureThatIsOff() throws IOException {
    twoMastersTwoSlaves(
        "enableLmq=false\nmessageStorePlugIn=", "enableLmq=false\nmessageStorePlugIn=");
    RunPlan plan = plan("durability");
    assertThat(plan.store().properties()).isEmpty();
    assertThat(notes(plan, Map.of())).noneMatch(output -> output.contains("does not test"));
  }

  @Test
  void shouldKeepEveryDefaultThatTheHarnessChangesForItsConvenience() throws IOException {
    twoMastersTwoSlaves("", "");
    Map<String, String> told = plan("durability").spec().brokerProperties();
    for (HarnessSetting setting : HarnessSetting.values()) {
      switch (setting.need()) {
        case CONVENIENCE -> assertThat(told).containsEntry(setting.key(), setting.apacheDefault());
        case MACHINE ->
            assertThat(command.options.like.messages())
                .anyMatch(line -> line.contains(setting.key()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          transactions | ''                               | transactionCheckMax=1000 here, and your files leave the default
          transactions | transactionCheckMax=5            | transactionCheckMax=1000 here, and your files say 5
          delay        | messageDelayLevel=1h             | the checks of the workload delay rest on it
          durability   | flushConsumerOffsetInterval=9000 | flushConsumerOffsetInterval=9000 is left out
          durability   | diskSpaceCleanForciblyRatio=50   | diskSpaceCleanForciblyRatio=50 is left out
          durability   | enableSlaveActingMaster=true     | cannot test this mode
          durability   | enableLmq=true                   | have lite topics
          durability   | messageStorePlugIn=a.TieredStore | have tiered storage
          """)
  void shouldNoteASettingThatIsNotKept(String workload, String line, String note)
      throws IOException {
    twoMastersTwoSlaves(line, line);
    assertThat(notes(plan(workload), Map.of())).anyMatch(output -> output.contains(note));
  }

  @Test
  void shouldNoteWhatTheCommandLineOrAProviderAdds() throws IOException {
    twoMastersTwoSlaves("", "");
    RunPlan plan = plan("durability", "--property=slaveReadEnable=true");
    assertThat(notes(plan, Map.of("forkPassword", "hunter2")))
        .containsExactly(
            "forkPassword=*** here, and your files leave the default: the system's provider sets it.",
            "slaveReadEnable=true here, and your files leave the default: your command line sets it.");
  }

  @ParameterizedTest
  @CsvSource({
    "sh mqbroker,                sh mqproxy, true",
    "sh mqbroker --enable-proxy, sh mqadmin, true",
    "sh mqbroker,                sh mqadmin -n mqproxy:9876, false",
  })
  void shouldRunAProxyOrNoteThatItIsLeftOut(String broker, String other, boolean noted)
      throws IOException {
    Files.writeString(
        directory.resolve("compose.yaml"),
        """
        services:
          shop:
            image: apache/rocketmq:5.5.0
            command: %s
            environment: [NAMESRV_ADDR=names:9876]
          gateway:
            image: apache/rocketmq:5.5.0
            command: %s
        """
            .formatted(broker, other));
    assertThat(notes(plan("batch"), Map.of()))
        .filteredOn(note -> note.startsWith("Your proxy is left out"))
        .hasSize(noted ? 1 : 0);
    assertThat(notes(plan("pop"), Map.of()))
        .filteredOn(note -> note.contains("here 1 runs in cluster mode"))
        .hasSize(noted ? 1 : 0);
  }

  private void twoMastersTwoSlaves(String master, String slave) throws IOException {
    for (String group : List.of("a", "b")) {
      String both = "brokerName=%s\nnamesrvAddr=10.0.0.1:9876\n".formatted(group);
      Files.writeString(directory.resolve(group + "0.conf"), both + "brokerId=0\n" + master);
      Files.writeString(
          directory.resolve(group + "1.conf"), both + "brokerId=1\nbrokerRole=SLAVE\n" + slave);
    }
  }

  private RunPlan plan(String workload, String... more) {
    new CommandLine(command)
        .registerConverter(Duration.class, _ -> Duration.ofMinutes(1))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(
            Stream.concat(
                    Stream.of("--system=rocketmq:5.5.0", "--like=" + directory), Stream.of(more))
                .toArray(String[]::new));
    return Testbed.plan(command.options.request(workload).withSeed(1));
  }

  private List<String> notes(RunPlan plan, Map<String, String> ofProvider) {
    Map<String, String> settings = new TreeMap<>(plan.configuration().properties());
    settings.putAll(ofProvider);
    return command.options.like.notes(plan, settings).stream().map(Note::message).toList();
  }
}
