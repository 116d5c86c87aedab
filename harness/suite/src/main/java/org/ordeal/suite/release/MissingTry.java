package org.ordeal.suite.release;

import java.util.List;
import org.ordeal.gate.TryRequest;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.Scenario;

/** A try that the gate of a build asks for. */
record MissingTry(BuildGate gate, TryRequest request) {

  Scenario scenario() {
    return gate.plan.scenario(request.kind());
  }

  String rule() {
    return gate.ruleOf(request.kind());
  }

  boolean ofBaseline() {
    return request.build() == BuildRole.BASELINE;
  }

  /** Returns what all tries of its build and kind share. */
  List<String> series() {
    return List.of(gate.name(request.build()).digest(), request.kind());
  }

  /** Returns the work in one line, without secrets. */
  String describe() {
    String purpose =
        switch (request.purpose()) {
          case POLICY -> "";
          case COMPARISON -> ofBaseline() ? "" : "again, ";
          case REPLAY -> "a seed again, ";
        };
    return "%s: %s%s%s"
        .formatted(rule(), ofBaseline() ? "baseline, " : "", purpose, scenario().describe());
  }

  /** Returns the rough minutes of some tries on a machine. */
  static long minutes(List<MissingTry> tries, Testbed testbed) {
    double seconds =
        tries.stream()
            .map(MissingTry::scenario)
            .mapToDouble(
                one -> (double) one.expectedTime().toSeconds() / testbed.atOnce(one.footprint()))
            .sum();
    return (long) Math.ceil(seconds / 60);
  }
}
