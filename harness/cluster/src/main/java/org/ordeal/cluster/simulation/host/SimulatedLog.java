package org.ordeal.cluster.simulation.host;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * The log files of one simulated process, named and laid out as Apache RocketMQ's. A line's time is
 * the virtual time, whatever the clock of its process says, so that a report finds it.
 */
public final class SimulatedLog implements Closeable {

  /** The system property with one file for all loggers of a process. */
  public static final String ONE_FILE = "ordeal.simulation.logFile";

  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneOffset.ofHours(8));

  private static final int BUFFER_CHARACTERS = 1 << 16;

  private final SimulatedProcess process;

  private final Map<String, Path> filesByLogger = new HashMap<>();
  private final Map<Path, StringBuilder> buffers = new HashMap<>();
  private long second = Long.MIN_VALUE;
  private String stamp = "";

  private SimulatedLog(SimulatedProcess process) {
    this.process = process;

    process.own(this);
  }

  /** Takes the place of Logback's appenders. */
  public static void append(
      String logger,
      Object level,
      @Nullable String pattern,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    SimulatedThread thread = SimulatedThread.current();
    if (thread == null || thread.runsOnce() || thread.process().hasEnded()) {
      return;
    }
    thread.beginUndisturbed(); // what a line says must not change the order of threads
    try {
      SimulatedProcess process = thread.process();
      FormattingTuple line =
          thrown == null
              ? MessageFormatter.arrayFormat(pattern, arguments)
              : MessageFormatter.arrayFormat(
                  pattern, Objects.requireNonNullElse(arguments, new Object[0]), thrown);
      process
          .service(SimulatedLog.class, () -> new SimulatedLog(process))
          .write(logger, level, line);
    } catch (IOException unwritable) {
      // As Logback does, it lets the program go on.
    } finally {
      thread.endUndisturbed();
    }
  }

  private void write(String logger, Object level, FormattingTuple line) throws IOException {
    SimulatedThread thread = SimulatedThread.caller();
    long millis = Kernel.ORIGIN_MILLIS + thread.kernel().nanos() / 1_000_000;
    if (millis / 1_000 != second) {
      second = millis / 1_000;
      stamp = SECONDS.format(Instant.ofEpochSecond(second));
    }
    Path file = filesByLogger.computeIfAbsent(logger, this::fileOf);
    StringBuilder buffer = buffers.computeIfAbsent(file, _ -> new StringBuilder());
    buffer.append(stamp).append('.').append(Long.toString(1_000 + millis % 1_000), 1, 4);
    buffer.append(' ').append(level).append(' ').append(thread.facade().getName());
    buffer.append(" - ").append(line.getMessage()).append('\n');
    if (line.getThrowable() != null) {
      StringWriter trace = new StringWriter();
      line.getThrowable().printStackTrace(new PrintWriter(trace));
      buffer.append(trace);
    }
    if (buffer.length() > BUFFER_CHARACTERS) {
      flush(file, buffer);
    }
  }

  /** Returns {@code store.log} for the logger {@code RocketmqStore}, and so on. */
  private Path fileOf(String logger) {
    String one = process.properties().getProperty(ONE_FILE);
    if (one != null) {
      return Path.of(one);
    }
    String name = logger.matches("Rocketmq\\w+") ? logger.substring("Rocketmq".length()) : "server";
    return Path.of(process.properties().getProperty("user.home"), "logs", "rocketmqlogs")
        .resolve(name.toLowerCase(Locale.ROOT).replace("brokerstats", "stats") + ".log");
  }

  private static void flush(Path file, StringBuilder buffer) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, buffer, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    buffer.setLength(0);
  }

  /** Writes what a process has logged, so that the harness can read it while the process lives. */
  public static void flush(SimulatedProcess process) throws IOException {
    process.service(SimulatedLog.class, () -> new SimulatedLog(process)).close();
  }

  @Override
  public void close() throws IOException {
    for (Map.Entry<Path, StringBuilder> buffer : buffers.entrySet()) {
      flush(buffer.getKey(), buffer.getValue());
    }
  }
}
