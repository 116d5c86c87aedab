package org.ordeal.cluster.simulation.worker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.ordeal.cluster.runtime.Doctor.Diagnosis;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;

/** Checks the simulation with a tiny trial, in a worker like that of a run. */
public final class SimulationDoctor {
  private static final String SUBJECT = "simulation";
  private static final String WRITTEN = "written";
  private static final long OPERATIONS_PER_SECOND = 1;

  private SimulationDoctor() {}

  /** Patches the JDK unless its patch is cached, and runs the trial. Takes a few seconds. */
  public static Diagnosis examine() throws InterruptedException {
    try {
      Path directory = Files.createTempDirectory("ordeal-doctor");
      try {
        return runIn(directory);
      } finally {
        FileTree.discard(directory);
      }
    } catch (EnvironmentException unfit) {
      return Diagnosis.missing(SUBJECT, String.valueOf(unfit.getMessage()));
    } catch (IOException failed) {
      return Diagnosis.missing(SUBJECT, "A trial could not be prepared: " + failed + ".");
    }
  }

  private static Diagnosis runIn(Path directory) throws InterruptedException {
    var order =
        new TrialOrder(
            1, OPERATIONS_PER_SECOND, directory.toString(), List.of(), Driver.class.getName(), "");
    List<String> problems = new ArrayList<>();
    try (WorkerPool pool = WorkerPool.shared()) {
      TrialEnd end = pool.run(order, (_, problem) -> problems.add(problem));
      problems.addAll(end.doubts());
      if (end.finished() && problems.isEmpty() && Files.exists(directory.resolve(WRITTEN))) {
        return Diagnosis.ok(
            SUBJECT, "A simulated process has slept for an hour, and used a socket and a file.");
      }
    }
    return Diagnosis.missing(
        SUBJECT,
        "A trial failed: %s The other runtimes do not depend on it."
            .formatted(String.join(" ", problems)));
  }

  /** The one process of the trial. It reports only problems. */
  public static final class Driver implements BiConsumer<String, BiConsumer<String, String>> {
    @Override
    public void accept(String request, BiConsumer<String, String> events) {
      InetAddress loopback = InetAddress.getLoopbackAddress();
      try (ServerSocket server = new ServerSocket(0, 1, loopback);
          Socket client = new Socket(loopback, server.getLocalPort());
          Socket served = server.accept()) {
        client.getOutputStream().write(1);
        Thread.sleep(Duration.ofHours(1));
        Files.write(WorkerMain.ROOT.resolve(WRITTEN), served.getInputStream().readNBytes(1));
      } catch (IOException | InterruptedException failed) {
        events.accept("problem", failed + ".");
      }
    }
  }
}
