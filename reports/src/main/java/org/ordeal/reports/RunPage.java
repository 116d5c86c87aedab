package org.ordeal.reports;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Operation;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunEvidence.Round;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.AnomalyStory.StoryStep;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.timeline.ChartSeries;
import org.ordeal.reports.timeline.HistorySummary.RoleSpan;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.NodeLogs;
import org.ordeal.reports.timeline.TimeChart;

/**
 * The data that the template of a run's report needs beside the run's documents.
 *
 * @param listed whether the run has its file of lost messages; else they are only examples
 */
record RunPage(RunFiles run, LostMessages lost, boolean listed) {

  private static final int MAX_REASON = 360;
  private static final int MAX_ANOMALIES = 60;
  private static final long MIN_RECOVERY_NANOS = 500_000_000;
  private static final int FOCUS_SECONDS = 3;
  private static final List<String> FILES =
      List.of(
          LostMessages.FILE,
          "results.json",
          "run.json",
          "evidence.json",
          "stores.json",
          "history.jsonl",
          "history.jsonl.gz",
          "schedule.json",
          "executed.json",
          "latency.hlog",
          "durable/",
          "harness.log",
          "nodes/");

  /**
   * Details of an anomaly that are more than a line: they have a picture or a list of their own.
   */
  private static final Set<String> SHOWN_OTHERWISE = Set.of("bars", "picture", "configurations");

  /** The reason of the verdict: the part that the first screen shows, and the folded rest. */
  record VerdictReason(String first, String rest) {}

  static RunPage read(Path directory) throws IOException {
    RunFiles run = RunFiles.read(directory);
    Optional<LostMessages> all = LostMessages.read(directory);
    return new RunPage(
        run, all.orElseGet(() -> LostMessages.examples(run.results())), all.isPresent());
  }

  /** Returns when the messages of an anomaly were acknowledged, if it is a loss. */
  public List<Failure.Span> lostSpans(AnomalyKind kind) {
    return listed
        ? lost.spans(kind.id())
        : run.results().failures().stream()
            .filter(failure -> failure.kind().equals(Optional.of(kind)))
            .flatMap(failure -> Stream.ofNullable(failure.acknowledged()))
            .toList();
  }

  /** Returns the histograms of writes by their titles. Each write is in exactly one. */
  public Map<String, List<ChartSeries>> histograms(LatencySummary latencies) {
    Map<String, List<ChartSeries>> figures = new LinkedHashMap<>();
    figures.put("Warm-up", series(latencies.warmUp(), ""));
    figures.put("No fault", series(latencies.beforeFaults(), ""));
    for (FaultEpisode episode : FaultEpisode.of(run.results())) {
      String outage = WritesAfterFault.worst(episode.outages());
      figures.put(title(episode), series(episode.writes(latencies), outage));
    }
    figures.put(
        latencies.hasFaults() ? "Between and after faults" : "During and after faults",
        series(latencies.outsideFaults(), ""));
    figures.values().removeIf(series -> series.getFirst().chart().total() == 0);
    return figures;
  }

  private List<ChartSeries> series(TimeChart chart, String outage) {
    return List.of(new ChartSeries(run.info().run().flush().property(), 0, chart, outage));
  }

  private String title(FaultEpisode episode) {
    String numbers =
        episode.positions().stream()
            .map(position -> Integer.toString(position + 1))
            .collect(joining(", "));
    String names =
        episode.faults().stream()
            .map(fault -> fault.fault() + " of " + String.join(", ", fault.nodes()))
            .distinct()
            .collect(joining(" + "));
    String word = episode.positions().size() == 1 ? "Fault" : "Faults";
    return "%s %s: %s".formatted(word, numbers, run.info().named(names));
  }

  /** Returns whether the nodes of a fault took a noticeable time to return after it was lifted. */
  public boolean hasRecovery(FaultRecord fault) {
    return fault.endNanos() != null
        && fault.lastNanos() - fault.healingNanos() >= MIN_RECOVERY_NANOS;
  }

  public String worstOutage() {
    return WritesAfterFault.worstOfRun(run.results());
  }

  /** Returns the rounds of a series; none for another run, or if its evidence is gone. */
  List<Round> rounds() {
    return RunFiles.tryRead(new RunDirectory(run.directory())::evidence)
        .flatMap(evidence -> evidence.map(RunEvidence::rounds))
        .orElse(List.of());
  }

  /** Returns the files that the run has left beside the page. */
  public List<String> files() {
    return FILES.stream().filter(name -> Files.exists(run.directory().resolve(name))).toList();
  }

