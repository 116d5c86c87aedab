package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.SampleRuns;
import org.ordeal.model.store.RunDirectory;
import tools.jackson.databind.JsonNode;

/** Tests impossible input: each has its sentence and its exit code. */
class BadInputTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path store;

  @Test
  void shouldRefuseAFaultThatTheTopologyCannotTake() {
    assertThat(run("--topology", "single", "--faults", "partition:halves", "--dry-run"))
        .isEqualTo(64);
    assertThat(err.toString()).contains("partition").contains("at least 2 brokers");
  }

  @Test
  void shouldTakeTheClusterFromFilesOrFromOptionsButNotBoth() throws Exception {
    String file =
        Files.writeString(store.resolve("b.conf"), "brokerName=a\nflushDiskType=SYNC_FLUSH\n")
            .toString();
    assertThat(run("--like", file, "--faults", "kill", "--dry-run")).as(err.toString()).isZero();
    assertThat(out.toString() + err)
        .contains("From your files: single with SYNC_FLUSH", "the number of NameServers");
    assertThat(run("--like", file, "--topology", "single", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("--topology cannot be combined with files");
  }

  @Test
  void shouldSayThatARunDoesNotShareTheErrorsOfTheFiles() throws Exception {
    Path file = Files.writeString(store.resolve("b.conf"), "brokerName=a\nbrokerId=0\n");
    run("--like", file.toString(), "--dry-run");
    ordeal("lint", file.toString());
    assertThat(out.toString() + err).doesNotContain("have errors", "once the errors");

    Files.writeString(file, "brokerName=a\nenableDLegerCommitLog=true\n");
    assertThat(run("--like", file.toString(), "--dry-run")).isZero();
    assertThat(out.toString() + err).contains("Your files have errors");
    ordeal("lint", file.toString());
    assertThat(out.toString()).contains("only once the errors are fixed");
  }

  @Test
  void shouldRunAsManyControllersAsTheBrokersDial() throws Exception {
    Path file =
        Files.writeString(
            store.resolve("b.conf"),
            """
            brokerName=a
            enableControllerMode=true
            controllerAddr=a:9878;b:9878;c:9878
            namesrvAddr=a:9876;b:9876
            """);
    String apache = "--system=rocketmq:5.5.0";
    assertThat(run("--like", file.toString(), apache, "--dry-run")).as(err.toString()).isZero();
    assertThat(out.toString() + err)
        .contains("You have 2 NameServers; here there are 3.", "No file is a controller's")
        .doesNotContain("reference broker", "the number of NameServers");
    run("--like", file.toString(), apache, "--nameservers", "1", "--dry-run");
    assertThat(out.toString() + err).contains("You have 3 controllers; here there are 1.");
  }

  @Test
  void shouldTakeTheReleaseOfTheImageInEveryCommand() throws Exception {
    String service = "services:\n  shop:\n    image: %s\n    command: sh mqbroker\n";
    Path file =
        Files.writeString(
            store.resolve("compose.yaml"), service.formatted("apache/rocketmq:4.9.4"));
    assertThat(ordeal("test", file.toString(), "--dry-run")).as(err.toString()).isZero();
    assertThat(out.toString())
        .contains("RocketMQ 4.9.4", "shop in", "Changed in every broker", "Expect about");
    assertThat(run("--like", file.toString(), "--dry-run")).isZero();
    assertThat(err.toString()).contains("on Apache RocketMQ 4.9.4");
    assertThat(ordeal("gate", "--init", "--like=" + file, "--policy=" + store.resolve("policy")))
        .as(err.toString())
        .isZero();
    assertThat(out.toString()).contains("--system rocketmq:4.9.4");
    assertThat(store.resolve("policy")).content().contains("like: [");

    Files.writeString(file, service.formatted("shop/rocketmq:stable"));
    assertThat(ordeal("test", file.toString(), "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("does not tell its release");
  }

  @Test
  void shouldCloseTheGateIfNeitherAnOptionNorARunNamesTheBuild() {
    String policy = "--policy=" + store.resolve("policy");
    assertThat(ordeal("gate", "--init", "--system=5.5.1", policy)).isZero();

    assertThat(ordeal("gate", policy, "--store=" + store)).as(err.toString()).isEqualTo(1);
    assertThat(out.toString()).contains("This build has no result for it.");
  }

  /** A run without faults would pass, and say nothing about the sentence before it. */
  @Test
  void shouldEndLintWithARunThatHasAFault() throws Exception {
    Path file =
        Files.writeString(store.resolve("b.conf"), "brokerName=a\nflushDiskType=SYNC_FLUSH\n");
    ordeal("lint", file.toString());
    assertThat(out.toString()).contains("Try: ordeal run durability --faults power-loss:all ");
  }

  @Test
  void shouldQuoteFilesInTheCommandThatLintSuggests() throws Exception {
    Path file = Files.writeString(store.resolve("b; it's.conf"), "brokerName=a\nbrokerId=0\n");
    ordeal("lint", file.toString());
    assertThat(out.toString()).contains("--like '%s/b; it'\\''s.conf'".formatted(store));
  }

  @Test
  void shouldLintTheStandardInputButNotRunLikeIt() {
    InputStream before = System.in;
    try {
      String manifest =
          "apiVersion: v1\ndata:\n  b.conf: |\n    brokerName=a\n    flushDiskType=SYNC\n";
      System.setIn(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8)));
      assertThat(ordeal("lint", "-")).isEqualTo(1);
      assertThat(out.toString()).contains("-#b.conf:5: error", "--like FILE");
      assertThat(ordeal("lint", "-")).isEqualTo(64);
      assertThat(err.toString()).contains("nothing came from it");
      assertThat(run("--like", "-", "--dry-run")).isEqualTo(64);
      assertThat(err.toString()).contains("write it to a file");
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void shouldRefuseAnUpgradeToNothing() {
    assertThat(run("--faults", "upgrade", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("needs a version to change to: write upgrade@to=SYSTEM");

    assertThat(run("--faults", "upgrade@to=kafka:4", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("kafka:4");
    assertThat(run("--faults", "upgrade@to=reference", "--dry-run")).isZero();
    assertThat(out.toString()).contains("\"to\" : \"reference\"", "\"target\" : \"all\"");
  }

  @Test
  void shouldRefusePowerLossesThatMountTheirDisksInDifferentWays() {
    String faults = "power-loss:one@%1$s,power-loss:all@%2$s";
    for (String different :
        List.of(
            faults.formatted("metadata=ext4", "metadata=strict"),
            faults.formatted("data_age_ms=30000", "data_age_ms=-1"),
            faults.formatted("metadata_age_ms=5000", "metadata_age_ms=9000"))) {
      err.getBuffer().setLength(0);
      assertThat(run("--faults", different, "--dry-run")).as(different).isEqualTo(64);
      assertThat(err.toString()).contains("one way to write back what is not synced");
    }
    String alike = faults.formatted("metadata_age_ms=9000", "metadata_age_ms=9000");
    assertThat(run("--faults", alike, "--dry-run")).as(err.toString()).isZero();
    assertThat(run("--faults", "power-loss:one@data_age_ms=-2", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("data_age_ms must lie between -1 and");
    assertThat(run("--faults", "power-loss:one@data_age_ms=500", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("data_age_ms must be -1 or at least 2000");
  }

  @Test
  void shouldRefuseAScheduleForAnotherCluster() throws IOException {
    Path schedule =
        Files.writeString(
            store.resolve("schedule.json"),
            """
            {"seed": 3, "durationMillis": 9000, "faults": [
              {"atMillis": 2000, "durationMillis": 900, "fault": "kill", "target": "one",
               "nodes": ["n7"], "attributes": {}}]}
            """);
    assertThat(run("--spec", schedule.toString(), "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("hits the node 'n7'").contains("n0, n1, n2");
  }

  @Test
  void shouldSayWhereAScheduleIsCorrupt() throws IOException {
    Path schedule = Files.writeString(store.resolve("schedule.json"), "{\n  \"seed\": 3,\n  \"dur");
    assertThat(run("--spec", schedule.toString(), "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("schedule.json:3");
  }

  @Test
  void shouldRefuseAScheduleThatLacksSomething() throws IOException {
    String entry =
        """
        {"seed": 1, "durationMillis": 9000, "faults": [
          {"atMillis": 2000, "durationMillis": 900, "fault": "kill", "target": "one",
           "nodes": [], "attributes": {}}]}
        """;
    for (String corrupt :
        List.of(
            entry.replace("\"one\"", "null"),
            entry.replace("\"kill\"", "null"),
            entry.replace("\"nodes\": []", "\"nodes\": null"),
            entry.replace("\"nodes\": [],", ""),
            entry.replaceFirst("(?s)\\[.*]", "null"),
            entry.replaceFirst("(?s)\\[.*]", "[null]"),
            "[]",
            "")) {
      Path schedule = Files.writeString(store.resolve("schedule.json"), corrupt);
      err.getBuffer().setLength(0);
      assertThat(run("--spec", schedule.toString(), "--dry-run")).as(corrupt).isEqualTo(64);
      assertThat(err.toString())
          .as(corrupt)
          .contains(schedule.toString())
          .doesNotContain("Exception")
          .doesNotContain("Cannot invoke");
    }
  }

  @Test
  void shouldRefuseNumbersThatNoRunCouldHave() {
    for (List<String> options :
        List.of(
            List.of("--time", "0"),
            List.of("--time", "999999h", "--faults", "kill"),
            List.of("--rate", "0"),
            List.of("--rate", "-1"),
            List.of("--rate", "2147483647"),
            List.of("--recovery", "0s"),
            List.of("--nodes", "0"),
            List.of("--groups", "-1"),
            List.of("--nameservers", "0"),
            List.of("--clients", "0"),
            List.of("--seed", "abc"),
            List.of("--faults", ",,"),
            List.of("--faults", ""),
            List.of("--faults", "none,kill"))) {
      err.getBuffer().setLength(0);
      List<String> all = new ArrayList<>(options);
      all.add("--dry-run");
      assertThat(run(all.toArray(String[]::new))).as(options.toString()).isEqualTo(64);
      assertThat(err.toString()).as(options.toString()).startsWith("ordeal: ").contains(".");
    }
  }

  @Test
  void shouldRefuseToPlanWhatTheSystemCannotRun() {
    assertThat(run("--topology", "controller", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("The system reference has no topology controller");
    assertThat(run("--topology", "single", "--system", "rocketmq:5.5.0", "--dry-run")).isZero();
    assertThat(
            run(
                "--topology",
                "async-master",
                "--system",
                "rocketmq:5.5.0",
                "--faults",
                "transfer",
                "--dry-run"))
        .isEqualTo(64);
    assertThat(err.toString()).contains("rocketmq:5.5.0").contains("takes an operator's commands");
  }

  @Test
  void shouldRefuseAnUnknownSystemEvenWhereItIsNotNeeded() {
    assertThat(run("--system", "refrence", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("Did you mean reference?");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void shouldRefuseToServeAtWhatIsNoPort() {
    assertThat(ordeal("show", "--store", store.toString(), "--port", "99999")).isEqualTo(64);
    assertThat(err.toString()).contains("--port 99999");
  }

  @Test
  void shouldRefuseToReportOnACorruptRun() throws IOException {
    Path run = storedRun(SOUND);
    Files.writeString(run.resolve("run.json"), "{\"x");
    assertThat(ordeal("show", "--rewrite", run.toString())).isEqualTo(64);
    assertThat(err.toString()).contains("run.json:1 is corrupt");
  }

  @Test
  void shouldListNamesForPrograms() throws IOException {
    assertThat(ordeal("help", "faults", "--json")).isZero();
    JsonNode faults = StableJson.mapper().build().readTree(out.toString()).get("faults");
    assertThat(faults).isNotNull().isNotEmpty();
    assertThat(faults.findValuesAsString("name")).contains("kill", "partition");
    assertThat(faults.get(0).get("targets")).isNotEmpty();
  }

  @Test
  void shouldNeedAStoreThatCanBeWritten() throws IOException {
    Path file = Files.writeString(store.resolve("file"), "");
    int code =
        ordeal("run", "durability", "--faults=none", "--store", file.resolve("deep").toString());
    assumeThat(err.toString()).doesNotContain("reference broker is not built");
    assertThat(code).isEqualTo(75);
    assertThat(err.toString()).contains("cannot be written").contains("--store");
  }

  @Test
  void shouldCarryOutTheExecutedScheduleInAReplay() throws IOException {
    Path run = storedRun("");
    Files.writeString(
        run.resolve("executed.json"),
        """
        {"seed": 5, "durationMillis": 8000, "faults": [
          {"atMillis": 2011, "durationMillis": 1499, "fault": "kill", "target": "leader",
           "nodes": ["n2"], "attributes": {}}]}
        """);
    assertThat(ordeal("run", "--spec", run.toString(), "--dry-run")).as(err.toString()).isZero();
    assertThat(out.toString())
        .contains("\"seed\" : 5")
        .contains("\"atMillis\" : 2011")
        .contains("\"durationMillis\" : 1499")
        .contains("\"n2\"");
  }

  @Test
  void shouldReplayARunWithASecretOnlyIfItIsGivenAgain() throws IOException {
    Path run = storedRun(SOUND);
    Path info = run.resolve("run.json");
    Files.writeString(
        info,
        Files.readString(info)
            .replace("\"properties\" : { }", "\"properties\": {\"secretKey\": \"***\"}"));
    Files.writeString(
        run.resolve("executed.json"), "{\"seed\": 5, \"durationMillis\": 5000, \"faults\": []}");

    assertThat(ordeal("run", "--spec", run.toString(), "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("--property secretKey=VALUE");
    assertThat(ordeal("run", "--spec", run.toString(), "--dry-run", "--property", "secretKey=x"))
        .isZero();
  }

  @Test
  void shouldJudgeAStoredRunByTheChecksOfItsWorkload() throws IOException {
    Path run = storedRun(SOUND);
    assertThat(ordeal("check", run.toString())).as(out.toString()).isZero();
    assertThat(out.toString()).contains("pass (durability,").contains("pass (availability,");

    Path lossy = storedRun(LOSSY);
    out.getBuffer().setLength(0);
    assertThat(ordeal("check", lossy.toString(), "--json")).as(out.toString()).isEqualTo(1);
    assertThat(out.toString()).contains("\"verdict\":\"fail\"").contains("1 lost");
  }

  @Test
  void shouldNotPassAStoredRunThatWasNotCarriedThroughOrIsCutShort() throws IOException {
    Path run = storedRun(SOUND);
    Files.delete(run.resolve("evidence.json"));
    assertThat(ordeal("check", run.toString())).isEqualTo(2);
    assertThat(out.toString()).contains("has no evidence.json");

    Path cut = storedRun(SOUND + "{\"index\":6,\"time\":70,\"pro");
    assertThat(ordeal("check", cut.toString())).isEqualTo(2);
    assertThat(out.toString()).contains("cut short");
  }

  @Test
  void shouldNotPassAStoredRunThatProvedNothing() throws IOException {
    Path run = storedRun(SOUND);
    InconclusiveReason reason =
        new InconclusiveReason(InconclusiveReason.Kind.HARNESS, "A fault left no evidence.");
    new RunDirectory(run).write(RunEvidence.of(List.of(), List.of(reason)));
    assertThat(ordeal("check", run.toString())).isEqualTo(2);
    out.getBuffer().setLength(0);
    assertThat(ordeal("check", run.toString(), "--json")).isEqualTo(2);
    assertThat(out.toString().lines().toList().getLast())
        .as("each check passes, and the run does not")
        .contains("\"model\":\"verdict\",\"verdict\":\"unknown\"");
    assertThat(out.toString()).contains("A fault left no evidence.");
  }

  @Test
  void shouldRefuseACorruptHistoryAndOneThatNeedsAModel() throws IOException {
    Path run = storedRun(SOUND.replaceFirst("\"invoke\"", "\"invoked\""));
    assertThat(ordeal("check", run.toString())).isEqualTo(64);
    assertThat(err.toString()).contains("history.jsonl");
    assertThat(ordeal("check", run.resolve("history.jsonl").toString())).isEqualTo(64);
    assertThat(err.toString()).contains("give --model");
    assertThat(ordeal("check", store.resolve("nothing").toString())).isEqualTo(64);
    assertThat(err.toString()).contains("There is no run");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "single,      storePathRootDir=/data/store,      storePathRootDir",
        "dledger,     storePathCommitLog=store/log,      storePathCommitLog",
        "single,      listenPort=10911,                  listenPort",
        "single,      flushDiskType=ASYNC_FLUSH,         --flush says sync",
        "single,      flushDiskType=SOMETIMES,           --flush says sync",
        "sync-master, brokerRole=ASYNC_MASTER,           --topology sync-master decides",
        "controller,  inSyncReplicas=x,                  at least 1",
        "controller,  controllerStorePath=/data,         controllerStorePath",
        "controller,  enableSlaveActingMaster=true,      cannot test this mode",
        "sync-master, duplicationEnable=true,            cannot test this mode",
        "single,      fileReservedTime=0,                delete messages",
      })
  void shouldRefusePropertiesThatWouldMakeTheVerdictWorthless(
      String topology, String line, String output) {
    assertThat(run("--topology", topology, "--property", line, "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains(output);
  }

  @Test
  void shouldTakePropertiesThatSayWhatTheOptionsSay() throws IOException {
    Path conf =
        Files.writeString(
            store.resolve("broker.conf"),
            "\"--property=flushDiskType=SYNC_FLUSH \"\n--property=flushIntervalCommitLog=9\n");
    assertThat(run("--topology", "single", "@" + conf, "--dry-run")).isZero();
  }

  private static final String SENT =
      """
      {"index":0,"time":10,"process":1,"type":"invoke","f":"send","value":"1.0","key":"t-0"}
      {"index":1,"time":20,"process":1,"type":"ok","f":"send","value":[0,"1.0"],"key":"t-0"}
      {"index":2,"time":30,"process":2,"type":"invoke","f":"drain","value":0,"key":"t-0","node":"n0"}
      """;

  private static final String ENDED =
      """
      {"index":4,"time":50,"process":2,"type":"invoke","f":"drain-end","value":null,"key":"t-0","node":"n0"}
      {"index":5,"time":60,"process":2,"type":"ok","f":"drain-end","value":[0,1],"key":"t-0","node":"n0"}
      """;

  private static final String SOUND =
      SENT
          + """
          {"index":3,"time":40,"process":2,"type":"ok","f":"drain","value":[[0,"1.0"]],"key":"t-0","node":"n0"}
          """
          + ENDED;

  private static final String LOSSY =
      SENT
          + """
          {"index":3,"time":40,"process":2,"type":"ok","f":"drain","value":[],"key":"t-0","node":"n0"}
          """
          + ENDED.replace("[0,1]", "[0,0]");

  private Path storedRun(String history) throws IOException {
    Path run = Files.createTempDirectory(store, "run");
    RunSpec spec = RunSpec.of("durability").withSeed(5).withRate(100);
    Guarantee keeps = new Guarantee(true, false, Set.of(), "Keeps everything.");
    new RunDirectory(run).write(SampleRuns.info(spec, keeps, "durability", "availability"));
    new RunDirectory(run).write(RunEvidence.of(List.of(), List.of()));
    Files.writeString(run.resolve("history.jsonl"), history, StandardCharsets.UTF_8);
    return run;
  }

  /**
   * Only what a system or a cluster cannot have is left out of a matrix; a slip of the pen is not.
   */
  @ParameterizedTest
  @CsvSource({
    "--flush,    'sync,asnc',           asnc",
    "--topology, 'single,dledgr',       dledgr",
    "--faults,   'kill:on,kill:all',    on",
    "--faults,   'kill:one,kil:all',    kil",
    "--faults,   disk-stall@latency_ms=soon, latency_ms",
    "--time,     5s,                    'no room for faults'",
    "--rate,     0,                     --rate",
    "--shard,    5/4,                   --shard"
  })
  void shouldRefuseAWordOfAMatrixThatNamesNothing(String option, String text, String output) {
    String place = store.resolve("matrix").toString();
    assertThat(ordeal("matrix", option, text, "--dir", place)).as(text).isEqualTo(64);
    assertThat(err.toString()).contains(output);
    assertThat(store.resolve("matrix")).doesNotExist();
  }

  @Test
  void shouldSayThatADirectoryIsNoMatrix() {
    assertThat(ordeal("matrix", "--merge", store.toString(), "--dir", store + "/whole"))
        .isEqualTo(64);
    assertThat(err.toString()).contains("is no directory of a matrix");
    assertThat(store.resolve("whole")).doesNotExist();
  }

  private int run(String... options) {
    String[] all = new String[options.length + 4];
    all[0] = "run";
    all[1] = "durability";
    System.arraycopy(options, 0, all, 2, options.length);
    all[all.length - 2] = "--store";
    all[all.length - 1] = store.resolve("store").toString();
    return ordeal(all);
  }

  private int ordeal(String... arguments) {
    return Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }
}
