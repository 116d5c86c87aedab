package org.ordeal.campaigns.coverage;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.ScheduleFile;

/**
 * Situation in which a fault hit a node.
 *
 * @param workload name of the workload
 * @param fault name of the fault
 * @param role role of the node
 * @param moment state of the cluster
 */
public record Situation(
    String workload, String fault, Schedule.Role role, Moment moment, Flush flush) {

  /**
   * Returns the situations of a run: those of faults with evidence, and none if the run proves
   * nothing or was ended early.
   */
  public static List<Situation> of(RunDirectory run) {
    return of(run, run.info(), run.readResults());
  }

  /** Returns the same for a run whose documents were read already. */
  public static List<Situation> of(RunDirectory run, RunInfo info, Results results) {
    return results.verdict() == Verdict.UNKNOWN || !Files.exists(run.executed())
        ? List.of()
        : of(info.workload(), info.flush(), ScheduleFile.read(run.executed()), results.faults());
  }

  static List<Situation> of(
      String workload, Flush flush, Schedule executed, List<FaultRecord> records) {
    List<FaultRecord> proven = new ArrayList<>(records.stream().filter(FaultRecord::took).toList());
    List<Situation> situations = new ArrayList<>();
    for (int i = 0; i < executed.faults().size(); i++) {
      Schedule.Entry entry = executed.faults().get(i);
      Moment moment = Moment.of(executed, i);
      if (removeFirst(proven, entry)) {
        entry.roles().stream()
            .distinct()
            .map(role -> new Situation(workload, entry.fault(), role, moment, flush))
            .forEach(situations::add);
      }
    }
    return situations;
  }

  private static boolean removeFirst(List<FaultRecord> records, Schedule.Entry entry) {
    for (int i = 0; i < records.size(); i++) {
      FaultRecord record = records.get(i);
      if (record.fault().equals(entry.fault())
          && record.target() == entry.target()
          && record.nodes().equals(entry.nodes())) {
        records.remove(i);
        return true;
      }
    }
    return false;
  }

  /** Returns the value of each property, in their order. */
  List<Object> values() {
    return List.of(workload, fault, role, moment, flush);
  }
}
