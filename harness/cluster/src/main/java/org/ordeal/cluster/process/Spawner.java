package org.ordeal.cluster.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.ordeal.cluster.runtime.ChildWrapper;

/**
 * Starts processes that end with this JVM and get no signals from its terminal.
 *
 * <p>{@code setsid} takes them out of the terminal's group, so that Ctrl-C reaches the harness
 * only, which then ends the run cleanly. {@code setpriv --pdeathsig} has the kernel kill them when
 * the thread that started them ends, which is why one thread starts them all and lives as long as
 * this. Both replace themselves by the program, so the process id is the program's. Where they do
 * not work, processes start without them.
 */
final class Spawner implements AutoCloseable {

  private final ExecutorService thread;

  Spawner() {
    thread =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name("spawner").daemon().factory());
  }

  /** Starts a process, after wrapping the builder's command. */
  Process start(ProcessBuilder builder) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(ChildWrapper.prefix());
    command.addAll(builder.command());
    builder.command(command);
    try {
      return thread.submit(builder::start).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException refused) {
        throw refused;
      }
      throw new IllegalStateException("A process could not be started.", e.getCause());
    }
  }

  /** Ends the thread, and with it every process that still runs. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
