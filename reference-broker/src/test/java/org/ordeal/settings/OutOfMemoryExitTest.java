package org.ordeal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutOfMemoryExitTest {
  private final List<Throwable> exits = new ArrayList<>();
  private final LoggerContext context = new LoggerContext();
  private final Logger log = context.getLogger("library");

  @BeforeEach
  void watch() {
    context.addTurboFilter(new OutOfMemoryExit(exits::add));
  }

  @Test
  void shouldExitHoweverALibraryLogsTheError() {
    var error = new OutOfMemoryError("Cannot reserve direct buffer memory");

    log.error("Failed.", error);
    log.warn("{} failed.", "A task", error);
    log.error("{} of {} failed.", "A task", "a pool", new IOException(error));

    assertThat(exits).containsExactly(error, error, error);
  }

  @Test
  void shouldGoOnAfterOtherFailures() {
    log.error("Failed.", new StackOverflowError());
    log.error("A client has sent {}.", "java.lang.OutOfMemoryError", new IOException());
    log.info("Started.");

    assertThat(exits).isEmpty();
  }
}
