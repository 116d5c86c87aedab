package org.ordeal.suite.gate;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.history.Schedule;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.JobLink;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.gate.Build.Provenance;

/** A run directory, and what was run in it. The gate never reads its {@code results.json}. */
record StoredRun(Path path, RunInfo info) {

  /** Returns the specification that was asked for; the run's own if it belongs to no single job. */
  JobLink job() {
    JobLink job = info.origin().job();
    return job != null ? job : new JobLink(ownDigest(), false);
  }

  private String ownDigest() {
    RunSpec own = info.spec();
    // Where a schedule decides, the stored length is a measurement; so is the rate of a full load.
    own = own.faults().schedule() == null ? own : own.withTime(Duration.ZERO);
    own = info.setup().carriedPerSecond() == null || !own.load().full() ? own : own.withRate(null);
    return SpecFile.digest(own);
  }

  /**
   * Returns whether this run is a later try of another one. A cluster that takes over only the last
   * rounds is none.
   */
  boolean repeats(StoredRun other) {
    return info.systemDigest().equals(other.info.systemDigest())
        && !job().continuation()
        && List.of(job().digest(), ownDigest()).contains(other.job().digest())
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

  Provenance provenance() {
    return new Provenance(info.system(), info.systemDigest(), info.origin().startedAt(), 1);
  }

  /** Returns a sentence for each Toxiproxy server that the run has recorded. */
  List<String> proxies() {
    List<String> sentences = new ArrayList<>();
    String server = info.origin().machine().get(RunInfo.Origin.TOXIPROXY);
    if (server != null) {
      sentences.add("The network went through %s.".formatted(server));
    }
    RunInfo.DiskTiming disks = info.setup().disks();
    if (disks != null && disks.linked()) {
      sentences.add("The disks went through Ordeal's embedded Toxiproxy.");
    }
    return sentences;
  }
}
