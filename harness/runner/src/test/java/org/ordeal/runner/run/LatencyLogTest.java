package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.LoadCarried;
import org.ordeal.history.ClusterEvent.LoadPaused;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunCost;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.FaultEpisode;
import org.ordeal.reports.ReportWriter;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.verdict.evidence.Phases;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** From the records of a client to the report's table and the gate's percentile. */
class LatencyLogTest {
  private static final long MILLI = 1_000_000;
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private Path directory;

  private final AtomicLong nanos = new AtomicLong();
  private Recorder recorder;
  private RecordedProcess process;
  private final List<Operation> events = new ArrayList<>();
  private final Map<Integer, FaultRecord> faults = new TreeMap<>();
  private boolean steady;
  private long faultMillis = 4_000;

  /** Begins with a cold send of 2 s, and 200 fast ones. A fault begins at 4 s. */
  @BeforeEach
  void warmUp() throws IOException {
    recorder = Recorder.open(directory.resolve("c0"), 0, 10, nanos::get);
    process = recorder.newProcess();
    send("q0", 1, 2_000, true);
    event(new LoadCarried());
    send("q0", 200, 10, true);
  }

  @Test
  void shouldCountAStallAtTheStartOfALoadInASteadyState() throws IOException {
    steady = true;
    assertThat(page(write())).contains("before faults 201 10 ms 10 ms 10 ms – 2 s");
  }

  @Test
  void shouldShowAnOutageOfFastRefusalsInThePercentiles() throws IOException {
    send("q0", 680, 10, false);
    send("q0", 320, 10, true);
    RunDirectory run = write();

    assertThat(page(run))
        .contains(
            "during faults 1,000 1.81 s 5.81 s 6.71 s 6.8 s 6.81 s",
            "acknowledged 320 10 ms 10 ms 10 ms – 10 ms",
            "refused 680 10 ms 10 ms 10 ms – 10 ms");
    assertThat(cost(run).sendP99Millis()).isCloseTo(6_690, within(20.0));
    assertThat(cost(run).quietP99Millis()).isCloseTo(10, within(0.1));
  }

  @Test
  void shouldKeepASendThatTheFirstFaultHitsOutOfTheBaseline() throws IOException {
    faultMillis = 4_005;
    send("q0", 1, 3_000, false);
    send("q0", 1, 10, true);

    assertThat(page(write()))
        .contains("before faults 200 10 ms 10 ms 10 ms – 10 ms", "during faults 2");
  }

  @Test
  void shouldKeepTheColdStartAndOurOwnReadsOutOfTheFigures() throws IOException {
    process.invoke(LogOperations.ROUND_READ, "q0", "n0", 0);
    process.ok("n0", List.of());
    RunDirectory run = write();

    assertThat(page(run))
        .contains("warm-up 1 – – – – 2 s", "before faults 200 10 ms 10 ms 10 ms – 10 ms");
    assertThat(LatencySummary.read(run.latency()).kinds()).containsExactly("send");
    assertThat(cost(run).sendP99Millis()).isCloseTo(10, within(0.1));
  }

  @Test
  void shouldCountAnUnansweredSendAndADeadQueueUntilTheEndOfTheLoad() throws IOException {
    recorder.newProcess().invoke("send", "q1", null, "open");
    send("q2", 1, 10, false);
    send("q0", 299, 10, true);
    RunDirectory run = write();

    assertThat(page(run)).contains("no clear answer 1 – – – – 3 s");
    var all =
        Objects.requireNonNull(LatencySummary.read(run.latency()).phases("send").get("during"));
    assertThat(all.getCountBetweenValues(2_900 * MILLI, 3_100 * MILLI)).isEqualTo(2);
  }

  @Test
  void shouldNotCountOrdealsOwnPauseIntoTheWaitOfAFailedSend() throws IOException {
    send("q0", 1, 1_000, false);
    event(new LoadPaused(true));
    nanos.addAndGet(14_000 * MILLI);
    event(new LoadPaused(false));
    send("q0", 1, 10, true);

    var during = LatencySummary.read(write().latency()).phases("send").get("during");
    assertThat(Objects.requireNonNull(during).getMaxValue() / MILLI).isEqualTo(1_010);
  }

