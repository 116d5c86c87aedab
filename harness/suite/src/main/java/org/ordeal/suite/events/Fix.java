package org.ordeal.suite.events;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.findings.KnownDefects;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Rollout;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.suite.Testbed;

/**
 * A change of settings against the harm that a test saw. It has the settings that the table of
 * guarantees needs to keep messages under these events, and the remedies of the known defects that
 * the test met. It never adds a broker or a controller. Immutable.
 *
 * @param settings as lines of a property file; empty where no setting helps
 */
public record Fix(Map<String, String> settings) {

  /** The key of the only setting that slaves do not share with their master. */
  public static final String ROLE = "brokerRole";

  private static final String FLUSH = "flushDiskType";

  public Fix {
    settings = Map.copyOf(settings);
  }

  /** Returns the change for the results of a cluster. */
  public static Fix of(RunSpec cluster, List<EventResult> results) {
    Set<TestEvent> unsafe = new HashSet<>();
    results.stream().filter(EventResult::unsafe).forEach(result -> unsafe.add(result.event()));
    RunPlan plan = Testbed.plan(cluster);
    List<Map<String, String>> steps = steps(plan);
    long best = join(steps).guaranteed(cluster, unsafe);
    for (Map<String, String> step : List.copyOf(steps)) {
      List<Map<String, String>> fewer = steps.stream().filter(s -> !s.equals(step)).toList();
      steps = join(fewer).guaranteed(cluster, unsafe) == best ? fewer : steps;
    }
    Map<String, String> settings = new TreeMap<>(join(steps).settings);
    results.forEach(result -> settings.putAll(result.remedy()));
    settings.entrySet().removeIf(one -> has(plan.configuration(), one.getKey(), one.getValue()));
    return new Fix(settings);
  }

  /** Returns the changes that may strengthen a guarantee, the dearest first. */
  private static List<Map<String, String>> steps(RunPlan plan) {
    Configuration now = plan.configuration();
    List<Map<String, String>> steps = new ArrayList<>();
    Configuration synced = new Configuration(now.topology(), Flush.SYNC, now.properties());
    if (!now.sync()
        && KnownDefects.of(plan.traits(), synced).stream()
            .noneMatch(defect -> defect.id().equals("dledger-unsynced"))) {
      steps.add(Map.of(FLUSH, Flush.SYNC.property()));
    }
    if (plan.spec().nodes() > 1) {
      boolean async = now.topology() == Topology.ASYNC_MASTER;
      Map<String, String> copies =
          new TreeMap<>((async ? Topology.SYNC_MASTER : now.topology()).hardened());
      if (plan.traits().release().startsWith("4.")) {
        copies.clear(); // 4.x has no such keys: its SYNC_MASTER always waits for a slave.
      }
      copies.putAll(async ? Map.of(ROLE, "SYNC_MASTER") : Map.of());
      copies.entrySet().removeIf(one -> has(now, one.getKey(), one.getValue()));
      steps.add(copies);
    }
    List.of(Configuration.UNCLEAN_ELECTION, "transientStorePoolEnable").stream()
        .filter(now::on)
        .forEach(key -> steps.add(Map.of(key, "false")));
    return steps;
  }

  /** Returns whether a configuration has a value already, or a larger number. */
  private static boolean has(Configuration now, String key, String value) {
    return value.equals(now.properties().get(key))
        || (value.matches("\\d{1,2}") && now.number(key, 0) > Integer.parseInt(value));
  }

  private static Fix join(List<Map<String, String>> steps) {
    Map<String, String> all = new TreeMap<>();
    steps.forEach(all::putAll);
    return new Fix(all);
  }

  private long guaranteed(RunSpec cluster, Set<TestEvent> events) {
    return events.stream().filter(event -> event.plan(apply(cluster)).guarantee().keeps()).count();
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
