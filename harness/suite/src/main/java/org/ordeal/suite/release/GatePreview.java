package org.ordeal.suite.release;

import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.ordeal.gate.Acceptance;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.suite.Testbed;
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
    for (BuildGate gate : builds) {
      // A preview fetches no release, so it may not know the digests.
      lines.add(
          gate.build.system()
              + (gate.baseline == null
                  ? ", without a baseline: every failure closes the gate"
                  : ", compared with %s: a loss that it has too leaves the gate open"
                      .formatted(gate.baseline.name().system())));
      accepted.forEach(one -> lines.add(describe(one, today)));
      gate.plan
          .rules()
          .forEach(
              (name, rule) -> {
                if (gate.plan.isAsked(rule)) {
                  List<MissingTry> own =
                      missing.stream()
                          .filter(one -> one.gate() == gate && one.rule().equals(name))
                          .toList();
                  lines.addAll(ofRule(name, rule, own, testbed));
                }
              });
    }
    lines.add("");
    lines.add(
        "%s to make. Expect about %d min on this machine%s."
            .formatted(
                RowText.tries(missing.size()),
                MissingTry.minutes(missing, testbed),
                builds.stream().anyMatch(gate -> gate.baseline != null)
                    ? ", and more for each failure that the baseline's stored results do not explain"
                    : ""));
    if (builds.stream()
        .anyMatch(gate -> gate.baseline != null && gate.tries(BuildRole.BASELINE).isEmpty())) {
      lines.add(
          "The baseline has no stored results yet, so this first gate can take several times as long.");
    }
    return lines;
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

  private static List<String> ofRule(
      String name, PlannedRule rule, List<MissingTry> own, Testbed testbed) {
    List<String> lines = new ArrayList<>(List.of(""));
    lines.add(
        "%s: %s"
            .formatted(
                name,
                own.isEmpty()
                    ? "nothing to run"
                    : "about %d min".formatted(MissingTry.minutes(own, testbed))));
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
    rule.caveats().forEach(caveat -> lines.add("  caveat    " + caveat));
    return lines;
  }
}
