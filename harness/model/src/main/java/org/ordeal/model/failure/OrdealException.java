package org.ordeal.model.failure;

import org.jspecify.annotations.Nullable;

/**
 * Ends a command with one sentence for the user and an exit code.
 *
 * <p>The sentence says what was tried, with what, what happened and what to do. It is all that the
 * user sees: no stack trace is printed for it.
 */
public sealed class OrdealException extends RuntimeException
    permits UsageException, EnvironmentException {

  private final ExitCode exitCode;

  OrdealException(ExitCode exitCode, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
  }

  public ExitCode exitCode() {
    return exitCode;
  }
}
