package org.ordeal.suite.events;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Flush;
import org.ordeal.reports.Headline;
import org.ordeal.reports.WritesAfterFault;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.reports.timeline.TimeChart;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.events.TestReport.TestedCluster;
import org.ordeal.suite.events.VariantFigures.EventLosses;

/** The answer of a {@link VariantComparison}: a table, and one sentence of advice. Immutable. */
public final class ComparisonResults {
  private static final String NO_RESULT = "no result";
  private static final String NOT_MEASURED = "not measured";

  private final List<ClusterVariant> variants;
  private final List<TestEvent> events;
  private final List<EventTrial> trials;
  private final Map<String, RunOutcome> speeds;
  private final List<SummaryRun> runs;
  private final List<String> gaps;
  private final String whyUnfinished;
  private final List<VariantFigures> figures;

  /** The answer as {@code --json} prints it. The first row and column of the table are headings. */
  public record ComparisonDocument(Verdict verdict, String advice, List<List<String>> table) {}

  /**
   * Adds up the trials.
   *
   * @param speeds by variant: the run that measured its speed
   * @param gaps what was not tested, each as a phrase
   * @param whyUnfinished empty unless runs are missing
   */
  ComparisonResults(
      List<ClusterVariant> variants,
      List<TestEvent> events,
      List<EventTrial> trials,
      Map<String, RunOutcome> speeds,
      List<SummaryRun> runs,
      List<String> gaps,
      String whyUnfinished) {
    this.variants = variants;
    this.events = events;
    this.trials = trials;
    this.speeds = speeds;
    this.runs = runs;
    this.gaps = gaps;
    this.whyUnfinished = whyUnfinished;
    this.figures = variants.stream().map(ClusterVariant::name).map(this::figures).toList();
  }

  private VariantFigures figures(String variant) {
    RunOutcome speed = speeds.get(variant);
    return VariantFigures.of(
        variant,
        trials.stream().filter(trial -> trial.variant().equals(variant)).toList(),
        speed == null ? null : ClusterSpeed.of(speed.directory()));
  }

  ComparisonResults unfinished(String why) {
    return new ComparisonResults(variants, events, trials, speeds, runs, gaps, why);
  }

  List<SummaryRun> runs() {
    return runs;
  }

  private String advice() {
    if (!whyUnfinished.isEmpty()) {
      return "No advice, since runs are missing. " + whyUnfinished;
    }
    List<String> modes = Stream.of(Flush.values()).map(Flush::property).toList();
    boolean ofFlushMode = variants.stream().allMatch(one -> modes.contains(one.name()));
    return new ComparisonAdvice(figures, events, ofFlushMode).sentence();
  }

  /** Returns a row for each measurement and a column for each variant, with their headings. */
  List<List<String>> table() {
    List<List<String>> table = new ArrayList<>(List.of(row("", VariantFigures::name)));
    for (TestEvent event : events) {
      table.add(row("lost: " + event.title(), one -> realLosses(one.real().get(event))));
      if (figures.stream().anyMatch(one -> one.simulated().containsKey(event))) {
        table.add(row("  simulated", one -> simulatedLosses(one.simulated().get(event))));
      }
    }
    table.add(row("OK before any disk", one -> ifExposed(one, ComparisonAdvice::share)));
    table.add(
        row("exposure: median / p99 / max", one -> ifExposed(one, it -> times(it.exposure()))));
    for (TestEvent event : events) {
      table.add(row("outage: " + event.title(), one -> outage(one.name(), event)));
    }
    table.add(row("latency: median / p99 / max", one -> speed(one, it -> times(it.latency()))));
    table.add(row("sends a second", one -> speed(one, it -> Figures.count(it.perSecond()))));
    table.add(row("  JVMs", one -> speed(one, it -> it.warmth().words)));
    return table;
  }

  private List<String> row(String heading, Function<VariantFigures, String> cell) {
    return Stream.concat(Stream.of(heading), figures.stream().map(cell)).toList();
  }

  private static String realLosses(@Nullable EventLosses losses) {
    return losses == null ? NO_RESULT : Figures.count(losses.messages());
  }

  private static String simulatedLosses(@Nullable EventLosses losses) {
    if (losses == null) {
      return NO_RESULT;
    }
    return "%s in %s%s"
        .formatted(
            Figures.count(losses.messages()),
            losses.lossy() == 0 ? "" : losses.lossy() + " of ",
            Plurals.counted(losses.trials(), "trial"));
  }

  private static String ifExposed(VariantFigures variant, Function<VariantFigures, String> cell) {
    return variant.exposure().total() == 0 ? NOT_MEASURED : cell.apply(variant);
  }

  private static String speed(VariantFigures variant, Function<ClusterSpeed, String> cell) {
    return variant.speed() == null ? NOT_MEASURED : cell.apply(variant.speed());
  }

  private static String times(TimeChart chart) {
    return String.join(" / ", chart.at(50), chart.at(99), chart.at(100));
  }

