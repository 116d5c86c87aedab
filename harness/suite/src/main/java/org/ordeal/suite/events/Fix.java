package org.ordeal.suite.events;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.findings.Advice;
import org.ordeal.findings.LossForecast;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Rollout;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;
import org.ordeal.verdict.guarantee.FaultImpact;

/**
 * A change of settings against the harm that a test saw. It has the settings that the table of
 * guarantees needs to keep messages under these events, and the remedies of the known defects that
 * the test met. It never adds a broker or a controller. Immutable.
 *
 * @param settings as lines of a property file; empty where no setting helps
 * @param beyondSettings sentences on the release or the topology that prevents the other losses
 */
public record Fix(Map<String, String> settings, List<String> beyondSettings) {

  /** The key of the only setting that slaves do not share with their master. */
  public static final String ROLE = Advice.ROLE;

  private static final String FLUSH = Advice.FLUSH;

  public Fix {
    settings = Map.copyOf(settings);
    beyondSettings = List.copyOf(beyondSettings);
  }

  public Fix(Map<String, String> settings) {
    this(settings, List.of());
  }

  /** Returns the change for the results of a cluster. */
  public static Fix of(RunSpec cluster, List<EventResult> results) {
    List<FaultImpact> unsafe =
        results.stream()
            .filter(EventResult::unsafe)
            .map(result -> result.event().impact(result.event().plan(cluster)))
            .toList();
    RunPlan plan = Testbed.plan(cluster);
    LossForecast now = new LossForecast(plan.traits(), plan.configuration());
    Advice advice = Advice.of(now, plan.spec().nodes(), unsafe);
    Map<String, String> settings = new TreeMap<>(advice.settings());
    results.forEach(result -> settings.putAll(result.remedy()));
    settings.entrySet().removeIf(line -> Advice.has(plan.configuration(), line));
    return new Fix(settings, advice.beyondSettings());
  }

  /** Returns a run with the change, on both sides of its rollout. */
  public RunSpec apply(RunSpec run) {
    Rollout next = run.rollout();
    return run.withCluster(apply(run.cluster()))
        .withRollout(next == null ? null : new Rollout(next.system(), apply(next.cluster())));
  }

  private Servers apply(Servers old) {
    Map<String, String> properties = new TreeMap<>(old.properties());
    properties.putAll(settings);
    properties.keySet().removeAll(Set.of(ROLE, FLUSH));
    return old.withProperties(properties)
        .withFiles(Maps.transformValues(old.files(), this::apply), old.defaults())
        .withMode(
            settings.containsKey(ROLE) ? Topology.SYNC_MASTER : old.topology(),
            settings.containsKey(FLUSH) ? Flush.SYNC : old.flush());
  }

  private NodeFile apply(NodeFile file) {
    Map<String, String> identity = new TreeMap<>(file.identity());
    identity.replace(ROLE, "ASYNC_MASTER", settings.getOrDefault(ROLE, "ASYNC_MASTER"));
    return new NodeFile(file.name(), file.group(), file.properties(), identity, file.ignored());
  }

  /** Returns the settings in a line, sorted. */
  public String describe() {
    return new TreeMap<>(settings).entrySet().stream().map(Object::toString).collect(joining(", "));
  }
}
