package org.ordeal.stores;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.systems.ClassJar;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.stores.TrialOutcome.Refused;
import org.ordeal.stores.TrialOutcome.Untried;
import org.ordeal.stores.trial.TrialClock;
import org.ordeal.stores.trial.TrialProgram;

/**
 * Starts a release of Apache RocketMQ on an overlay of a store, in another JVM, and asks it for all
 * its messages. The store is never written, and no port is opened. For one thread.
 */
public final class StoreTrial {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(15);

  /** The time limit is this for a start, and this again for each GiB of the log's files. */
  private static final Duration TIME_UNIT = Duration.ofMinutes(2);

  /** The exit code of DLedger when it refuses its files. */
  private static final int DLEDGER_REFUSAL = 255;

  private static final int MAX_QUOTED = 300;

  /** Failures of this machine, which a broker reports like those of a store. */
  private static final Pattern OF_MACHINE =
      Pattern.compile(
          "No space left|quota exceeded|Too many open files|Map failed|OutOfMemoryError"
              + "|InternalError|UnsatisfiedLinkError|NoClassDefFoundError");

  /** A line of the log is cut before the body of any message that it quotes. */
  private static final String LOGGING =
      """
      <configuration>
        <appender name="console" class="%sch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%%level %%.-160msg %%replace(%%ex{0}){'\\s+', ' '}%%nopex%%n</pattern></encoder>
        </appender>
        <root level="WARN"><appender-ref ref="console"/></root>
      </configuration>
      """;

  private final @Nullable Supplier<List<Path>> release;
  private final InstantSource clock;
  private final Consumer<String> progress;
  private List<Path> jars = List.of();
  private Map<String, byte[]> patch = Map.of();

  /**
   * Prepares nothing yet.
   *
   * @param release gives the jars of the stores' release, or throws an {@link
   *     EnvironmentException}; null if the release is not named
   * @param clock the time at which the broker starts, which decides what timers are overdue
   * @param progress takes lines for whoever waits
   */
  public StoreTrial(
      @Nullable Supplier<List<Path>> release, InstantSource clock, Consumer<String> progress) {
    this.release = release;
    this.clock = clock;
    this.progress = progress;
  }

  /** Returns the trial of a release that is not named, which starts nothing. */
  static StoreTrial none() {
    return new StoreTrial(null, InstantSource.system(), _ -> {});
  }

  /** Tries a store whose files are listed. */
  TrialOutcome run(StoreScan store) throws InterruptedIOException {
    if (store.running) {
      return new Untried("Its broker is running. Stop it, or check a snapshot of its disk.");
    } else if (store.isPartial()) {
      return new Untried("Only a part of the store can be read.");
    } else if (release == null) {
      return new Untried("Add --system VERSION, so that this release starts on an overlay.");
    }
    Optional<String> objection = TrialSettings.objection(store.source);
    if (objection.isPresent()) {
      return new Untried(objection.get());
    }
    try {
      if (patch.isEmpty()) {
        jars = release.get();
        patch = ReleasePatch.of(jars);
      }
      progress.accept(
          "%s: starting RocketMQ %s on an overlay."
              .formatted(store.source.name(), store.source.version()));
      TrialOutcome outcome = start(store, true);
      // A refusal that the scan cannot explain may be one of these settings, or of this machine.
      if (outcome instanceof Refused
          && store.found.damages.isEmpty()
          && start(store, false) instanceof Refused(String reason)) {
        return new Untried("The release starts on no empty store either: %s.".formatted(reason));
      }
      return outcome;
    } catch (EnvironmentException absent) {
      return new Untried(String.valueOf(absent.getMessage()));
    } catch (IOException failure) {
      return new Untried(
          "Its overlay could not be made in %s: %s."
              .formatted(System.getProperty("java.io.tmpdir"), failure));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the stores: interrupted");
    }
  }

  private TrialOutcome start(StoreScan store, boolean withFiles)
      throws IOException, InterruptedException {
    try (ScratchDirectory scratch = new ScratchDirectory("ordeal-trial")) {
      Path home = scratch.path;
      StoreOverlay overlay = new StoreOverlay(store.source, home.resolve("overlay"));
      if (withFiles) {
        overlay.fillForBroker();
      }
      try (OutputStream out = Files.newOutputStream(home.resolve(TrialProgram.SETTINGS))) {
        TrialSettings.of(store, overlay.view).store(out, null);
      }
      long startMillis = clock.millis();
      Process process = scratch.start(command(home, startMillis - System.currentTimeMillis()));
      Duration limit = TIME_UNIT.multipliedBy(1 + ((store.log.data.end() - store.start) >> 30));
      Duration waited = Duration.ZERO;
      while (!process.waitFor(REPORT_INTERVAL)) {
        waited = waited.plus(REPORT_INTERVAL);
        if (waited.compareTo(limit) >= 0) {
          return new Untried("The trial did not end in %d minutes.".formatted(limit.toMinutes()));
        }
        progress.accept(
            "%s: the broker is still at work (%d s)."
                .formatted(store.source.name(), waited.toSeconds()));
      }
      return outcome(home, process.exitValue(), startMillis);
    }
  }

