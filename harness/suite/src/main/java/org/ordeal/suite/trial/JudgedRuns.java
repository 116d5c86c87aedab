package org.ordeal.suite.trial;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.file.Path;
import java.util.function.Function;

/** Judges runs, and keeps the results for as long as memory allows. Thread-safe. */
public final class JudgedRuns {

  private final Cache<Path, JudgedRun> judged = CacheBuilder.newBuilder().softValues().build();

  private final Function<Path, JudgedRun> judge;

  public JudgedRuns(Function<Path, JudgedRun> judge) {
    this.judge = judge;
  }

  /** See {@link JudgedRun#of}. */
  public JudgedRun of(Path directory) {
    JudgedRun run = judged.getIfPresent(directory);
    if (run == null) {
      run = judge.apply(directory);
      judged.put(directory, run);
    }
    return run;
  }
}