  /** Returns the colour of the header; a waived loss is not green. */
  public String tone() {
    Verdict verdict = run.results().verdict();
    return verdict == Verdict.PASS && !headlines().getFirst().who().isEmpty()
        ? "loss"
        : Figures.tone(verdict);
  }

  public List<Headline> headlines() {
    return Headline.all(run.results());
  }

  public boolean isNew() {
    return run.results().failures().stream().anyMatch(Failure::isNew);
  }

  public List<DefectMatch> known() {
    return run.results().failures().stream()
        .flatMap(failure -> Stream.ofNullable(failure.known()))
        .distinct()
        .toList();
  }

  public List<WritesAfterFault> writes() {
    return WritesAfterFault.of(run.results());
  }

  public VerdictReason reason() {
    String reason = run.results().reason();
    int sentenceEnd = reason.lastIndexOf(". ", MAX_REASON);
    int end =
        reason.length() <= MAX_REASON
            ? reason.length()
            : sentenceEnd > 0 ? sentenceEnd + 1 : MAX_REASON;
    return new VerdictReason(reason.substring(0, end), reason.substring(end).strip());
  }

  /** Returns the seconds around each step of the marked anomalies; without any, around faults. */
  Set<Long> focusSeconds() {
    List<Long> steps =
        stories(List.of()).stream()
            .filter(story -> marks(story.kind()))
            .flatMap(story -> story.life().stream())
            .map(StoryStep::nanos)
            .toList();
    return (steps.isEmpty()
            ? run.results().faults().stream().map(FaultRecord::effectNanos)
            : steps.stream())
        .map(TimeUnit.NANOSECONDS::toSeconds)
        .flatMap(at -> LongStream.rangeClosed(at - FOCUS_SECONDS, at + FOCUS_SECONDS).boxed())
        .collect(toSet());
  }

  /** Returns the offsets that the anomalies concern. */
  List<QueueOffset> places() {
    return stories(List.of()).stream().flatMap(story -> Stream.ofNullable(story.place())).toList();
  }

  List<Map<String, Object>> logs() throws IOException {
    try {
      return NodeLogs.read(run.directory(), run.info().run().logOrigin(), focusSeconds());
    } catch (DateTimeParseException unknown) {
      return List.of(); // without it no line can be placed in the run
    }
  }

  /**
   * Returns the examples of anomalies: first those that violated a guarantee, and the worst first.
   */
  public List<AnomalyStory> stories(List<RoleSpan> roles) {
    Set<String> violated = run.results().violations();
    List<AnomalyStory> stories = new ArrayList<>();
    Stream.concat(
            run.results().failures().stream()
                .flatMap(one -> Stream.ofNullable(one.evidence().example())),
            new TreeMap<>(run.results().checks())
                .values().stream()
                    .flatMap(check -> check.anomalies().stream().limit(MAX_ANOMALIES)))
        .distinct()
        .sorted(
            Comparator.comparing((Anomaly one) -> !violated.contains(one.kind().id()))
                .thenComparing(Anomaly::kind))
        .forEach(
            one ->
                stories.add(
                    new AnomalyStory(stories.size() + 1, one, run.results().faults(), roles)));
    return stories;
  }

  /** Returns whether the timeline marks an anomaly: it has a headline, or is a waived loss. */
  public boolean marks(AnomalyKind kind) {
    return kind == AnomalyKind.LOST
        || run.results().failures().stream()
            .flatMap(one -> one.kind().stream())
            .anyMatch(kind::equals);
  }

  /** Returns the value of a send or a read in words, such as "message 3#17 at offset 5". */
  public String messages(Operation operation) {
    return String.valueOf(operation.value())
        .replaceAll("\\[(\\d+), ([^\\[\\]]+)]", "message $2 at offset $1")
        .replaceAll("^\\[(message .*)]$", "$1")
        .replaceAll("^(message )?null|^\\[]$", "nothing");
  }

  public List<CounterexampleBar> bars(Anomaly anomaly) {
    return CounterexampleBar.of(anomaly);
  }

  /** Returns the details of an anomaly that take a line each. */
  public Map<String, Object> facts(Anomaly anomaly) {
    Map<String, Object> facts = new TreeMap<>(anomaly.details().data());
    facts.keySet().removeAll(SHOWN_OTHERWISE);
    return facts;
  }

  /** Returns the sentence of the worst failure, of a run that has one. */
  public String worstFailure() {
    return Headline.byHarm(run.results()).getFirst().message();
  }
}
