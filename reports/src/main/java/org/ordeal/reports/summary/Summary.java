package org.ordeal.reports.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.ordeal.history.text.Plurals.counted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummarySection.SectionStyle;

/**
 * The answer of a command that judges many runs. Immutable.
 *
 * @param subject what was tested, in a line
 * @param verdict is lowered to that of the worst row; a summary without rows never passes
 * @param headline the answer in a sentence
 * @param answers the questions that the reader came with; may be empty
 * @param rows one for each rule or event, in the order in which they were asked for
 * @param runs the runs behind the figures, each once
 * @param sections further text; empty sections are dropped
 */
public record Summary(
    String subject,
    Verdict verdict,
    String headline,
    List<SummaryAnswer> answers,
    List<SummaryRow> rows,
    List<SummaryRun> runs,
    List<SummarySection> sections) {

  public Summary {
    answers = List.copyOf(answers);
    rows = List.copyOf(rows);
    runs = List.copyOf(runs);
    sections = sections.stream().filter(section -> !section.lines().isEmpty()).toList();
    verdict =
        verdict.and(
            rows.stream().map(SummaryRow::verdict).reduce(Verdict::and).orElse(Verdict.UNKNOWN));
  }

  /** Creates a summary without answers. */
  public Summary(
      String subject,
      Verdict verdict,
      String headline,
      List<SummaryRow> rows,
      List<SummaryRun> runs,
      List<SummarySection> sections) {
    this(subject, verdict, headline, List.of(), rows, runs, sections);
  }

  public Summary withAnswers(List<SummaryAnswer> others) {
    return new Summary(subject, verdict, headline, others, rows, runs, sections);
  }

  /**
   * Returns the same summary with the settings that decide durability.
   *
   * @param settings lines of the form {@code key=value}, by cluster
   */
  public Summary withSettings(Map<String, List<String>> settings) {
    List<String> lines =
        settings.entrySet().stream()
            .map(cluster -> cluster.getKey() + ": " + String.join(", ", cluster.getValue()))
            .toList();
    List<SummarySection> all = new ArrayList<>(sections);
    all.add(new SummarySection("Settings", SectionStyle.SETTINGS, lines));
    return new Summary(subject, verdict, headline, answers, rows, runs, all);
  }

  /**
   * Returns the same summary with what Knossos said, or why it could not be asked. Without such
   * sentences, a page says that Knossos did not run.
   */
  public Summary withKnossos(List<String> sentences) {
    List<SummarySection> all = new ArrayList<>(sections);
    all.add(new SummarySection("Knossos", SectionStyle.KNOSSOS, sentences));
    return new Summary(subject, verdict, headline, answers, rows, runs, all);
  }

  /** Returns the guarantees that no run has tested, each as a noun phrase. */
  private List<String> untestedGuarantees() {
    return runs.stream()
        .flatMap(run -> run.results().guarantees().stream())
        .map(GuaranteeStatus::kind)
        .distinct()
        .sorted()
        .filter(kind -> runs.stream().noneMatch(run -> run.results().tested(kind)))
        .map(GuaranteeKind::describe)
        .toList();
  }

  /** Returns the same summary with those guarantees first among what was not tested. */
  Summary withUntestedGuarantees() {
    List<String> lines = new ArrayList<>(untestedGuarantees());
    lines.addAll(lines(SectionStyle.NOT_TESTED));
    List<SummarySection> all = new ArrayList<>(sections);
    all.removeIf(section -> section.style() == SectionStyle.NOT_TESTED);
    all.add(new SummarySection("Not tested", SectionStyle.NOT_TESTED, lines));
    return new Summary(subject, verdict, headline, answers, rows, runs, all);
  }

  /** Returns the lines of the sections of one style. */
  List<String> lines(SectionStyle style) {
    return sections.stream()
        .filter(section -> section.style() == style)
        .flatMap(section -> section.lines().stream())
        .toList();
  }

  /** Returns the colour of the page's header. A pass with any harm in it is not green. */
  public String tone() {
    boolean harm =
        !lines(SectionStyle.ADVICE).isEmpty()
            || rows.stream().anyMatch(row -> row.status().isExcused())
            || answers.stream().anyMatch(answer -> answer.status() != RowStatus.PASS);
    return verdict == Verdict.PASS && harm ? "loss" : Figures.tone(verdict);
  }

  /** Returns the summary of a command that has no result yet. */
  public static Summary empty(String subject) {
    return new Summary(subject, Verdict.UNKNOWN, "", List.of(), List.of(), List.of());
  }

  /** Returns the same results of a command that has not come to its end. They never pass. */
  public Summary unfinished(String why) {
    return new Summary(subject, verdict.and(Verdict.UNKNOWN), why, answers, rows, runs, sections);
  }

  /** Returns the sentences of "How it was tested", for the page and the terminal's last lines. */
  public List<String> howTested() {
    List<String> notes = new ArrayList<>();
    runs.stream()
        .collect(groupingBy(SummaryRun::runtime, TreeMap::new, toList()))
        .forEach(
            (runtime, own) ->
                notes.add(
                    "The servers ran %s (%s)."
                        .formatted(place(runtime), counted(own.size(), "run"))));
    long blind = runs.stream().filter(run -> !run.results().testedFlush()).count();
    if (blind > 0) {
      notes.add(
          "The flush mode was not tested in %s: no fault disk watched the messages."
              .formatted(counted(blind, "run")));
    }
    return notes;
  }

  static String place(String runtime) {
    return switch (runtime) {
      case "process" -> "as processes, not in containers";
      case "container" -> "in containers, started by Testcontainers";
      case Servers.SIMULATION -> "simulated, in one JVM with a virtual clock";
      default -> "in the runtime " + runtime;
    };
  }

  /** Returns the rows, failures first. */
  public List<SummaryRow> worstFirst() {
    return rows.stream().sorted(Comparator.comparing(SummaryRow::status)).toList();
  }

  /** Counts the rows, as in {@code 1 fail, 2 not run, 5 pass}. */
  public String tally() {
    return worstFirst().stream()
        .collect(groupingBy(row -> row.status().word, LinkedHashMap::new, toList()))
        .entrySet()
        .stream()
        .map(same -> same.getValue().size() + " " + same.getKey())
        .collect(joining(", "));
  }
}
