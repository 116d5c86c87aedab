package org.ordeal.lint.deployment;

/**
 * A workload that may run brokers, and whose configuration is not known. Immutable.
 *
 * @param line 0 for a whole file
 * @param name with its kind, such as {@code StatefulSet mq}
 * @param reason a clause without a full stop
 * @param advice a sentence
 */
public record UnreadWorkload(String file, int line, String name, String reason, String advice) {

  /** The way round any manifest, as the end of a sentence. */
  static final String PLAIN_FILES =
      "name only the brokers' property files, as a running container has them, with --system.";

  /** Returns the rest of a sentence that begins with the name. */
  public String problem() {
    return "is not understood: %s.".formatted(reason);
  }

  public String text() {
    return "%s%s: %s %s %s".formatted(file, line == 0 ? "" : ":" + line, name, problem(), advice);
  }
}
