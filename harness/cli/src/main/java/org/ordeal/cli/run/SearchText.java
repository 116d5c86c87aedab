package org.ordeal.cli.run;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Attribution;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Symptom;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.run.ShellWords;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.Setting;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.search.SearchProgress;
import org.ordeal.suite.search.SearchProgress.SearchEffort;
import org.ordeal.suite.search.SearchResults;
import org.ordeal.suite.search.SymptomRow;
import org.ordeal.suite.search.TrialStory;

/** The sentences of {@code ordeal search}. */
final class SearchText {
  /** Classes whose missed lines are printed; {@code --json} has all. */
  private static final int MISSED_CLASSES = 5;

  private SearchText() {}

  static String space(TrialSpace space, boolean compared) {
    long switches = space.settings().stream().filter(Setting::isSwitch).count();
    String own =
        "The build has %d switches and %d numbers to vary."
            .formatted(switches, space.settings().size() - switches);
    return !compared
        ? own
        : "%s Methods that differ from the baseline: %d. Switches that they read: %d."
            .formatted(own, space.changes().methods().size(), space.unsetSwitches(Set.of()).size());
  }

  static List<String> trial(int number, DrawnTrial drawn) {
    List<String> lines = new ArrayList<>(List.of("", "trial " + number));
    TrialStory.of(drawn).forEach(line -> lines.add("  " + line));
    return lines;
  }

  static String effort(SearchProgress state) {
    SearchEffort effort = state.effort();
    double minutes = Math.max(1, effort.trialMillis()) / 60_000.0;
    return String.format(
        Locale.ROOT,
        "Trials: %d%s. Faults: %d. Symptoms: %d. One job makes %.1f trials and %.1f faults a minute.",
        effort.trials(),
        effort.walks() == 0 ? "" : ", of which %d are walks".formatted(effort.walks()),
        effort.faults(),
        state.rows().size(),
        effort.trials() / minutes,
        effort.faults() / minutes);
  }

  static String title(SymptomRow row) {
    Symptom symptom = row.key().symptom();
    List<String> details =
        Stream.of(
                symptom.detail(), symptom.place() == LossPlace.NONE ? "" : symptom.place().label())
            .filter(part -> !part.isEmpty())
            .toList();
    return "%s%s on %s%s"
        .formatted(
            symptom.anomaly(),
            details.isEmpty() ? "" : " (%s)".formatted(String.join(", ", details)),
            row.key().subject(),
            comparison(row.key().attribution()));
  }

  private static String comparison(@Nullable Attribution attribution) {
    return switch (attribution) {
      case null -> "";
      case REGRESSION, ON_SAME_INPUT -> ": a regression";
      case NEW_LOSS -> ": a rare loss that the baseline has never had in this trial";
      case LARGER -> ": larger than in the baseline";
      case NEEDS_TRIALS -> ": undecided, as the time was used up, or the baseline broke down";
      case TOO_RARE -> ": not seen like this in the baseline, but too rare to tell";
      case INHERITED -> ": the baseline has it too";
    };
  }

  /** Tells each witness once, with all symptoms that it shows. */
  static List<String> report(SearchResults results) {
    SearchProgress state = results.state();
    Map<String, List<SymptomRow>> byRun = new LinkedHashMap<>();
    state
        .rows()
        .forEach(
            row ->
                byRun.computeIfAbsent(row.witness().directory(), _ -> new ArrayList<>()).add(row));
    List<String> lines = new ArrayList<>();
    for (List<SymptomRow> rows : byRun.values()) {
      lines.add("");
      for (SymptomRow row : rows) {
        lines.add("%s (in %d of the trials)".formatted(title(row), row.trials()));
        lines.add("  " + row.witness().example().lines().findFirst().orElse(""));
        row.key().known().forEach(known -> lines.add("  " + known));
      }
      SymptomRow first = rows.getFirst();
      if (first.key().attribution() != Attribution.INHERITED) {
        lines.add(
            "  Trial %d, %s:"
                .formatted(
                    first.witness().trial(), first.shrunk() ? "shrunk" : "not fully shrunk"));
        TrialStory.of(first.witness().drawn()).forEach(line -> lines.add("    " + line));
      }
      String replay =
          first.witness().drawn() instanceof DrawnWalk ? "explore --image" : "run --spec";
      lines.add("  ordeal %s %s".formatted(replay, ShellWords.quoted(first.witness().directory())));
    }
    lines.add("");
    List<String> unset = results.unsetSwitches();
    if (!unset.isEmpty()) {
      lines.add(
          "Changed code reads these switches, and no trial has set them: %s."
              .formatted(String.join(", ", unset)));
    }
    if (state.coverage().changed() > 0) {
      state.coverage().describe().limit(1 + MISSED_CLASSES).forEach(lines::add);
    }
    if (!results.missingShards().isEmpty()) {
      lines.add(
          "These shards are missing, or did not finish: %s."
              .formatted(Joiner.on(", ").join(results.missingShards())));
    }
    lines.add(effort(state));
    return lines;
  }

  static String headline(SearchProgress state) {
    return switch (state.verdict()) {
      case FAIL -> "The search has found a failure.";
      case PASS ->
          state.rows().isEmpty()
              ? "No symptom in %s.".formatted(Plurals.counted(state.effort().trials(), "trial"))
              : "The baseline has every symptom too.";
      case UNKNOWN ->
          !state.effort().hasJudgedEnough()
                  && state.rows().stream().allMatch(row -> row.verdict() == Verdict.PASS)
              ? "Too few clusters were tested to the end: %d.".formatted(state.effort().judged())
              : "No failure is certain, but some trials are undecided.";
    };
  }
}
