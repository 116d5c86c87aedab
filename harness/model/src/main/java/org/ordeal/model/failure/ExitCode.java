package org.ordeal.model.failure;

import org.ordeal.history.Verdict;

/** Exit codes of the {@code ordeal} command; the only place where the numbers are. */
public enum ExitCode {
  /** Every guarantee that was tested held. */
  PASS(0),
  /** A guarantee was violated. */
  VIOLATED(1),
  /** The run proves nothing, or was ended before it could. */
  INCONCLUSIVE(2),
  /** Unknown names, impossible combinations, input files that are missing or corrupt. */
  USAGE(64),
  /** A defect of Ordeal itself. */
  INTERNAL(70),
  /** The machine lacks something that the command needs. */
  ENVIRONMENT(75);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  /** Returns the number that the shell sees. */
  public int number() {
    return number;
  }

  /** Returns the code of a command whose verdict this is. */
  public static ExitCode of(Verdict verdict) {
    return switch (verdict) {
      case PASS -> PASS;
      case FAIL -> VIOLATED;
      case UNKNOWN -> INCONCLUSIVE;
    };
  }
}
