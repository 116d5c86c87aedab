package org.ordeal.runner.run;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.ordeal.cluster.simulation.worker.TrialEnd;
import org.ordeal.cluster.simulation.worker.TrialOrder;
import org.ordeal.cluster.simulation.worker.TrialOrder.OrderedBuild;
import org.ordeal.cluster.simulation.worker.WorkerMain;
import org.ordeal.cluster.simulation.worker.WorkerPool;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.RunPlan;

/** Has a worker record a simulated run, with a {@link SimulatedDriver} as its first process. */
final class SimulatedRun {

  private final RunPlan plan;
  private final List<JavaBuild> builds;
  private final Map<String, Set<String>> watched;
  private final Progress progress;
  private String refusal = "";

  SimulatedRun(
      RunPlan plan, RunContext context, Map<String, Set<String>> watched, Progress progress) {
    this.plan = plan;
    this.builds =
        Stream.concat(Stream.of(context.system()), Stream.ofNullable(context.upgrade()))
            .map(system -> JavaBuild.of(system).orElseThrow())
            .toList();
    this.watched = watched;
    this.progress = progress;
  }

  /**
   * Records the run, and returns whether its history and evidence are stored. If they are not, the
   * facts say why.
   *
   * @param twice whether to simulate it again, and to doubt it if the histories differ
   * @throws EnvironmentException if this machine cannot simulate
   */
  boolean record(RunDirectory run, RunFacts facts, boolean twice)
      throws IOException, InterruptedException {
    TrialEnd end = simulate(run, facts, this::receive);
    if (!refusal.isEmpty()) {
      throw new EnvironmentException(refusal);
    }
    if (!end.finished()) {
      end.doubts().forEach(facts::addInconclusive);
      return false;
    }
    progress.detail(end.statistics());
    List<String> doubts = new ArrayList<>(end.doubts());
    if (twice) {
      doubtOfRepetition(run, facts).ifPresent(doubts::add);
    }
    amendEvidence(run, doubts, end.hotThreads());
    return true;
  }

  private Optional<String> doubtOfRepetition(RunDirectory run, RunFacts facts)
      throws IOException, InterruptedException {
    RunDirectory again = new RunDirectory(Files.createTempDirectory(run.path(), "again"));
    try {
      again.write(run.info());
      TrialEnd end = simulate(again, facts, (_, _) -> {});
      if (!end.finished()) {
        return Optional.of(
            "The same seed broke off when it was simulated again. "
                + String.join(" ", end.doubts()));
      }
      long position = Files.mismatch(run.history(), again.history());
      return position < 0
          ? Optional.empty()
          : Optional.of(
              "The same seed gave another history from byte %d on, when it was simulated again."
                  .formatted(position));
    } finally {
      FileTree.discard(again.path());
    }
  }

  private TrialEnd simulate(RunDirectory run, RunFacts facts, BiConsumer<String, String> listener)
      throws InterruptedException {
    var request =
        new SimulatedDriver.DriverRequest(
            plan.request(), Documents.digest(plan.schedule()), builds, facts.notes());
    return WorkerPool.shared()
        .run(
            new TrialOrder(
                plan.request().seed(),
                (long) plan.ratePerSecond(),
                run.path().toAbsolutePath().toString(),
                builds.stream().map(this::ordered).toList(),
                SimulatedDriver.class.getName(),
                Documents.text(request)),
            listener);
  }

  private OrderedBuild ordered(JavaBuild build) {
    return new OrderedBuild(
        build.classPath(), build.digest(), watched.getOrDefault(build.digest(), Set.of()));
  }

  private void receive(String kind, String text) {
    if (kind.equals(SimulatedDriver.REFUSED)) {
      refusal = text;
    } else {
      RelayedProgress.replay(kind, text, progress);
    }
  }

  /** Adds the simulator's doubts and hot threads, and names files as the user finds them. */
  private static void amendEvidence(RunDirectory run, List<String> doubts, List<String> hotThreads)
      throws IOException {
    RunEvidence seen = run.evidence().orElseThrow();
    String quoted = Documents.text(run.path().toString());
    String text =
        Documents.text(seen)
            .replace(WorkerMain.ROOT.toString(), quoted.substring(1, quoted.length() - 1));
    RunEvidence amended = Documents.strict("The evidence", text, RunEvidence.class);
    for (String doubt : doubts) {
      amended = amended.with(new InconclusiveReason(InconclusiveReason.Kind.HARNESS, doubt));
    }
    for (String hotThread : hotThreads) {
      amended = amended.with(new Note(Note.NoteKind.HOT_THREAD, hotThread));
    }
    run.write(amended);
  }
}