  @Test
  void shouldGiveASlowSendToTheFaultThatDelayedIt() throws IOException {
    RecordedProcess slow = recorder.newProcess();
    fault(0, Stage.BEGINNING);
    send("q0", 3, 10, false);
    slow.invoke("send", "q1", null, "slow");
    nanos.addAndGet(5_000 * MILLI);
    fault(0, Stage.HEALED);
    send("q0", 2, 10, false); // The cluster has not recovered yet.
    send("q0", 50, 10, true);
    fault(1, Stage.BEGINNING);
    send("q0", 7, 100, true);
    slow.ok("n0", List.of(0, "slow"));
    LatencySummary log = LatencySummary.read(write().latency());

    assertThat(log.under(0).never()).isEqualTo(5);
    assertThat(log.under(0).nanos().getTotalCount()).isEqualTo(2);
    assertThat(log.under(0).at(100)).isEqualTo("6.22 s");
    assertThat(log.under(1).total()).isEqualTo(7);
    assertThat(log.under(1).at(100)).isEqualTo("100 ms");
  }

  @Test
  void shouldShowAPartitionWithAKillInsideAsOneHistogram() throws IOException {
    RecordedProcess cut = recorder.newProcess();
    fault(0, Stage.BEGINNING);
    cut.invoke("send", "q1", null, "cut");
    fault(1, Stage.BEGINNING);
    cut.fail("n0", "cut", "closed");
    send("q0", 42, 10, false);
    fault(1, Stage.HEALED);
    fault(0, Stage.HEALED);
    send("q0", 76, 1, true);

    assertThat(histograms(write()))
        .containsExactly(
            entry("Warm-up", "0 of 1"),
            entry("No fault", "0 of 200"),
            entry("Faults 1, 2: pause of n0", "43 of 44"),
            entry("Between and after faults", "0 of 75"));
  }

  @Test
  void shouldGiveAnUnansweredSendToItsFaultInALongRun() throws IOException {
    fault(0, Stage.BEGINNING);
    recorder.newProcess().invoke("send", "q1", null, "open");
    fault(0, Stage.HEALED);
    send("q0", 10, 100_000, true);
    fault(1, Stage.BEGINNING);
    send("q0", 1, 10, true);

    assertThat(histograms(write()))
        .containsEntry("Fault 1: pause of n0", "1 of 2")
        .containsEntry("Fault 2: pause of n0", "0 of 1");
  }