  private static TrialOutcome outcome(Path home, int exitCode, long startMillis)
      throws IOException {
    String console = ConfigFile.text(home.resolve("console.log"));
    List<String> log = console.replace(home.resolve("overlay/store") + "/", "").lines().toList();
    String ofMachine = first(log, OF_MACHINE);
    if (!ofMachine.isEmpty()) {
      return new Untried("The trial failed on this machine: %s.".formatted(ofMachine));
    }
    log = log.subList(log.indexOf(TrialProgram.LOADING) + 1, log.size());
    // A broker also logs as errors the offsets that it has corrected.
    String error = first(log, Pattern.compile("^ERROR (?!.*(?i:offset invalid|correct))"));
    TrialOutcome outcome;
    if (exitCode == 0) {
      Properties answer = new Properties();
      try (InputStream in = Files.newInputStream(home.resolve(TrialProgram.ANSWER))) {
        answer.load(in);
      }
      outcome = TrialOutcome.parse(answer, error, startMillis);
    } else if (exitCode == DLEDGER_REFUSAL) {
      outcome = new Refused("it exits with code " + exitCode);
    } else {
      String last = first(log.reversed(), Pattern.compile("^\\S"));
      outcome = new Untried("The trial ended with exit code %d: %s.".formatted(exitCode, last));
    }
    if (outcome instanceof Refused(String reason)) {
      String cause = error.isEmpty() ? first(log.reversed(), Pattern.compile("^WARN ")) : error;
      return new Refused(
          reason.replace(home.resolve("overlay/store") + "/", "")
              + (cause.isEmpty() ? "" : ", and logs \"%s\"".formatted(cause)));
    }
    return outcome;
  }

  private static String first(List<String> log, Pattern pattern) {
    String line = log.stream().filter(pattern.asPredicate()).findFirst().orElse("");
    String text = line.replaceFirst("^(ERROR|WARN) ", "").strip();
    return text.substring(0, Math.min(text.length(), MAX_QUOTED));
  }

  private ProcessBuilder command(Path home, long shiftMillis) throws IOException {
    List<String> classPath = new ArrayList<>(List.of(ClassJar.cached(home, patch).toString()));
    jars.forEach(jar -> classPath.add(jar.toAbsolutePath().toString()));
    classPath.addAll(List.of(placeOf(TrialProgram.class), placeOf(MessageRecords.class)));
    Files.writeString(home.resolve("logback.xml"), LOGGING.formatted(""));
    Files.writeString(
        home.resolve("rmq.logback.xml"), LOGGING.formatted("org.apache.rocketmq.logging."));
    Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
    List<String> command = new ArrayList<>(java(home));
    command.addAll(
        List.of(
            "-Djdk.net.hosts.file=hosts",
            "-Dlogback.configurationFile=logback.xml",
            "-Drmq.logback.configurationFile=rmq.logback.xml",
            "-D%s=%d".formatted(TrialClock.SHIFT, shiftMillis),
            "-cp",
            String.join(File.pathSeparator, classPath),
            TrialProgram.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().retainAll(List.of("PATH", "LANG", "LC_ALL", "LC_CTYPE"));
    builder.environment().put("ROCKETMQ_HOME", home.toString());
    return builder.redirectErrorStream(true).redirectOutput(home.resolve("console.log").toFile());
  }

  private static String placeOf(Class<?> type) throws IOException {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException malformed) {
      throw new IOException(malformed);
    }
  }

  /** Returns the command of a JVM in which Apache's broker runs, up to its class path. */
  static List<String> java(Path home) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
        "--add-opens=java.base/java.nio=ALL-UNNAMED",
        "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
        "-Xmx1g",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:+ExitOnOutOfMemoryError",
        "-Dtls.server.mode=disabled",
        "-Duser.home=" + home,
        "-Djava.io.tmpdir=" + home);
  }
}