  private String outage(String variant, TestEvent event) {
    return WritesAfterFault.worst(
        trials(variant, event, false).stream()
            .filter(EventTrial::counts)
            .flatMap(trial -> Stream.ofNullable(trial.round()))
            .flatMap(round -> WritesAfterFault.of(round).stream())
            .toList());
  }

  private List<EventTrial> trials(String variant, TestEvent event, boolean simulated) {
    return trials.stream()
        .filter(trial -> trial.variant().equals(variant) && trial.simulated() == simulated)
        .filter(trial -> trial.result().event().equals(event))
        .toList();
  }

  /** Returns the answer for a program. */
  public ComparisonDocument document(TestedCluster subject) {
    return new ComparisonDocument(summary(subject).verdict(), advice(), table());
  }

  /** Returns the answer for people. Its verdict is that of the worst variant. */
  public Summary summary(TestedCluster subject) {
    List<SummaryRow> rows = new ArrayList<>();
    for (ClusterVariant variant : variants) {
      events.forEach(event -> rows.add(row(variant.name(), event)));
      rows.add(speedRow(variant.name()));
    }
    List<String> untested = new ArrayList<>(gaps);
    long uncounted = trials.stream().filter(one -> one.simulated() && !one.counts()).count();
    if (uncounted > 0) {
      untested.add(Plurals.counted(uncounted, "simulated trial") + " without a result");
    }
    untested.add(
        events.stream().map(TestEvent::name).collect(joining(", ", "faults other than ", "")));
    List<SummarySection> sections =
        List.of(
            new SummarySection(
                "Mistakes in the files, known defects, and limits of this test",
                SectionStyle.LONG_LIST,
                subject.caveats()),
            new SummarySection("Not tested", SectionStyle.NOT_TESTED, untested),
            new SummarySection(
                "Comparison",
                SectionStyle.COMPARISON,
                List.of(
                    "Losses, exposure and outages are of one real trial for each event, unless a row says simulated.",
                    "Exposure and outages are of cold JVMs. Exposure leaves out the power losses if there are other events, since Ordeal holds syncs back before them.",
                    "Speed is of a real cluster without faults. All its nodes share this machine, so trust the ratios only."),
                table()));
    boolean complete = !subject.broken() && whyUnfinished.isEmpty();
    String advice =
        advice() + (subject.broken() ? " The files have errors: see 'ordeal lint'." : "");
    return new Summary(
            subject.title(),
            complete ? Verdict.PASS : Verdict.UNKNOWN,
            advice,
            rows,
            runs,
            sections)
        .withSettings(TestReport.settings(variants.stream().map(ClusterVariant::cluster).toList()));
  }

  /** The real trial gives the row its verdict, unless a simulated one has done more harm. */
  private SummaryRow row(String variant, TestEvent event) {
    List<EventTrial> shown = new ArrayList<>(trials(variant, event, false));
    if (shown.isEmpty()) {
      return open(event.title(), variant);
    }
    EventResult real = shown.getFirst().result();
    RowStatus status = real.outcome().row;
    String text = real.text();
    List<String> details = new ArrayList<>(real.details());
    List<String> findings = real.advice();
    EventTrial worst =
        trials(variant, event, true).stream()
            .filter(trial -> trial.result().outcome().verdict != Verdict.UNKNOWN)
            .min(
                Comparator.comparing((EventTrial trial) -> trial.result().outcome())
                    .thenComparingLong(trial -> -trial.result().missing()))
            .orElse(null);
    if (worst != null && worst.result().unsafe()) {
      EventResult simulated = worst.result();
      boolean decides = simulated.outcome().row.compareTo(status) < 0;
      shown.add(decides ? 0 : 1, worst);
      if (decides) {
        status = simulated.outcome().row;
        details.addFirst("The real trial: " + text);
        details.addAll(simulated.details());
        text = "simulated: " + simulated.messages();
        findings = simulated.advice();
      } else {
        details.add("The worst simulated trial: " + simulated.messages());
      }
    }
    List<Path> evidence =
        shown.stream().flatMap(trial -> Stream.ofNullable(trial.directory())).toList();
    List<String> advice = status == RowStatus.FAIL ? findings : List.of();
    details.removeAll(advice);
    return new SummaryRow(event.title(), variant, status, text, advice, details, evidence);
  }

  private SummaryRow speedRow(String variant) {
    String name = "no fault";
    RunOutcome run = speeds.get(variant);
    if (run == null) {
      return open(name, variant);
    }
    RowStatus status =
        switch (run.results().verdict()) {
          case PASS -> RowStatus.PASS;
          case FAIL -> RowStatus.FAIL;
          case UNKNOWN -> RowStatus.UNKNOWN;
        };
    String text =
        status == RowStatus.UNKNOWN ? run.results().reason() : Headline.of(run.results()).what();
    return new SummaryRow(
        name, variant, status, text, List.of(), List.of(), List.of(run.directory().path()));
  }

  private static SummaryRow open(String name, String variant) {
    return new SummaryRow(
        name, variant, RowStatus.NOT_RUN, "It has no run yet.", List.of(), List.of(), List.of());
  }
}
