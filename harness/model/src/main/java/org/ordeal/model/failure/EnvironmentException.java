package org.ordeal.model.failure;

/**
 * The machine lacks something that the command needs (a JDK, FUSE, a free port, memory, room in the
 * store), and the message names it. Exit code 75.
 */
public final class EnvironmentException extends OrdealException {

  public EnvironmentException(String message) {
    super(ExitCode.ENVIRONMENT, message, null);
  }

  public EnvironmentException(String message, Throwable cause) {
    super(ExitCode.ENVIRONMENT, message, cause);
  }
}
