package org.ordeal.simulation;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.kernel.JdkThreads;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.KernelReport;
import org.ordeal.simulation.kernel.KernelSettings;
import org.ordeal.simulation.kernel.ProcessSetup;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;
import org.ordeal.simulation.net.MemoryNetwork;
import org.ordeal.simulation.net.MemorySelectorProvider;

/** A JVM that simulates: one trial after the other, all on one thread. There is one in a JVM. */
public final class Simulation {

  /** A cleaner of a program may be stuck, and must not stop all later trials. */
  private static final Duration MAX_CLEANING = Duration.ofSeconds(5);

  /** Sends the output of a simulated thread to its process, and all other output to a stream. */
  private static final class ConsoleOfCaller extends OutputStream {
    private final OutputStream outside;

    ConsoleOfCaller(OutputStream outside) {
      this.outside = outside;
    }

    private OutputStream target() {
      SimulatedThread thread = SimulatedThread.current();
      return thread == null ? outside : thread.process().setup().console();
    }

    @Override
    public void write(int one) throws IOException {
      target().write(one);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      target().write(bytes, offset, length);
    }
  }

  /** Takes over the sockets and the standard streams of this JVM. */
  public Simulation() throws IOException {
    MemorySelectorProvider.takeOverBlockingSockets();
    var _ = ThreadLocalRandom.current(); // the hooks of chance need its class initialized

    PrintStream console =
        new PrintStream(new ConsoleOfCaller(System.err), false, StandardCharsets.UTF_8);
    System.setOut(console);
    System.setErr(console);
  }

  /**
   * Runs a trial until its first process returns, and then kills the other processes.
   *
   * @param root the directory of all files that the trial writes
   */
  public KernelReport run(
      KernelSettings settings, Path root, ProcessSetup first, SimulatedProcess.EntryPoint main) {
    awaitCleaners();
    Kernel kernel = new Kernel(settings);
    MemoryNetwork.begin(kernel);
    Mounts.begin(root);
    try {
      return kernel.run(first, main);
    } finally {
      Mounts.end();
      MemoryNetwork.end();
    }
  }

  /**
   * Waits until the garbage of earlier trials is cleaned. A cleaner that held a lock of the JDK
   * would make a simulated thread wait, and so change the order of threads.
   */
  private static void awaitCleaners() {
    Runnable wait =
        () -> {
          while (JdkThreads.awaitCleaning()) {}
        };
    try {
      var _ = Thread.ofPlatform().daemon().name("await-cleaners").start(wait).join(MAX_CLEANING);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
