package org.ordeal.suite.release;

import static java.util.stream.Collectors.groupingBy;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.ordeal.gate.Acceptance;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.policy.GuaranteeRule;
import org.ordeal.suite.policy.PlannedRule;
import org.ordeal.suite.trial.RequiredFault;

/** The text of {@code --dry-run}. */
final class GatePreview {

  private GatePreview() {}

  static List<String> lines(
      List<BuildGate> builds,
      List<MissingTry> missing,
      List<Acceptance> accepted,
      LocalDate today,
      Testbed testbed) {
    List<String> lines = new ArrayList<>();
    double minutes = MissingTry.minutes(missing, testbed);
    for (BuildGate gate : builds) {
      // A preview fetches no release, so it may not know the digests.
      lines.add(
          gate.build.system()
              + (gate.baseline == null
                  ? ", without a baseline: every failure closes the gate"
                  : ", compared with %s: a loss that it has too leaves the gate open"
                      .formatted(gate.baseline.name().system())));
      accepted.forEach(one -> lines.add(describe(one, today)));
      Map<String, PlannedRule> asked = Maps.filterValues(gate.plan.rules(), gate.plan::isAsked);
      int width = asked.keySet().stream().mapToInt(String::length).max().orElse(1);
      lines.add("");
      for (Map.Entry<String, PlannedRule> rule : asked.entrySet()) {
        List<MissingTry> own =
            missing.stream()
                .filter(wanted -> wanted.gate() == gate && wanted.rule().equals(rule.getKey()))
                .toList();
        // Tries run side by side, so each rule gets its share of the total.
        double share = own.isEmpty() ? 0 : minutes * seconds(own) / seconds(missing);
        lines.add(
            Strings.padEnd(rule.getKey(), width, ' ') + "  " + line(rule.getValue(), own, share));
        if (asked.size() == 1) {
          lines.addAll(details(rule.getValue(), own));
        }
      }
      asked.values().stream()
          .flatMap(rule -> rule.caveats().stream())
          .distinct()
          .forEach(caveat -> lines.add("Not tested: " + caveat));
      if (asked.size() > 1) {
        lines.add("With one rule, such as by --only, its settings and tries are listed.");
      }
    }
    lines.add("");
    lines.add(
        "%s to make. Expect about %d min on this machine%s."
            .formatted(
                RowText.tries(missing.size()),
                (long) Math.ceil(minutes),
                builds.stream().anyMatch(gate -> gate.baseline != null)
                    ? ", and a try of the baseline for each that fails"
                    : ""));
    return lines;
  }

  private static double seconds(List<MissingTry> tries) {
    return tries.stream().mapToDouble(wanted -> wanted.scenario().expectedTime().toSeconds()).sum();
  }

  private static String line(PlannedRule rule, List<MissingTry> own, double minutes) {
    if (own.isEmpty()) {
      return "nothing to run";
    }
    long simulated =
        own.stream().filter(wanted -> wanted.scenario().repetition() == Repetition.EXACT).count();
    Servers cluster = rule.cluster();
    long messages =
        rule.rule() instanceof GuaranteeRule guarantee ? guarantee.least().acknowledged() : 1;
    return String.format(
        Locale.ROOT,
        "%5.1f min  %3d simulated  %2d real%s%s",
        minutes,
        simulated,
        own.size() - simulated,
        cluster == null ? "" : "  " + ClusterText.mode(cluster),
        messages > 1
            ? "; more tries until each fault has met %,d messages".formatted(messages)
            : "");
  }

  private static String describe(Acceptance accepted, LocalDate today) {
    return "%s until %s: %s%s under %s%s (%s)"
        .formatted(
            today.isAfter(accepted.until()) ? "EXPIRED, accepted only" : "accepted",
            accepted.until(),
            accepted.anomaly(),
            accepted.detail().isEmpty() ? "" : " (%s)".formatted(accepted.detail()),
            accepted.fault(),
            accepted.rule().isEmpty() ? "" : " in " + accepted.rule(),
            accepted.reason());
  }

  private static List<String> details(PlannedRule rule, List<MissingTry> own) {
    List<String> lines = new ArrayList<>();
    Servers cluster = rule.cluster();
    if (cluster != null) {
      lines.add("  cluster   " + ClusterText.size(cluster));
      lines.add("  settings  " + String.join(", ", ClusterText.settings(cluster)));
    }
    own.stream()
        .collect(groupingBy(MissingTry::series, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(
            same ->
                lines.add(
                    "  %-8s  %s%s"
                        .formatted(
                            RowText.tries(same.size()),
                            same.getFirst().ofBaseline() ? "baseline, " : "",
                            same.getFirst().scenario().describe())));
    for (RequiredFault fault : rule.faults()) {
      List<String> steps =
          fault.isMixed() || cluster == null
              ? List.of()
              : fault.round(RunSpec.of("durability").withCluster(cluster)).stream()
                  .map(ScriptStep::fault)
                  .toList();
      if (steps.size() > 1) {
        lines.add("  the row %s injects %s".formatted(fault, String.join(", then ", steps)));
      }
    }

    return lines;
  }
}
