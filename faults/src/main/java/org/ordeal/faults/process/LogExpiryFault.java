package org.ordeal.faults.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/**
 * {@code log-expiry}: the files of commit logs get a date that is years ago, and so the brokers
 * delete them under the timers, transactions and consumers that still wait. No clock changes.
 */
public final class LogExpiryFault extends ProcessFault {

  /** Apache's broker deletes no file in the first minute after a start. */
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final Duration POLL = Duration.ofMillis(500);

  /** The year 2001. */
  private static final long LONG_AGO_MILLIS = 1_000_000_000_000L;

  public LogExpiryFault() {
    super(
        "log-expiry",
        "makes the commit log older than its retention time, until the broker has deleted files",
        FaultTraits.of(Trait.EXPIRES_LOG).worded("The commit log of {nodes} expired {during}."));
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(FaultTarget.ALL);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Expiring(environment, resolve(environment, request)).activated();
  }

  private static final class Expiring extends WitnessedInjection {
    /** By broker. */
    private final Map<String, Set<Path>> aged = new HashMap<>();

    Expiring(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() throws InterruptedException {
      long deadline = environment.nanos() + TIMEOUT.toNanos();
      while (environment.nanos() < deadline
          && nodes().stream().anyMatch(node -> deleted(node) == 0)) {
        nodes().forEach(this::age); // Each write makes a file new again.
        environment.sleep(POLL);
      }
    }

    private void age(String node) {
      try {
        for (Path file : environment.logFiles(node)) {
          if (file.toFile().setLastModified(LONG_AGO_MILLIS)) {
            aged.computeIfAbsent(node, _ -> new HashSet<>()).add(file);
          }
        }
      } catch (IOException changing) {
        // The broker has just deleted a file, or another fault holds the disk: the next poll will
        // do.
      }
    }

    private long deleted(String node) {
      return aged.getOrDefault(node, Set.of()).stream().filter(Files::notExists).count();
    }

    /** A file that stayed old could expire with messages that came after the fault. */
    @Override
    protected void undo() {
      long now = System.currentTimeMillis();
      aged.values().stream()
          .flatMap(Set::stream)
          .forEach(file -> file.toFile().setLastModified(now));
      nodes()
          .forEach(node -> log.add(node, "deleted %d files of its log".formatted(deleted(node))));
      tookEffect(nodes().stream().anyMatch(node -> deleted(node) > 0));
    }
  }
}
