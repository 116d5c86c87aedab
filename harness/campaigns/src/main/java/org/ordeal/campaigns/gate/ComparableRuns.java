package org.ordeal.campaigns.gate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.history.FaultRecord;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/**
 * Properties that two runs must share before their times are compared.
 *
 * @param faults the faults as they were asked for; those of a schedule by name
 * @param processors of the machine
 */
record ComparableRuns(
    String workload,
    Topology topology,
    Flush flush,
    String runtime,
    Set<String> faults,
    String processors) {

  ComparableRuns {
    faults = Set.copyOf(faults);
  }

  static ComparableRuns of(StoredRun run) {
    Set<String> faults = new TreeSet<>();
    run.info().spec().faults().requests().forEach(fault -> faults.add(fault.toString()));
    if (faults.isEmpty()) {
      run.results().faults().stream().map(FaultRecord::fault).forEach(faults::add);
    }
    return new ComparableRuns(
        run.info().workload(),
        run.info().topology(),
        run.info().flush(),
        run.info().runtime(),
        faults,
        run.info().origin().machine().getOrDefault("processors", ""));
  }

  /** Groups runs by what they share, in the order in which they come. */
  static Map<ComparableRuns, List<StoredRun>> groups(List<StoredRun> runs) {
    Map<ComparableRuns, List<StoredRun>> groups = new LinkedHashMap<>();
    runs.forEach(run -> groups.computeIfAbsent(of(run), key -> new ArrayList<>()).add(run));
    return groups;
  }

  /** Returns these properties in words. */
  String words() {
    return "%s %s %s%s"
        .formatted(
            workload,
            topology,
            flush,
            faults.isEmpty() ? "" : " under " + String.join(", ", new TreeSet<>(faults)))
        .strip();
  }
}
