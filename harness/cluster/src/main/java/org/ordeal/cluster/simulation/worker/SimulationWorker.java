package org.ordeal.cluster.simulation.worker;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.simulation.host.RocksDbHandles;
import org.ordeal.cluster.simulation.worker.TrialOrder.OrderedBuild;
import org.ordeal.model.store.FileTree;
import org.ordeal.simulation.patch.JdkPatch;

/** A {@link WorkerMain}, seen from the JVM that has started it. For one thread at a time. */
final class SimulationWorker {

  /** The variable with further options for the JVMs that simulate. */
  static final String OPTIONS = "ORDEAL_SIMULATION_JAVA_OPTIONS";

  /** Builds whose classes one worker holds. */
  private static final int MAX_BUILDS = 3;

  /** Memory at which a worker is replaced, should a build leave native memory behind. */
  private static final long MAX_RESIDENT_KIB = WorkerPool.MEBIBYTES << 10;

  private static final List<String> FLAGS =
      List.of(
          "-Xms512m",
          "-Xmx3g",
          "-Xmn384m",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          "-XX:MetaspaceSize=512m",
          "-XX:ReservedCodeCacheSize=400m",
          // Code that only some trials run would be taken for cold, and compiled again.
          "-XX:-UseCodeCacheFlushing",
          "-XX:+UseTransparentHugePages",

          // Standard output carries the events.
          "-XX:+DisplayVMOutputToStderr",
          "-XX:+ErrorFileToStderr",
          "-XX:-CreateCoredumpOnCrash",
          "-Xlog:disable",
          "-ea:org.ordeal...",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
          // Netty must use the JDK's channels and buffers, and keep no pool for the whole JVM.
          "-Dio.netty.transport.noNative=true",
          "-Dio.netty.noUnsafe=true",
          "-Dio.netty.noKeySetOptimization=true",
          "-Dio.netty.noPreferDirect=true",
          "-Dio.netty.allocator.type=pooled",
          "-Dio.netty.allocator.numDirectArenas=0",
          "-Dio.netty.allocator.numHeapArenas=0",
          "-Dio.netty.leakDetection.level=disabled",
          "-Dio.netty.machineId=02:00:00:00:00:01",
          "-Dio.netty.processId=1",
          "-Dslf4j.internal.verbosity=ERROR",
          "-D" + Runtimes.SIMULATING + "=true");

  private final Path directory;
  private final Process process;
  private final ObjectOutputStream orders;
  private final BufferedReader events;
  private final Map<List<String>, OrderedBuild> loadedBuilds = new HashMap<>();
  private final Compilers compilers;

