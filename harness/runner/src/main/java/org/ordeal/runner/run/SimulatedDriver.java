package org.ordeal.runner.run;

import java.util.List;
import java.util.function.BiConsumer;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.simulation.SimulationRuntime;
import org.ordeal.cluster.simulation.worker.WorkerMain;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.history.Note;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.workloads.Workloads;

/** The harness inside a simulation: it plans a run again, and records it as it would a real one. */
public final class SimulatedDriver implements BiConsumer<String, BiConsumer<String, String>> {

  /** The event with the sentence of an {@link OrdealException}. */
  static final String REFUSED = "refused";

  /**
   * What the driver is told.
   *
   * @param scheduleDigest of the plan outside
   * @param builds the system, and then that of an upgrade
   */
  record DriverRequest(
      RunSpec spec, String scheduleDigest, List<JavaBuild> builds, List<Note> notes) {}

  @Override
  public void accept(String text, BiConsumer<String, String> events) {
    DriverRequest request = Documents.strict("The order", text, DriverRequest.class);
    ClusterRuntime runtime = new SimulationRuntime();
    try {
      RunPlan plan =
          RunPlan.of(request.spec(), Workloads.all(), FaultCatalogue.ofClassPath(), runtime);
      if (!Documents.digest(plan.schedule()).equals(request.scheduleDigest())) {
        throw new IllegalStateException("The specification gives other faults than were planned.");
      }
      List<JavaBuild> builds = request.builds();
      RunContext context =
          RunContext.ofClassPath(
              runtime,
              builds.getFirst().system(),
              builds.size() > 1 ? builds.getLast().system() : null);
      new Run(
              plan,
              context,
              new RelayedProgress(events),
              new Interruption(),
              RunClock.startingNow())
          .noting(request.notes())
          .recordInSimulation(new RunDirectory(WorkerMain.ROOT));
    } catch (OrdealException refused) {
      events.accept(REFUSED, String.valueOf(refused.getMessage()));
    }
  }
}
