package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cli.console.TerminalFilter;
import org.ordeal.cli.console.VerdictColour;
import org.ordeal.history.Verdict;

class CommandLineTest {

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "audit",
        "matrix",
        "check",
        "gate",
        "test",
        "show",
        "cluster",
        "lint",
        "doctor",
        "dev",
        "help",
        "completion"
      })
  void shouldGiveHelpWithAnExampleForEveryCommand(String command) {
    assertThat(ordeal(command, "--help")).isZero();
    assertThat(out.toString()).contains("Example").contains("  ordeal " + command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"send", "read", "heal"})
  void shouldSayThatNoClusterTakesACommand(String command) {
    assertThat(ordeal("cluster", command, "--store", "no/such")).isEqualTo(64);
    assertThat(err.toString()).contains("No cluster runs in no/such/cluster");
    assertThat(ordeal("cluster", command, "--help")).isZero();
    assertThat(out.toString()).contains("  ordeal cluster " + command, "--store");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev detect",
        "dev detect forks.yaml",
        "run durability --system mutant:x",
        "test --system=mutant:x --store=target/store"
      })
  void shouldKnowNoMutantsInARelease(String text) {
    assertThat(inARelease(text.split(" "))).isEqualTo(64);
    assertThat(err.toString()).containsAnyOf("'detect'", "'mutant:x'");
  }

  @Test
  void shouldNotBlameTheReleaseForOtherMistakes() {
    assertThat(inARelease("run", "detect", "--dry-run")).isEqualTo(64);
    assertThat(inARelease("detcet")).isEqualTo(64);
    assertThat(err.toString()).doesNotContain("checkout");
  }

  /** Hides the services of the detection benchmark, where the class path has them. */
  private int inARelease(String... arguments) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(
        new ClassLoader(before) {
          @Override
          public Enumeration<URL> getResources(String name) throws IOException {
            List<URL> found = Collections.list(super.getResources(name));
            found.removeIf(place -> place.getPath().contains("/detection/"));
            return Collections.enumeration(found);
          }
        });
    try {
      return ordeal(arguments);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Test
  void shouldSuggestTheOptionThatWasMeant() {
    assertThat(ordeal("run", "durability", "--topolgy", "dledger")).isEqualTo(64);
    assertThat(err.toString()).contains("'--topolgy'").contains("Did you mean --topology?");
  }

  @Test
  void shouldSuggestTheCommandThatWasMeant() {
    assertThat(ordeal("rnu")).isEqualTo(64);
    assertThat(err.toString()).contains("Did you mean run?");
  }

  @Test
  void shouldRefuseADurationThatIsNone() {
    assertThat(ordeal("run", "durability", "--time", "soon")).isEqualTo(64);
    assertThat(err.toString()).contains("'soon' is not a duration: write 500ms, 60s, 5m or 1h");
  }

  @Test
  void shouldRefuseUnknownNamesBeforeAnythingRuns() {
    assertThat(ordeal("run", "durabilty", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("Did you mean durability?");
    assertThat(ordeal("run", "durability", "--faults", "kil", "--dry-run")).isEqualTo(64);
    assertThat(err.toString()).contains("There is no fault called 'kil'. Did you mean kill");
    assertThat(ordeal("run", "durability", "--topology", "raft", "--dry-run")).isEqualTo(64);
    assertThat(ordeal("run", "durability", "--runtime", "cloud", "--dry-run")).isEqualTo(64);
    assertThat(ordeal("run", "durability", "--system", "kafka", "--store", "unused")).isEqualTo(64);
    assertThat(err.toString()).contains("There is no system called 'kafka'.");
    assertThat(ordeal("run", "durability", "--spec", "none.json")).isEqualTo(64);
  }

  @Test
  void shouldNameTheSystemInTheFirstLine() {
    assertThat(ordeal("run", "durability", "--seed", "1", "--dry-run")).isZero();
    assertThat(ordeal("run", "log", "--system", "rocketmq:5.5.0", "--seed", "2", "--dry-run"))
        .isZero();

    assertThat(err.toString().lines())
        .containsExactly(
            "seed 1, on Ordeal's reference broker, not Apache RocketMQ",
            "seed 2, on Apache RocketMQ 5.5.0");
  }

  @Test
  void shouldPrintTheSameScheduleForTheSameSeed() {
    String[] command = {
      "run", "durability", "--faults", "kill,partition", "--seed", "7", "--dry-run"
    };
    assertThat(ordeal(command)).as(err.toString()).isZero();
    String first = out.toString();
    assertThat(first).contains("\"partition\"").contains("\"kill\"");
    assertThat(err.toString()).startsWith("seed 7");
    out.getBuffer().setLength(0);
    assertThat(ordeal(command)).isZero();
    assertThat(out.toString()).isEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "kill:follower,partition,latency:leader@latency_ms=70"})
  void shouldReadTheScheduleThatItPrints(String faults, @TempDir Path directory) throws Exception {
    assertThat(ordeal("run", "durability", "--faults", faults, "--seed", "9", "--dry-run"))
        .as(err.toString())
        .isZero();
    String printed = out.toString();
    Path file = directory.resolve("schedule.json");
    Files.writeString(file, printed);
    out.getBuffer().setLength(0);
    assertThat(ordeal("run", "durability", "--spec", file.toString(), "--dry-run"))
        .as(err.toString())
        .isZero();
    assertThat(out.toString()).isEqualTo(printed);
  }

  @Test
  void shouldRefuseAnAuditThatNamesNoCluster() {
    assertThat(ordeal("audit")).isEqualTo(64);
    assertThat(err.toString()).contains("--namesrv names the cluster");
    assertThat(ordeal("audit", "--namesrv", "somewhere")).isEqualTo(64);
    assertThat(err.toString()).contains("--namesrv takes HOST:PORT");
    assertThat(ordeal("audit", "--namesrv", "ns:9876", "--require", "all")).isEqualTo(64);
    assertThat(ordeal("audit", "resume", "no/such/run")).isEqualTo(64);
  }

  @ParameterizedTest
  @CsvSource({
    "workloads, durability",
    "faults, kill",
    "systems, reference",
    "topologies, dledger",
    "runtimes, process",
    "checks, linearizable-log",
    "anomalies lost, Checks",
    "damages torn-entry, partly zero",
    "faults power-loss, @keep=0.0",
    "cluster inject, kill:master"
  })
  void shouldHelpWithEveryTopic(String topic, String expected) {
    assertThat(ordeal(("help " + topic).split(" "))).isZero();
    assertThat(out.toString()).contains(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "--flush ASYNC_FLUSH --faults kill:master, --flush async --faults kill:leader",
    "--faults pause:slave, --faults pause:follower",
    "--system 5.5.1 --topology SYNC_MASTER, --system rocketmq --topology sync-master",
    "--system 5.5.0, --system rocketmq:5.5.0",
    "--system=4.9.7, --system rocketmq:4.9.7"
  })
  void shouldAcceptTheWordsOfRocketMq(String theirs, String ours) {
    String run = "run durability --seed 1 --dry-run ";
    CommandRun expected = CommandRun.of((run + ours).split(" "));

    assertThat(expected.code()).as(expected.output()).isZero();
    assertThat(CommandRun.of((run + theirs).split(" "))).isEqualTo(expected);
  }

  @Test
  void shouldWriteTheReferenceFromTheCode(@TempDir Path pages) throws IOException {
    assertThat(ordeal("dev", "reference", pages.toString())).as(err.toString()).isZero();

    List<String> ofTheSite =
        Files.readAllLines(Path.of(System.getProperty("ordeal.home"), "mkdocs.yml")).stream()
            .map(String::strip)
            .filter(line -> line.startsWith("- reference/"))
            .map(line -> line.replace("- reference/", ""))
            .toList();
    assertThat(pages.toFile().list()).containsExactlyInAnyOrderElementsOf(ofTheSite);
    assertThat(pages.resolve("damages.md")).content().contains("| `torn-entry` |");
    assertThat(pages.resolve("commands.md"))
        .content()
        .contains("## ordeal run", "### ordeal cluster inject", "| `--like FILE` |")
        .doesNotContain("ordeal dev", "DEFAULT-VALUE", "--dir");
    assertThat(pages.resolve("faults.md")).content().contains("## power-loss", "| `:one-way` |");
    assertThat(pages.resolve("workloads.md")).content().contains("## durability");
    assertThat(pages.resolve("anomalies.md")).content().contains("## lost", "Checks");
    assertThat(pages.resolve("changes.md"))
        .content()
        .contains(
            "Each broker gets slaveReadEnable=true: every replica is read (tuning).",
            "Servers do not get useEpollNativeSelector");
  }

  @Test
  void shouldCompleteCommands() {
    assertThat(ordeal("completion")).isZero();
    assertThat(out.toString()).contains("--topology", "_picocli_ordeal_cluster_inject()");
  }

  @Test
  void shouldListTheCommandsInGroupsIfNoneIsGiven() {
    assertThat(ordeal()).isEqualTo(64);
    assertThat(err.toString())
        .containsSubsequence("Test a", "  run ", "a release:", "  gate ", "results:", "  show ")
        .doesNotContain("  dev ");
  }

  @Test
  void shouldShowCommonOptionsFirst() {
    assertThat(ordeal("help", "run")).isZero();
    assertThat(out.toString())
        .containsSubsequence(
            "Common options:", "--system=", "--faults=", "More options:", "--clients=");
  }

  @ParameterizedTest
  @CsvSource({
    "run --spec defect:rocketmq-270, Did you mean rocketmq-2706",
    "run --spec defect:rocketmq-7523, conformance --case=sending/first --property=",
    "matrix --like conf --property flushDiskType=SYNC_FLUSH --flush sync --flush async, is given twice",
    "cluster up --like conf --topology single, --topology cannot be combined with files",
    "explore --like conf --topology single, --topology cannot be combined with files",
    "help fault, Did you mean faults?",
    "cluster inject kill@x, does not set an attribute",
    "cluster inject kill:master --store no/such, No cluster runs in no/such/cluster"
  })
  void shouldSayWhatIsWrongWithACommandLine(String text, String message) {
    assertThat(ordeal(text.split(" "))).isEqualTo(64);
    assertThat(err.toString()).contains(message);
  }

  @Test
  void shouldColourAVerdictForPeopleWhoWantIt() {
    assertThat(VerdictColour.of(true, null, "xterm").name(Verdict.FAIL))
        .isEqualTo(TerminalFilter.trusted("\u001b[1;31mfail\u001b[0m"));
    assertThat(VerdictColour.of(true, "1", "xterm").name(Verdict.FAIL)).isEqualTo("fail");
    assertThat(VerdictColour.of(true, null, "dumb").name(Verdict.PASS)).isEqualTo("pass");
    assertThat(VerdictColour.of(false, null, "xterm").name(Verdict.UNKNOWN)).isEqualTo("unknown");
  }

  private int ordeal(String... arguments) {
    return Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }
}