  /**
   * Faults begin and end at random among the sends of four processes. Exactly the sends that are
   * made during a fault fail, so the failures of a histogram show which of them it has.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void shouldShowEachSendInOneHistogramAndEachFaultWithItsSends(long seed) throws IOException {
    Random random = new Random(seed);
    List<RecordedProcess> senders = Stream.generate(recorder::newProcess).limit(4).toList();
    List<Integer> active = new ArrayList<>();
    List<Long> madeInEpisode = new ArrayList<>();
    Set<RecordedProcess> doomed = new HashSet<>();
    long sends = 201;
    for (int step = 0; step < 1_500; step++) {
      nanos.addAndGet(random.nextLong(1, 40) * MILLI);
      RecordedProcess sender = senders.get(random.nextInt(senders.size()));
      int action = random.nextInt(100);
      if (action < 2) {
        if (active.isEmpty()) {
          madeInEpisode.add(0L);
        }
        active.add(faults.size());
        fault(faults.size(), Stage.BEGINNING);
      } else if (action < 7 && !active.isEmpty()) {
        fault(active.remove(/* index */ random.nextInt(active.size())), Stage.HEALED);
      } else if (sender.isOpen()) {
        complete(sender, doomed.remove(sender));
      } else {
        sender.invoke("send", "q" + random.nextInt(2), null, sender.uniqueValue());
        sends++;
        if (!active.isEmpty()) {
          doomed.add(sender);
          madeInEpisode.add(madeInEpisode.removeLast() + 1);
        }
      }
    }
    senders.stream()
        .filter(sender -> sender.isOpen() && !doomed.contains(sender))
        .forEach(sender -> complete(sender, false));
    RunDirectory run = write();
    LatencySummary log = LatencySummary.read(run.latency());

    assertThat(FaultEpisode.of(run.readResults()))
        .hasSizeLessThan(faults.size())
        .map(episode -> episode.writes(log).never())
        .isEqualTo(madeInEpisode);
    assertThat(
            histograms(run).values().stream()
                .mapToLong(text -> Long.parseLong(text.replaceAll(".* |,", "")))
                .sum())
        .isEqualTo(sends);
  }

  private static void complete(RecordedProcess sender, boolean fails) {
    if (fails) {
      sender.fail("n0", null, "closed");
    } else {
      sender.ok("n0", "stored");
    }
  }

  /** Returns the failed and all writes of each histogram of the page, by its title. */
  private static Map<String, String> histograms(RunDirectory run) throws IOException {
    Map<String, String> counts = new LinkedHashMap<>();
    Pattern.compile("(?s)class=\"histogram\">\\s*<figcaption><b>(.*?)</b>.*?failed</th><td>(.*?)<")
        .matcher(Files.readString(ReportWriter.write(run.path(), null)))
        .results()
        .forEach(figure -> counts.put(figure.group(1), figure.group(2)));
    return counts;
  }

  private void fault(int number, Stage stage) {
    var traits = FaultTraits.of(FaultTraits.Trait.SILENCES);
    var fault =
        new FaultInfo("pause", number, traits, FaultTarget.LEADER, List.of(), Map.of(), null);
    nanos.addAndGet(1_000);
    event(new FaultChanged(fault, stage, null));
    long startNanos =
        stage == Stage.BEGINNING
            ? nanos.get()
            : Objects.requireNonNull(faults.get(number)).startNanos();
    Long endNanos = stage == Stage.HEALED ? nanos.get() : null;
    faults.put(
        number,
        new FaultRecord(
            "pause",
            traits,
            FaultTarget.LEADER,
            List.of("n0"),
            Map.of(),
            startNanos,
            endNanos,
            true,
            List.of(),
            Map.of()));
    nanos.addAndGet(1_000);
  }

  private void event(ClusterEvent event) {
    events.add(event.at(events.size(), nanos.get()));
  }

  private void send(String queue, int count, long millis, boolean ok) {
    for (int i = 0; i < count; i++) {
      String value = process.uniqueValue();
      process.invoke("send", queue, null, value);
      nanos.addAndGet(millis * MILLI);
      if (ok) {
        process.ok("n0", List.of(i, value));
      } else {
        process.fail("n0", value, "2 SYSTEM_BUSY");
      }
    }
  }

  private RunDirectory write() throws IOException {
    recorder.close();
    RunDirectory run = RunDirectory.create(directory.resolve("store"), "durability");
    RunDirectory model = new RunDirectory(Path.of("../verdict/src/test/findings/failed-sync"));
    var results = (ObjectNode) JSON.readTree(Documents.text(model.readResults()));
    results.set("faults", JSON.readTree(Documents.text(List.copyOf(faults.values()))));
    Files.writeString(run.results(), results.toString());
    RunInfo info = model.info();
    run.write(
        info.with(info.spec().withWarmUp(Duration.ofMinutes(5)), info.criteria())
            .measured(900, 100));
    var _ =
        new HistoryFile(
                List.of(directory.resolve("c0")),
                events,
                new Phases(faultMillis * MILLI, Long.MAX_VALUE),
                Long.MAX_VALUE,
                0,
                host -> host)
            .write(run, steady);
    return run;
  }

  private static RunCost cost(RunDirectory run) {
    return RunCost.of(run, run.readResults());
  }

  /** Returns the text of the report's section. */
  private static String page(RunDirectory run) throws IOException {
    String page = Files.readString(ReportWriter.write(run.path(), null));
    int from = page.indexOf("id=\"latency\"");
    return page.substring(from, page.indexOf("</section>", from))
        .replaceAll("<[^>]*>", " ")
        .replaceAll("\\s+", " ");
  }
}
