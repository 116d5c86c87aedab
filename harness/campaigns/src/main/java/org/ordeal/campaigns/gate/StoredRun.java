package org.ordeal.campaigns.gate;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.history.Schedule;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunInfo;

/** A run directory, and what was run in it. The gate never reads its {@code results.json}. */
record StoredRun(Path path, RunInfo info) {

  /** Returns the arguments of its command, as {@link Work#arguments} has them. */
  List<String> arguments() {
    List<String> words = new ArrayList<>(info.origin().command().stream().skip(1).toList());
    for (String option : List.of("--system", "--store")) {
      int at = words.indexOf(option);
      if (at >= 0 && at + 1 < words.size()) {
        words.subList(at, at + 2).clear();
      }
    }
    return words;
  }

  /**
   * Returns whether this run is a later try of another one. The cluster that takes over the last
   * rounds of a series has the same command, but fewer faults; so may the runs of a campaign, but
   * they are of other kinds.
   */
  boolean repeats(StoredRun other) {
    return info.systemDigest().equals(other.info.systemDigest())
        && arguments().equals(other.arguments())
        && kind().equals(other.kind())
        && info.seed() == other.info.seed()
        && planned().size() >= other.planned().size()
        && info.origin().startedAt().compareTo(other.info.origin().startedAt()) > 0;
  }

  private List<String> planned() {
    Schedule schedule = info.spec().faults().schedule();
    return schedule == null
        ? List.of()
        : schedule.faults().stream().map(Schedule.Entry::fault).toList();
  }

  /** Returns the properties that two runs must share before they are compared. */
  String kind() {
    List<FaultRequest> requests = info.spec().faults().requests();
    Stream<String> names =
        requests.isEmpty() ? planned().stream() : requests.stream().map(String::valueOf);
    return "%s %s %s %s, faults %s"
        .formatted(
            info.workload(),
            info.topology(),
            info.flush(),
            info.runtime(),
            names.distinct().sorted().toList());
  }

  /** Returns whether the run is of a system; {@code rocketmq} stands for each of its versions. */
  boolean isOf(String system) {
    return Scope.names(system, info.system());
  }
}
