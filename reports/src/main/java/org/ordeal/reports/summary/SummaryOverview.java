package org.ordeal.reports.summary;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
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
    String knossos = String.join(" ", summary.lines(SectionStyle.KNOSSOS));
    List<KeyFact> facts =
        List.of(
            new KeyFact("Lost", lost(), "messages"),
            new KeyFact("Latency", latency(), "latency"),
            lines("Settings", SectionStyle.SETTINGS),
            lines("Not tested", SectionStyle.NOT_TESTED),
            knossos.isEmpty()
                ? new KeyFact("Knossos", "did not run", "")
                : lines("Knossos", SectionStyle.KNOSSOS),
            new KeyFact("Runs", String.join(" ", summary.howTested()), ""),
            new KeyFact(
                "Also seen",
                observations.stream().map(RunObservation::sentence).findFirst().orElse(""),
                "observations"));
    return facts.stream().filter(fact -> !fact.text().isEmpty()).toList();
  }

  /** The anchor of a section is its position. */
  private KeyFact lines(String label, SectionStyle style) {
    List<SectionStyle> styles = summary.sections().stream().map(SummarySection::style).toList();
    String text =
        summary.lines(style).stream()
            .map(line -> line.replaceFirst("\\.$", ""))
            .collect(joining("; "));
    return new KeyFact(label, text, "section-" + styles.indexOf(style));
  }

  /** Adds up all clusters by flush mode; simulated runs stand apart. */
  private String lost() {
    List<String> parts = new ArrayList<>();
    for (boolean simulated : List.of(false, true)) {
      for (String flush : FlushMode.variants(summary.runs())) {
        var runs =
            summary.runs().stream()
                .filter(run -> run.simulated() == simulated && run.flush().equals(flush))
                .map(SummaryRun::results)
                .toList();
        FlushMode mode = new FlushMode("", flush, runs);
        if (!runs.isEmpty()) {
          parts.add(
              "%s%s: %s of %s"
                  .formatted(
                      flush,
                      simulated ? ", simulated" : "",
                      mode.lost(),
                      Figures.count(mode.acknowledged())));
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
