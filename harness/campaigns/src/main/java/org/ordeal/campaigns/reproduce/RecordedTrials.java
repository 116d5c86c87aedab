package org.ordeal.campaigns.reproduce;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.model.store.Documents;

/**
 * Trials whose results are kept in a file. A search that asks for the same run again gets the
 * recorded results first, each once, and so continues where it was interrupted. For one thread.
 */
public final class RecordedTrials implements Reproducer.Trial {

  /**
   * One run in the file.
   *
   * @param build digest of what was tested; results of another build do not count
   * @param candidate what was run
   * @param attempt the result
   * @param load load average of the machine after the run; a busy machine changes frequencies
   * @param shared whether it may have been a round of a series
   */
  record Entry(String build, Candidate candidate, Attempt attempt, double load, boolean shared) {}

  private final Path file;
  private final String build;
  private final Reproducer.Trial trial;
  private final List<Entry> entries;
  private final List<Entry> unused;

  /**
   * Reads the file if there is one.
   *
   * @param build digest of the harness and of the system under test
   * @throws org.ordeal.model.failure.UsageException where the file is corrupt
   */
  public RecordedTrials(Path file, String build, Reproducer.Trial trial) {
    this.file = file;
    this.build = build;
    this.trial = trial;
    this.entries =
        new ArrayList<>(
            Files.exists(file) ? List.of(Documents.read(file, Entry[].class)) : List.of());
    this.unused = new ArrayList<>(entries.stream().filter(e -> e.build().equals(build)).toList());
    // Their cause may be gone, and three of them in a row would end every later search.
    unused.removeIf(entry -> entry.attempt().result() == Reproducer.Result.INCONCLUSIVE);
  }

  /** Returns how many recorded results the search has not asked for yet. */
  public int unused() {
    return unused.size();
  }

  @Override
  public Attempt run(Candidate candidate) throws InterruptedException {
    return run(candidate, true);
  }

  @Override
  public Attempt alone(Candidate candidate) throws InterruptedException {
    return run(candidate, false);
  }

  private Attempt run(Candidate candidate, boolean shared) throws InterruptedException {
    // Numbers of a schedule's attributes have other types once they were read from a file.
    String text = Documents.text(candidate);
    for (int i = 0; i < unused.size(); i++) {
      if (unused.get(i).shared() == shared
          && Documents.text(unused.get(i).candidate()).equals(text)) {
        return unused.remove(i).attempt();
      }
    }
    Attempt attempt = shared ? trial.run(candidate) : trial.alone(candidate);
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    entries.add(new Entry(build, candidate, attempt, load, shared));
    Documents.save(file, entries);
    return attempt;
  }
}
