package org.ordeal.runner.run;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.RunInfo.JobLink;

/**
 * The command that asks for a run, and the place for its directory.
 *
 * @param command the user's arguments; the values of secret properties are taken out
 * @param job null unless the run has its cluster to itself in a campaign
 * @param roundsUntil no further round of faults begins that would end after it; null for no limit
 */
public record Invocation(
    List<String> command, Path store, @Nullable JobLink job, @Nullable Instant roundsUntil) {
  public Invocation {
    command = Secrets.hidden(command);
  }

  public Invocation(List<String> command, Path store) {
    this(command, store, null, null);
  }

  /** Returns the nanoseconds left for further rounds: negative if none, years without a limit. */
  public long nanosLeft() {
    return roundsUntil == null
        ? Long.MAX_VALUE / 2
        : Duration.between(Instant.now(), roundsUntil).toNanos();
  }

  /** Returns the same command as the origin of a job's cluster. */
  public Invocation forJob(JobLink link) {
    return new Invocation(command, store, link, roundsUntil);
  }
}
