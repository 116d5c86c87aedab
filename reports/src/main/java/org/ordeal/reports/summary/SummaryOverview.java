package org.ordeal.reports.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ordeal.history.Results;
import org.ordeal.reports.ReportWriter;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.KeyFact;
import org.ordeal.reports.summary.SummarySection.SectionStyle;

/**
 * The first screen of a summary, beside its headline and answers.
 *
 * @param observations symptoms of real runs that violate no guarantee
 */
record SummaryOverview(Summary summary, List<LikeRuns> groups, List<RunObservation> observations) {

  /** A symptom, and the run that has it. */
  record RunObservation(SummaryRun run, String sentence) {}

  static SummaryOverview of(Summary summary, List<LikeRuns> groups) {
    List<RunObservation> seen = new ArrayList<>();
    for (SummaryRun run : summary.runs()) {
      if (!run.simulated()) {
        ReportWriter.observations(run.directory())
            .forEach(one -> seen.add(new RunObservation(run, one)));
      }
    }
    return new SummaryOverview(summary, groups, seen);
  }

  public List<KeyFact> facts() {
    List<KeyFact> facts =
        List.of(
            new KeyFact("Lost", lost(), "messages"),
            new KeyFact("Linearizable", linearizable(), "messages"),
            new KeyFact("Latency", latency(), "latency"),
            lines("Settings", SectionStyle.SETTINGS),
            lines("Not tested", SectionStyle.NOT_TESTED),
            summary.lines(SectionStyle.KNOSSOS).isEmpty()
                ? new KeyFact("Knossos", "did not run", "")
                : lines("Knossos", SectionStyle.KNOSSOS),
            new KeyFact("Runs", String.join(" ", summary.howTested()), ""),
            KeyFact.of(
                "Also seen",
                observations.stream().map(RunObservation::sentence).distinct().toList(),
                "observations"));
    return facts.stream().filter(fact -> !fact.text().isEmpty()).toList();
  }

  /** Returns whether the first screen has all of a section, so that the page need not repeat it. */
  public boolean shows(SummarySection section) {
    return switch (section.style()) {
      case ADVICE -> true;
      case SETTINGS, NOT_TESTED, KNOSSOS -> KeyFact.showsAll(summary.lines(section.style()));
      case COMPARISON, LIST, LONG_LIST, PREFORMATTED -> false;
    };
  }

  /** The anchor of a section is its position. */
  private KeyFact lines(String label, SectionStyle style) {
    List<SectionStyle> styles = summary.sections().stream().map(SummarySection::style).toList();
    List<String> lines = summary.lines(style);
    return KeyFact.of(
        label, lines, KeyFact.showsAll(lines) ? "" : "section-" + styles.indexOf(style));
  }

  private String linearizable() {
    return byFlushMode(FlushMode::checksLinearizability, FlushMode::linearizable);
  }

  private String lost() {
    return byFlushMode(
        _ -> true, mode -> mode.lost() + " of " + Figures.count(mode.acknowledged()));
  }

  /** Adds up some runs of all clusters by flush mode; simulated runs stand apart. */
  private String byFlushMode(Predicate<Results> counted, Function<FlushMode, String> figure) {
    List<String> parts = new ArrayList<>();
    for (boolean simulated : List.of(false, true)) {
      for (String flush : FlushMode.variants(summary.runs())) {
        var runs =
            summary.runs().stream()
                .filter(run -> run.simulated() == simulated && run.flush().equals(flush))
                .map(SummaryRun::results)
                .filter(counted)
                .toList();
        if (!runs.isEmpty()) {
          String text = figure.apply(new FlushMode("", flush, runs));
          parts.add("%s%s: %s".formatted(flush, simulated ? ", simulated" : "", text));
        }
      }
    }
    return String.join("; ", parts);
  }

  /** Gives a figure only where the page has one cluster, so that it can mean no other. */
  private String latency() {
    List<LikeRuns> measured = groups.stream().filter(one -> one.medians().isPresent()).toList();
    return measured.stream().map(LikeRuns::cluster).distinct().count() == 1
        ? measured.getFirst().medians().orElseThrow()
        : "";
  }
}
