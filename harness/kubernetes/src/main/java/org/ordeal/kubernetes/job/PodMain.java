package org.ordeal.kubernetes.job;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.CarriedSystem;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.ExitCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * Process 1 of a Job's pod: runs {@code ordeal} as a child process, and hands out its results.
 *
 * <p>With arguments it runs them at once, and copies the results to {@value #CLAIM}. Without, it
 * serves {@link PodLink} on the loopback address of the pod. If no request comes for a minute, the
 * user's command is gone: the child is stopped, and the Job ends.
 *
 * <p>In arguments, {@code {shard}} stands for the pod's number from 1, and {@code {shard+N}} for
 * that number plus N.
 */
public final class PodMain {

  /** Folder of the pod into which the command must write. */
  public static final String RESULTS = "/data/results";

  /** Folder of the pod that has the files which the user's command sends. */
  public static final String INPUT = "/data/input";

  static final String CLAIM = "/results";
  static final String TOKEN = "ORDEAL_POD_TOKEN";
  static final String ORDER = "order.json";
  static final int PORT = 7399;

  private static final Duration LEASE = Duration.ofSeconds(60);
  private static final Pattern SHARD = Pattern.compile("\\{shard(?:\\+(-?\\d+))?}");
  private static final Path WORK = Path.of("/data");

  /** The command of a pod, with the variables that it gets. */
  record PodCommand(List<String> arguments, Map<String, String> environment) {}

  /**
   * The answer to {@code /state}.
   *
   * @param lines of output, from the number that was asked for
   * @param exitCode null until the command has ended and all its lines are there
   */
  record PodState(boolean started, List<OutputLine> lines, @Nullable Integer exitCode) {}

  /** A line of standard output, or else of standard error. */
  record OutputLine(boolean result, String text) {}

  private final ObjectMapper json = StableJson.mapper().build();
  private final int shard = Integer.parseInt(System.getenv("JOB_COMPLETION_INDEX")) + 1;
  private final List<OutputLine> lines = new ArrayList<>();

  /** Size and time of each file as the user has it, and as the last archive had it. */
  private final Map<String, String> received = new HashMap<>();

  private final Map<String, String> sent = new HashMap<>();
  private long lastArchive = -1;
  private volatile long askedNanos = System.nanoTime();
  private volatile boolean answering;
  private volatile boolean released;
  private volatile @Nullable Process child;
  private volatile @Nullable Integer exitCode;

  private PodMain() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    PodMain pod = new PodMain();
    System.exit(arguments.length == 0 ? pod.serve() : pod.runAlone(List.of(arguments)));
  }

  static List<String> ofShard(List<String> arguments, int shard) {
    return arguments.stream()
        .map(SHARD::matcher)
        .map(
            word ->
                word.replaceAll(
                    found ->
                        ""
                            + (shard
                                + Long.parseLong(found.group(1) == null ? "0" : found.group(1)))))
        .toList();
  }

  private int runAlone(List<String> arguments) throws IOException, InterruptedException {
    Path kept = Path.of(CLAIM, "shard-" + shard);
    Path archive = WORK.resolve("results.zip");
    Archives.pack(Archives.list(kept, false), archive);
    Archives.unpack(archive, Path.of(RESULTS));
    start(new PodCommand(arguments, Map.of()));
    while (true) {
      Thread.sleep(Duration.ofSeconds(2));
      Integer code = exitCode;
      Archives.unpack(changes(lastArchive + 1), kept);
      if (code != null) {
        return code;
      }
    }
  }

  private int serve() throws IOException, InterruptedException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT), 0);
    server.createContext("/", this::answer);
    server.start();
    while (!released && (answering || System.nanoTime() - askedNanos < LEASE.toNanos())) {
      Thread.sleep(200);
    }
    server.stop(1);
    if (released) {
      return 0;
    }
    System.err.println("The command that started this Job is gone: stopping.");
    Process running = child;
    if (running != null) {
      running.toHandle().destroy();
      running.waitFor(20, TimeUnit.SECONDS);
    }
    return ExitCode.INCONCLUSIVE.number();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
      if (!MessageDigest.isEqual(bytes(token), bytes(System.getenv(TOKEN)))) {
        exchange.sendResponseHeaders(403, -1);
        return;
      }
      answering = true;
      String number = exchange.getRequestURI().getQuery();
      Process running = child;
      switch (exchange.getRequestURI().getPath()) {
        case "/input" -> {
          byte[] piece = exchange.getRequestBody().readAllBytes();
          try (RandomAccessFile file = new RandomAccessFile(WORK + "/input.zip", "rw")) {
            file.seek(Long.parseLong(number));
            file.write(piece);
            file.setLength(file.getFilePointer());
          }
          exchange.sendResponseHeaders(200, -1);
          return;
        }
        case "/start" -> {
          Path archive = WORK.resolve("input.zip");
          if (running == null) {
            Archives.unpack(archive, WORK);
            start(json.readValue(WORK.resolve(ORDER).toFile(), PodCommand.class));
          }
          Files.delete(archive);
        }
        case "/files" -> {
          Path archive = changes(Long.parseLong(number));
          exchange.sendResponseHeaders(200, Files.size(archive));
          Files.copy(archive, exchange.getResponseBody());
          return;
        }
        case "/stop" -> Stream.ofNullable(running).forEach(one -> one.toHandle().destroy());
        case "/release" -> released = true;
        default -> {}
      }
      byte[] state = json.writeValueAsBytes(state(Integer.parseInt(number)));
      exchange.sendResponseHeaders(200, state.length);
      exchange.getResponseBody().write(state);
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    } finally {
      if (answering) {
        askedNanos = System.nanoTime();
      }
      answering = false;
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private synchronized PodState state(int firstLine) {
    return new PodState(
        child != null, List.copyOf(lines.subList(firstLine, lines.size())), exitCode);
  }

  /**
   * Packs the files that the user lacks.
   *
   * @param number of the archive; the same number again means that the last one did not arrive
   */
  private Path changes(long number) throws IOException {
    if (number != lastArchive) {
      received.putAll(sent);
    }
    lastArchive = number;
    sent.clear();
    Map<String, Path> files = Archives.list(Path.of(RESULTS), exitCode == null);
    files.forEach(
        (name, file) ->
            sent.put(name, file.toFile().length() + " " + file.toFile().lastModified()));
    files.keySet().removeIf(name -> String.valueOf(sent.get(name)).equals(received.get(name)));
    Path archive = WORK.resolve("results.zip");
    Archives.pack(files, archive);
    return archive;
  }

  private void start(PodCommand podCommand) throws IOException {
    Files.createDirectories(Path.of(RESULTS));
    // The names of the image's jars begin with their place on the class path.
    List<String> jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .sorted()
            .toList();
    List<String> command =
        new ArrayList<>(
            List.of(
                Machine.java(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dordeal.home=/app",
                "-Duser.home=" + WORK,
                "-Dslf4j.internal.verbosity=ERROR",
                // A pod comes back under its name at another address.
                "-Dsun.net.inetaddr.ttl=1",
                "-Dsun.net.inetaddr.negative.ttl=1",
                "-cp",
                String.join(File.pathSeparator, jars),
                "org.ordeal.cli.Main"));
    command.addAll(ofShard(podCommand.arguments(), shard));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(podCommand.environment());
    builder.environment().put(CarriedSystem.VARIABLE, INPUT + "/system");
    Process process = builder.start();
    child = process;
    Thread errors = Thread.ofPlatform().start(() -> collect(process.errorReader(), false));
    Thread.ofPlatform()
        .start(
            () -> {
              collect(process.inputReader(), true);
              try {
                errors.join();
                exitCode = process.waitFor();
              } catch (InterruptedException never) {
                exitCode = ExitCode.INTERNAL.number();
              }
            });
  }

  private void collect(BufferedReader output, boolean result) {
    output
        .lines()
        .forEach(
            line -> {
              System.out.println(line);
              synchronized (this) {
                lines.add(new OutputLine(result, line));
              }
            });
  }
}
