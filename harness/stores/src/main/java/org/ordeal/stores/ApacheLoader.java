package org.ordeal.stores;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ordeal.cluster.systems.ClassJar;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.stores.FileInventory.SizedPart;

/**
 * Lets a release of Apache RocketMQ load stores and serve all their queues, in one other JVM; see
 * {@link LoaderProgram}. Loading changes a store, so it takes only copies. For one thread.
 */
final class ApacheLoader {
  /** The user's settings that the broker gets. None of them names a path, a host or a class. */
  private static final String OF_FORMAT =
      "mappe[dr]FileSize\\w+|compaction\\w*MappedFileSize|maxHashSlotNum|maxIndexNum|messageDelayLevel"
          + "|enable(ConsumeQueueExt|Lmq|MultiDispatch|Compaction)|timer(WheelEnable|PrecisionMs)"
          + "|checkCRCOnRecover|recheckReputOffsetFromCq|commitLogRecoverMaxNum";

  private static final long SECONDS_FOR_EACH = 600;

  /**
   * A queue as the broker serves it.
   *
   * @param messages those that come intact, at their own offsets and with their own tags
   * @param end the offset of the next message
   */
  record ServedQueue(long messages, long end) {}

  /**
   * The outcome of one start.
   *
   * @param refusal why the broker did not start; empty if it did
   * @param queues by {@code TOPIC/QUEUE}
   * @param offsets by {@code GROUP@TOPIC/QUEUE}
   */
  record LoadedStore(
      String refusal,
      Map<String, ServedQueue> queues,
      Map<String, Long> offsets,
      Set<String> topics) {}

  private final List<Path> jars;
  private final Path directory;
  private final List<Path> jobs = new ArrayList<>();

  ApacheLoader(List<Path> jars, Path directory) throws IOException {
    this.jars = jars;
    this.directory = Files.createDirectories(directory).toAbsolutePath();
  }

  /** Adds a store, with the sizes of its files. */
  void add(StoreSource copy, Map<SizedPart, Long> sizes) throws IOException {
    Properties settings = new Properties();
    settings.put(
        "timerWheelEnable", String.valueOf(!NumberedFiles.list(copy.root(), "timer*").isEmpty()));
    sizes.forEach((part, size) -> settings.put(part.key, size.toString()));
    copy.properties()
        .forEach(
            (key, value) -> {
              if (key.matches(OF_FORMAT)) {
                settings.put(key, value);
              }
            });
    String log =
        copy.logFolders().stream()
            .map(folder -> folder.toAbsolutePath().toString())
            .collect(joining(","));
    settings.put("storePathRootDir", copy.root().toAbsolutePath().toString());
    settings.put("storePathCommitLog", log);
    Path ledger = copy.ledger();
    if (ledger != null) {
      String id = NumberedFiles.name(ledger).substring("dledger-".length());
      settings.put(
          "storePathCommitLog", copy.root().toAbsolutePath().resolve("commitlog").toString());
      settings.put("storePathDLedgerCommitLog", log);
      settings.put("enableDLegerCommitLog", "true");
      settings.put("dLegerGroup", "trial");
      settings.put("dLegerSelfId", id);
      settings.put("dLegerPeers", id + "-127.0.0.1:0");
    }
    Path job = directory.resolve(jobs.size() + ".properties");
    try (OutputStream out = Files.newOutputStream(job)) {
      settings.store(out, null);
    }
    jobs.add(job);
  }

  /**
   * Returns the outcomes in the order of the stores.
   *
   * @throws EnvironmentException if the release does not run here
   */
  List<LoadedStore> run() throws IOException, InterruptedException {
    Path program = ClassJar.cached(directory, ClassJar.own(LoaderProgram.class.getName()));
    String classPath =
        Stream.concat(Stream.of(program), jars.stream())
            .map(jar -> jar.toAbsolutePath().toString())
            .collect(joining(File.pathSeparator));
    List<String> command = new ArrayList<>(java(directory));
    command.addAll(List.of("-cp", classPath, LoaderProgram.class.getName()));
    jobs.forEach(job -> command.add(NumberedFiles.name(job)));
    Path console = directory.resolve("console.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().keySet().retainAll(List.of("PATH", "LANG", "LC_ALL", "LC_CTYPE"));
    builder.environment().put("ROCKETMQ_HOME", directory.toString());
    Process process = builder.redirectErrorStream(true).redirectOutput(console.toFile()).start();
    try {
      process.waitFor(SECONDS_FOR_EACH * jobs.size(), TimeUnit.SECONDS);
    } finally {
      process.destroyForcibly().waitFor();
    }
    List<LoadedStore> outcomes = new ArrayList<>();
    for (Path job : jobs) {
      Path answer = Path.of(job + LoaderProgram.ANSWER);
      if (!Files.exists(answer)) {
        String last =
            ConfigFile.text(console)
                .lines()
                .filter(line -> line.matches("\\S.*"))
                .reduce("", (_, line) -> line);
        throw new EnvironmentException(
            "The release gave no answer (exit code %d): %s".formatted(process.exitValue(), last));
      }
      outcomes.add(parse(Files.readAllLines(answer)));
    }
    return outcomes;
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
        "-Dtls.server.mode=disabled",
        "-Duser.home=" + home,
        "-Djava.io.tmpdir=" + home);
  }

  private static LoadedStore parse(List<String> lines) {
    Map<String, ServedQueue> queues = new HashMap<>();
    Map<String, Long> offsets = new HashMap<>();
    Set<String> topics = new HashSet<>();
    for (String line : lines) {
      String[] words = line.split("\t", -1);
      switch (words[0]) {
        case "queue" ->
            queues.put(
                words[1], new ServedQueue(Long.parseLong(words[2]), Long.parseLong(words[3])));
        case "offset" -> offsets.put(words[1], Long.valueOf(words[2]));
        case "topic" -> topics.add(words[1]);
        default -> {
          return new LoadedStore(line, Map.of(), Map.of(), Set.of());
        }
      }
    }
    return new LoadedStore("", queues, offsets, topics);
  }
}
