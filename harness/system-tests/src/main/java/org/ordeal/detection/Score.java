package org.ordeal.detection;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Outcome of all runs of one mutant or control.
 *
 * @param trials in order of their seeds, at least one
 */
public record Score(Subject subject, List<Trial> trials) {

  public Score {
    trials = List.copyOf(trials);
  }

  /** Returns the best outcome of a mutant, or the worst of a control. */
  public DetectionOutcome outcome() {
    List<DetectionOutcome> outcomes = trials.stream().map(Trial::outcome).toList();
    if (outcomes.contains(DetectionOutcome.FALSE_ALARM)) {
      return DetectionOutcome.FALSE_ALARM;
    }
    return subject.control() && outcomes.contains(DetectionOutcome.VOID)
        ? DetectionOutcome.VOID
        : outcomes.stream().min(Comparator.naturalOrder()).orElse(DetectionOutcome.VOID);
  }

  /** Returns whether this is what a good harness shows. */
  public boolean good() {
    return outcome() == DetectionOutcome.CAUGHT || outcome() == DetectionOutcome.QUIET;
  }

  /** Returns the table of mutants or of controls in Markdown. */
  public static String table(List<Score> scores) {
    StringBuilder text = new StringBuilder();
    List<Score> mutants = scores.stream().filter(score -> !score.subject.control()).toList();
    if (!mutants.isEmpty()) {
      text.append("| mutant | what is wrong | outcome | anomalies | runs | seconds |\n");
      text.append("|---|---|---|---|---|---|\n");
      mutants.forEach(score -> text.append(score.row()));
    }
    List<Score> controls = scores.stream().filter(score -> score.subject.control()).toList();
    if (!controls.isEmpty()) {
      text.append(mutants.isEmpty() ? "" : "\n");
      text.append("| control | what it does | outcome | anomalies | runs | seconds |\n");
      text.append("|---|---|---|---|---|---|\n");
      controls.forEach(score -> text.append(score.row()));
    }
    return text.toString();
  }

  private String row() {
    return "| `%s` | %s | %s | %s | %d | %.0f |%n"
        .formatted(
            subject.id(),
            subject.summary(),
            outcome().describe(),
            trials.stream()
                .flatMap(trial -> trial.anomalies().stream())
                .collect(toCollection(TreeSet::new))
                .stream()
                .map(name -> "`" + name + "`")
                .collect(joining(", ")),
            trials.size(),
            trials.stream().mapToDouble(Trial::seconds).sum());
  }
}
