package org.ordeal.detection;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;

/**
 * A mutant, which Ordeal must catch, or a control, in which it must find nothing.
 *
 * @param id name, which is that of its file
 * @param summary what the broker does, as a sentence
 * @param promise the promise that this breaks; empty for a control
 * @param anomalies names of the anomalies that name the bug, {@code unrecovered} among them; empty
 *     for a control
 * @param from the real bugs that it is drawn from
 * @param code how it differs from the reference broker
 * @param scenario the run that reveals it; null for the default run
 */
public record Subject(
    String id,
    String summary,
    String promise,
    List<String> anomalies,
    List<String> from,
    Code code,
    @Nullable Scenario scenario) {

  public Subject {
    promise = Objects.requireNonNullElse(promise, "");
    anomalies = List.copyOf(Objects.requireNonNullElse(anomalies, List.of()));
    from = List.copyOf(Objects.requireNonNullElse(from, List.of()));
    code = Objects.requireNonNullElse(code, new Code(List.of(), ""));
  }

  /** Returns whether the subject is a control, which has no bug. */
  public boolean control() {
    return anomalies.isEmpty();
  }

  /**
   * Difference to the reference broker.
   *
   * @param edits changes of its source
   * @param proof a test of the reference broker, as {@code class#method}, that fails with the edits
   *     and only with them
   */
  public record Code(List<Edit> edits, String proof) {
    public Code {
      edits = List.copyOf(Objects.requireNonNullElse(edits, List.of()));
      proof = Objects.requireNonNullElse(proof, "");
    }
  }

  /**
   * Replacement of a text that a source file has in exactly one place.
   *
   * @param file name of one of the broker's source files; directories before the name are ignored
   */
  public record Edit(String file, String find, String replace) {}

  /**
   * A run, directed at one bug.
   *
   * @param seconds how long the load runs
   * @param nameServers NameServers
   * @param clients client nodes; 0 for one
   * @param rate operations a second, all clients together; null for what the cluster carries, so
   *     that faults hit one that answers
   * @param messageBytes length of a message's body; null for the workload's own
   * @param require as the option of {@code ordeal run}; {@code documented} where absent
   * @param properties settings of every broker
   * @param faults in order of start
   */
  public record Scenario(
      String workload,
      Topology topology,
      Flush flush,
      int seconds,
      int nameServers,
      int clients,
      @Nullable Integer rate,
      @Nullable Integer messageBytes,
      Requirement require,
      Map<String, String> properties,
      List<Step> faults) {

    public Scenario {
      topology = Objects.requireNonNullElse(topology, Topology.DLEDGER);
      flush = Objects.requireNonNullElse(flush, Flush.SYNC);
      nameServers = Math.max(1, nameServers);
      clients = Math.max(1, clients);
      require = Objects.requireNonNullElse(require, Requirement.DOCUMENTED);
      properties = Map.copyOf(Objects.requireNonNullElse(properties, Map.of()));
      faults = List.copyOf(Objects.requireNonNullElse(faults, List.of()));
    }

    /** Returns the schedule, for a seed that decides what it leaves open. */
    public Schedule schedule(long seed) {
      return new Schedule(seed, seconds * 1_000L, faults.stream().map(Step::entry).toList());
    }
  }

  /**
   * One fault of a scenario.
   *
   * @param fault as on the command line, with a target
   * @param at start in milliseconds since the start of the load; an estimate where there is an
   *     event
   * @param lasts milliseconds
   * @param when the event that starts it; null where the clock does
   */
  public record Step(String fault, long at, long lasts, @Nullable Trigger when) {

    Schedule.Entry entry() {
      FaultRequest request = FaultRequest.parse(List.of(fault)).getFirst();
      return new Schedule.Entry(
              at,
              lasts,
              request.fault(),
              Objects.requireNonNullElse(request.target(), FaultTarget.ONE),
              List.of(),
              request.attributes())
          .when(when);
    }
  }
}
