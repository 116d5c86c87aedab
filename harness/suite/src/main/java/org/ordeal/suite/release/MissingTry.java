package org.ordeal.suite.release;

import java.util.List;
import org.ordeal.gate.TryRequest;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.MachineCapacity;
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
          case SPARE_TIME -> "a further seed, ";
          case REPLAY -> "a seed again, ";
        };
    return "%s: %s%s%s"
        .formatted(rule(), ofBaseline() ? "baseline, " : "", purpose, scenario().describe());
  }

  /** Returns the rough minutes of some tries on a machine. */
  static double minutes(List<MissingTry> tries, Testbed testbed) {
    MachineCapacity capacity = testbed.capacity();
    double real = seconds(tries, Footprint.CLUSTER) / capacity.atOnce(Footprint.CLUSTER);
    double beside = real * capacity.simulatedBeside(capacity.atOnce(Footprint.CLUSTER));
    double simulated =
        Math.max(0, seconds(tries, Footprint.PROCESSOR) - beside)
            / capacity.atOnce(Footprint.PROCESSOR);
    return (real + simulated + seconds(tries, Footprint.MACHINE)) / 60;
  }

  private static double seconds(List<MissingTry> tries, Footprint footprint) {
    return tries.stream()
        .map(MissingTry::scenario)
        .filter(one -> one.footprint() == footprint)
        .mapToDouble(one -> one.expectedTime().toSeconds())
        .sum();
  }
}
