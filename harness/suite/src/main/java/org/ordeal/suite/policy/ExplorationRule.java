package org.ordeal.suite.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.ordeal.explore.IsolatedMember;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.policy.PlanContext.LikeCluster;
import org.ordeal.suite.policy.PlannedRule.PlannedRow;
import org.ordeal.suite.policy.PlannedRule.PlannedTries;
import org.ordeal.suite.trial.ImageScenario;
import org.ordeal.suite.trial.Scenario;

/** Crash images that one exploration must have tried. */
public record ExplorationRule(Scope scope, long images) implements PolicyRule {

  static final List<String> KEYS =
      List.of("name", "stage", "system", "like", "topology", "flush", "properties", "images");

  /** At five images a second, these take more than two days. */
  private static final long MAX_IMAGES = 1_000_000;

  static ExplorationRule of(PolicyEntry entry) {
    long images = entry.count("images").orElse(1000L);
    if (images > MAX_IMAGES) {
      throw entry.error(
          "%,d crash images take %,d days. Ask for at most %,d."
              .formatted(images, images / (5 * 86_400), MAX_IMAGES));
    }
    return new ExplorationRule(Scope.of(entry), images);
  }

  @Override
  public PlannedRule plan(PlanContext context) {
    Optional<LikeCluster> files = scope.files(context);
    Topology topology = scope.topology().orElse(Topology.SINGLE);
    Map<String, String> properties = new TreeMap<>(files.map(LikeCluster::master).orElse(Map.of()));
    // An exploration needs files that roll.
    properties
        .keySet()
        .removeIf(
            key ->
                key.equals(HarnessSetting.COMMIT_LOG_FILES.key())
                    || IsolatedMember.SMALL_STORE.containsKey(key));
    properties.putAll(scope.properties(context, topology));
    Flush flush =
        scope.flush().or(() -> files.map(own -> own.servers().flush())).orElse(Scope.DEFAULT_FLUSH);
    ImageScenario scenario =
        new ImageScenario(new Configuration(topology, flush, properties), images);
    Predicate<Scenario> admits =
        stored ->
            stored instanceof ImageScenario(Configuration other, long tried)
                && tried >= images
                && scope.topology().stream().allMatch(other.topology()::equals)
                && other.flush() == flush
                && other.properties().equals(Secrets.hidden(properties));
    var row =
        new PlannedRow(ImageScenario.FAULT, false, List.of(PlannedTries.one(scenario)), admits);
    return new PlannedRule(
        this,
        Servers.of(topology, flush).withNameServers(1).withProperties(properties),
        List.of(row),
        List.of(),
        List.of());
  }
}