  SimulationWorker(JdkPatch patch, Compilers compilers, List<String> moreOptions)
      throws IOException {
    this.compilers = compilers;
    directory = Files.createTempDirectory("ordeal-simulation");
    List<String> command = new ArrayList<>(List.of(Machine.java()));
    command.addAll(patch.jvmOptions());
    command.addAll(FLAGS);
    command.addAll(compilers.options);
    command.addAll(List.of("-Djava.io.tmpdir=" + directory, "-Duser.home=" + directory));
    command.addAll(moreOptions);
    command.addAll(
        List.of("-cp", Machine.classPath(NodeProgram.ownClassPath()), WorkerMain.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    // The system properties among the options of nodes apply to simulated nodes, too.
    builder
        .environment()
        .keySet()
        .removeIf(name -> !name.matches("PATH|LANG|LC_ALL|ORDEAL_\\w+_JAVA_OPTIONS"));
    // Each start of a broker clears 38 MB for its timer wheel, which is slow in small pages.
    // Each thread of RocksDB would keep what it has freed in an arena of its own.
    builder.environment().put("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1:glibc.malloc.arena_max=2");
    process = builder.redirectError(errors().toFile()).start();
    orders = new ObjectOutputStream(process.getOutputStream());
    events = process.inputReader(StandardCharsets.UTF_8);
  }

  private Path errors() {
    return directory.resolve("errors.txt");
  }

  /**
   * Returns whether it has ended, has grown too large, or holds former files of an order's build.
   */
  boolean isWornOut(TrialOrder order) {
    return !process.isAlive()
        || residentKib() >= MAX_RESIDENT_KIB
        || order.builds().stream()
            .anyMatch(build -> !loadedBuilds.getOrDefault(build.classPath(), build).equals(build));
  }

  /** Returns whether it has room for the builds of an order, and they add no second RocksDB. */
  boolean canLoad(TrialOrder order) {
    Set<List<String>> all = new HashSet<>(loadedBuilds.keySet());
    order.builds().forEach(build -> all.add(build.classPath()));
    long rocksDbs =
        all.stream()
            .flatMap(build -> RocksDbHandles.jarIn(build.stream().map(Path::of).toList()).stream())
            .map(RocksDbHandles::versionOf)
            .distinct()
            .count();
    return all.size() <= MAX_BUILDS && (rocksDbs <= 1 || all.size() == loadedBuilds.size());
  }

  private long residentKib() {
    try (Stream<String> status = Files.lines(Path.of("/proc/%d/status".formatted(process.pid())))) {
      return status
          .filter(line -> line.startsWith("RssAnon:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException | UncheckedIOException ended) {
      return Long.MAX_VALUE;
    }
  }

  Compilers compilers() {
    return compilers;
  }

  Duration processorTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Runs a trial, and passes its events on. After an exception or a broken trial, end it. */
  TrialEnd run(TrialOrder order, BiConsumer<String, String> listener) throws InterruptedException {
    order.builds().forEach(build -> loadedBuilds.put(build.classPath(), build));
    // An interrupt does not end a read from a pipe.
    FutureTask<TrialEnd> trial = new FutureTask<>(() -> exchange(order, listener));
    Thread.ofPlatform().daemon().name("simulation").start(trial);
    try {
      return trial.get();
    } catch (ExecutionException defect) {
      throw new IllegalStateException(defect.getCause());
    }
  }

  private TrialEnd exchange(TrialOrder order, BiConsumer<String, String> listener)
      throws InterruptedException {
    List<String> doubts = new ArrayList<>();
    List<String> hotThreads = new ArrayList<>();
    try {
      orders.writeObject(order);
      orders.reset();
      orders.flush();
      while (true) {
        String line = events.readLine();
        if (line == null) {
          throw new EOFException();
        }
        WorkerEvent event = WorkerEvent.of(line);
        String kind = event.kind();
        String text = event.text();
        switch (kind) {
          case WorkerMain.DOUBT -> doubts.add(text);
          case WorkerMain.HOT_THREAD -> hotThreads.add(text);
          case WorkerMain.FINISHED, WorkerMain.BROKEN -> {
            return new TrialEnd(kind.equals(WorkerMain.FINISHED), doubts, hotThreads, text);
          }
          default -> listener.accept(kind, text);
        }
      }
    } catch (IOException ended) {
      doubts.add(
          "The JVM of the simulation ended with exit code %d: %s"
              .formatted(process.waitFor(), keepErrors(Path.of(order.directory()))));
      return new TrialEnd(false, doubts, hotThreads, "");
    }
  }

  /** Adds the errors of the ended JVM to the log of a trial, and returns their first lines. */
  private String keepErrors(Path trial) {
    try {
      byte[] errors = Files.readAllBytes(errors());
      Files.write(
          trial.resolve(WorkerMain.LOG),
          errors,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      return new String(errors, StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.length() > 1)
          .limit(3)
          .collect(Collectors.joining(" "));
    } catch (IOException gone) {
      return "it has left no message.";
    }
  }

  /** Kills it, and removes its directory. */
  void end() {
    process.destroyForcibly().onExit().join();
    FileTree.discard(directory);
  }
}
