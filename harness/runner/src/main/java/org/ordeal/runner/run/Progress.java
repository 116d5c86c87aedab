package org.ordeal.runner.run;

import java.util.function.Consumer;

/** Receives the progress of a run. Safe for use by several threads. */
public interface Progress {

  /** Reports that a stage begins. */
  default void phase(String phase) {}

  /** Reports an event on its own line. */
  void log(String line);

  /** Reports a routine step, which short output leaves out. */
  default void detail(String line) {
    log(line);
  }

  /** Reports the verdict of a round of a series, as soon as it is known. */
  default void proved(String line) {
    detail(line);
  }

  /**
   * Reports the current counters; a terminal shows them on one line that is rewritten, a log now
   * and then.
   *
   * @param elapsedSeconds since the load began
   * @param totalSeconds of the load
   * @param attempted operations begun
   * @param ok operations that certainly took effect
   * @param perSecond operations that ended in the last second
   * @param active active faults, in words; empty for none
   */
  default void tick(
      double elapsedSeconds,
      double totalSeconds,
      long attempted,
      long ok,
      double perSecond,
      String active) {}

  /** Ends the live line, if there is one. */
  default void end() {}

  /** Returns a listener that passes on the verdicts of rounds, and ignores the rest. */
  static Progress onlyVerdicts(Consumer<String> log) {
    return new Progress() {
      @Override
      public void proved(String line) {
        log.accept(line);
      }

      @Override
      public void log(String line) {}
    };
  }
}
