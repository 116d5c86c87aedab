package org.ordeal.checks.knossos;

/** Knossos was asked for and is not there; the message says how to get it. */
public final class KnossosMissingException extends RuntimeException {

  KnossosMissingException(String where, Throwable cause) {
    super(
        "Knossos was not found %s (%s). Without ORDEAL_KNOSSOS_CLASSPATH, Ordeal fetches it."
            .formatted(where, cause),
        cause);
  }
}
