package org.ordeal.model.failure;

/**
 * The machine lacks something that the command needs (a JDK, FUSE, a free port, memory, room in the
 * store), and the message names it. Exit code 75.
 */
public final class EnvironmentException extends OrdealException {

  public EnvironmentException(String sentence) {
    super(ExitCode.ENVIRONMENT, sentence, null);
  }

  public EnvironmentException(String sentence, Throwable cause) {
    super(ExitCode.ENVIRONMENT, sentence, cause);
  }
}
