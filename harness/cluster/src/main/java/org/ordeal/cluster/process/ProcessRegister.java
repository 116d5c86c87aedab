package org.ordeal.cluster.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.commons.lang3.function.Failable;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.Signals;

/**
 * A file that names every process started in a slot, a line for each ({@code process <pid> <start
 * ticks> <name>}). It is removed when all are stopped, so a file that is found under a free lock
 * means that a harness was killed. Mounts name their servers themselves; see {@link
 * org.ordeal.faults.disk.daemon.StaleMounts}.
 */
record ProcessRegister(Path file) {

  private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

  /** Records a started process. */
  synchronized void process(ProcStat process, String name) {
    String line = "process %d %d %s\n".formatted(process.pid(), process.startTicks(), name);
    Failable.run(() -> Files.writeString(file, line, CREATE, APPEND));
  }

  /** Removes the file. */
  synchronized void forget() {
    Failable.run(() -> Files.deleteIfExists(file));
  }

  /** Stops every process that the file names and says so; then forgets them. */
  synchronized void stopLeftovers(String where, Consumer<String> progress) {
    List<String> lines =
        Files.exists(file) ? Failable.get(() -> Files.readAllLines(file)) : List.of();
    List<String> stopped = new ArrayList<>();
    for (String line : lines) {
      String[] fields = line.split(" ", 4);
      if (fields.length == 4 && fields[0].equals("process")) {
        long pid = Long.parseLong(fields[1]);
        if (end(pid, Long.parseLong(fields[2]))) {
          stopped.add(fields[3] + " (pid " + pid + ")");
        }
      }
    }
    if (!stopped.isEmpty()) {
      progress.accept(
          "An earlier run was killed and left %d processes in %s, now stopped: %s."
              .formatted(stopped.size(), where, String.join(", ", stopped)));
    }
    forget();
  }

  private static boolean end(long pid, long startTicks) {
    boolean ended = false;
    long deadline = System.nanoTime() + END_TIMEOUT.toNanos();
    while (ProcStat.read(pid)
        .filter(now -> now.startTicks() == startTicks && now.state() != 'Z')
        .isPresent()) {
      if (!Signals.KILL.send(pid) || System.nanoTime() > deadline) {
        return ended;
      }
      ended = true;
      Polling.pause();
    }
    return ended;
  }
}
