package org.ordeal.settings;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Ends the server when any of its threads runs out of memory. That thread may have left its work
 * half done, and a server that stays up without it serves nobody. Thread-safe.
 *
 * <p>{@code -XX:+ExitOnOutOfMemoryError} covers only the heap, and neither direct buffers nor new
 * threads. JRaft and Netty catch every error and log it, so this watches the log.
 */
final class OutOfMemoryExit extends TurboFilter {
  /** As with the JVM's own option. */
  private static final int EXIT_CODE = 3;

  private static final int MAX_CAUSES = 16;

  private final Consumer<Throwable> exit;

  OutOfMemoryExit(Consumer<Throwable> exit) {
    this.exit = exit;
  }

  /** Watches the log and the uncaught exceptions of this process. */
  static void install() {
    var log = LoggerFactory.getLogger(OutOfMemoryExit.class);
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> log.error("The thread {} has ended.", thread.getName(), failure));
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
        && context.getTurboFilterList().stream().noneMatch(OutOfMemoryExit.class::isInstance)) {
      context.addTurboFilter(new OutOfMemoryExit(OutOfMemoryExit::halt));
    }
  }

  private static void halt(Throwable error) {
    try {
      System.err.println("The server ends, because a thread has run out of memory.");
      error.printStackTrace();
    } finally {
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      @Nullable Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    Throwable cause =
        arguments != null
                && arguments.length > 0
                && arguments[arguments.length - 1] instanceof Throwable last
            ? last
            : thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
      // Netty has a subclass for its own buffers, after which it closes the connection.
      if (cause.getClass() == OutOfMemoryError.class) {
        exit.accept(cause);
      }
    }
    return FilterReply.NEUTRAL;
  }
}
