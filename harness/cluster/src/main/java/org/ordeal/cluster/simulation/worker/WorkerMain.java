package org.ordeal.cluster.simulation.worker;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.simulation.host.CodeProbes;
import org.ordeal.cluster.simulation.host.ProgramLoaders;
import org.ordeal.cluster.simulation.host.RocketmqPolicy;
import org.ordeal.cluster.simulation.host.SimulatedLog;
import org.ordeal.cluster.simulation.host.WatchingPolicy;
import org.ordeal.cluster.simulation.worker.TrialOrder.OrderedBuild;
import org.ordeal.cluster.systems.CodePlace;
import org.ordeal.cluster.systems.ExecutedCode;
import org.ordeal.model.store.FileTree;
import org.ordeal.simulation.Simulation;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.KernelReport;
import org.ordeal.simulation.kernel.KernelSettings;
import org.ordeal.simulation.kernel.ProcessSetup;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * A JVM that simulates. It reads {@link TrialOrder}s from its standard input, answers with events,
 * and ends with that input. Its working directory is its own, and goes with it.
 */
public final class WorkerMain {

  /** The directory of each trial as its processes see it: a path must not depend on the store. */
  public static final Path ROOT = Path.of("/proc/self/cwd/run");

  static final String LOG = "harness.log";

  static final String DOUBT = "doubt";
  static final String HOT_THREAD = "hot-thread";
  static final String FINISHED = "finished";
  static final String BROKEN = "broken";

  /**
   * Processor time after which one step is taken to be endless. Waiting for a processor is free.
   */
  private static final Duration MAX_STEP = Duration.ofSeconds(90);

  private final PrintStream events =
      new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
  private final BlockingQueue<TrialOrder> orders = new LinkedBlockingQueue<>();
  private final Simulation simulation = new Simulation();

  private WorkerMain() throws IOException {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    new WorkerMain().serve();
  }

  private void serve() throws IOException, InterruptedException {
    Thread.ofPlatform().daemon().name("orders").start(this::readOrders);
    if (System.getProperty("ordeal.simulation.break") == null) {
      Thread.ofPlatform().daemon().name("watchdog").start(this::watch);
    }
    while (true) {
      run(orders.take());
      System.gc(); // The cleaners free direct buffers only between trials.
    }
  }

  private void readOrders() {
    try (ObjectInputStream in = new ObjectInputStream(System.in)) {
      while (true) {
        orders.add((TrialOrder) in.readObject());
      }
    } catch (IOException | ClassNotFoundException ended) {
      FileTree.discard(Path.of(System.getProperty("user.dir")));
      Runtime.getRuntime().halt(0);
    }
  }

  private void run(TrialOrder order) throws IOException {
    Duration before = processorTime();
    Files.deleteIfExists(ROOT);
    Files.createSymbolicLink(ROOT, Path.of(order.directory()));

    for (OrderedBuild build : order.builds()) {
      ProgramLoaders.prepare(
          build.classPath().stream().map(Path::of).toList(), new WatchingPolicy(build.watched()));
    }
    ClassLoader harness =
        ProgramLoaders.prepare(NodeProgram.ownClassPath(), RocketmqPolicy.HARNESS);
    KernelReport report;
    try (PrintStream trace = trace()) {
      long breakNanos =
          (long) (1e9 * Double.parseDouble(System.getProperty("ordeal.simulation.break", "-1")));
      var settings =
          new KernelSettings(
              order.seed(),
              RocketmqPolicy.SPINNING_LOOPS,
              KernelSettings.stepsPerSecondAt(order.rate()),
              trace,
              breakNanos);
      var console = new FileOutputStream(ROOT.resolve(LOG).toFile(), true);
      ProcessSetup setup = ProcessSetup.plain("harness", harness).withConsole(console);
      report = simulation.run(settings, ROOT, setup, () -> drive(order, harness));
    }
    List<CodePlace> passed = CodeProbes.take();
    if (report.finished()
        && order.builds().stream().anyMatch(build -> !build.watched().isEmpty())) {
      ExecutedCode.write(ROOT, passed);
    }
    report.doubts().forEach(doubt -> send(DOUBT, doubt));
    for (KernelReport.HotThread hot : report.hotThreads()) {
      send(
          HOT_THREAD,
          "The thread %s of %s ran in a hot loop, and was slowed down."
              .formatted(hot.thread(), hot.process()));
    }
    send(
        report.finished() ? FINISHED : BROKEN,
        "simulated %d s in %,d steps and %.1f s of processor time; fingerprint %016x"
            .formatted(
                report.nanos() / 1_000_000_000,
                report.steps(),
                processorTime().minus(before).toMillis() / 1e3,
                report.fingerprint()));
  }

  private static @Nullable PrintStream trace() throws IOException {
    return Boolean.getBoolean("ordeal.simulation.trace")
        ? new PrintStream(
            new BufferedOutputStream(Files.newOutputStream(ROOT.resolve("steps.txt")), 1 << 16),
            false,
            StandardCharsets.UTF_8)
        : null;
  }

  @SuppressWarnings("unchecked") // as TrialOrder demands
  private void drive(TrialOrder order, ClassLoader harness) throws ReflectiveOperationException {
    System.setProperty(SimulatedLog.ONE_FILE, ROOT.resolve(LOG).toString());
    Object driver = harness.loadClass(order.driver()).getConstructor().newInstance();
    ((BiConsumer<String, BiConsumer<String, String>>) driver).accept(order.request(), this::send);
  }

  private void send(String kind, String text) {
    events.println(new WorkerEvent(kind, text).line());
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Ends the JVM if one step never ends: a loop without a way to brake it, or a real deadlock. */
  private void watch() {
    long seenSteps = -1;
    Duration since = Duration.ZERO;
    int idleLooks = 0;
    for (Duration last = since; ; last = processorTime()) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(5));
      Kernel kernel = Kernel.running();
      SimulatedThread thread = kernel == null ? null : kernel.stepping();
      if (kernel == null || thread == null || kernel.steps() != seenSteps) {
        seenSteps = kernel == null ? -1 : kernel.steps();
        since = processorTime();
        idleLooks = 0;
        continue;
      }
      idleLooks = processorTime().minus(last).toMillis() <= 20 ? idleLooks + 1 : 0;
      if (processorTime().minus(since).compareTo(MAX_STEP) > 0 || idleLooks >= 24) {
        List<StackTraceElement> stack = List.of(thread.virtual().getStackTrace());
        stack.forEach(frame -> System.err.println("\tat " + frame));
        send(
            DOUBT,
            "The simulation is stuck in %s, at %s."
                .formatted(
                    thread.process().name(),
                    stack.stream().findFirst().map(String::valueOf).orElse("its start")));
        Runtime.getRuntime().halt(70);
      }
    }
  }
}
