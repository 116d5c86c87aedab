package org.ordeal.suite.draw;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Map;
import java.util.Set;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.trial.Scenario;
import org.ordeal.suite.trial.SearchScenario;
import org.ordeal.suite.trial.WalkScenario;

/** One trial of a search. Immutable. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = DrawnTrial.DrawnRun.class, name = "run"),
  @JsonSubTypes.Type(value = DrawnTrial.DrawnWalk.class, name = "walk")
})
public sealed interface DrawnTrial {

  Map<String, String> properties();

  Scenario scenario();

  /**
   * Returns the names of the settings that it tests. A walk runs too little of a broker for that.
   */
  default Set<String> settingsOfBrokers() {
    return this instanceof DrawnRun ? properties().keySet() : Set.of();
  }

  /** A simulated cluster under load and faults. */
  record DrawnRun(RunSpec spec) implements DrawnTrial {
    @Override
    public Map<String, String> properties() {
      return spec.cluster().properties();
    }

    @Override
    public Scenario scenario() {
      return SearchScenario.of(spec);
    }
  }

  /** Steps on one store, without a broker around it. */
  record DrawnWalk(StoreWalk walk) implements DrawnTrial {
    @Override
    public Map<String, String> properties() {
      return walk.properties();
    }

    @Override
    public Scenario scenario() {
      return new WalkScenario(walk);
    }
  }
}
