package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.EnvironmentException;

/** Checks a machine and reports what can run on it. Leaves nothing behind. */
public final class Doctor {

  // Three brokers, three NameServers and two client nodes.
  private static final long COMFORTABLE_MEBIBYTES = 1600;

  private Doctor() {}

  /** State of a prerequisite. */
  public enum Health implements Labeled {
    /** Available. */
    OK,
    /** Not available, so that some feature cannot run. */
    MISSING,
    /** Not available, so that nothing can run. */
    FATAL,
    /** Available, but barely sufficient. */
    TIGHT
  }

  /**
   * Diagnosis of one prerequisite.
   *
   * @param subject the prerequisite
   * @param state how it is
   * @param message what was seen, and what to do where something is missing
   */
  public record Diagnosis(String subject, Health state, String message) {

    /** Returns the result for something that is in order. */
    public static Diagnosis ok(String subject, String message) {
      return new Diagnosis(subject, Health.OK, message);
    }

    /** Returns the result for something that is missing, but that only some runs need. */
    public static Diagnosis missing(String subject, String message) {
      return new Diagnosis(subject, Health.MISSING, message);
    }
  }

  /** Checks all prerequisites except the simulation and container engines. */
  public static List<Diagnosis> examine() {
    return List.of(
        java(),
        brokerJvm(),
        linux(),
        addresses(),
        memory(),
        cache(Machine.cache("slots")),
        wrapper(ChildWrapper.SETSID),
        wrapper(ChildWrapper.SETPRIV),
        reference(),
        faultDisk(),
        clockLibrary(NodeClock.available()));
  }

  /** The launcher starts no other release than the one that the simulation knows. */
  private static Diagnosis java() {
    return Diagnosis.ok(
        "JDK", "Java %s in %s.".formatted(Runtime.version(), System.getProperty("java.home")));
  }

  private static Diagnosis linux() {
    Optional<String> missing = Runtimes.named("process").missing();
    return new Diagnosis(
        "process runtime",
        missing.isEmpty() ? Health.OK : Health.FATAL,
        missing.orElse(
            "%s %s, %d processors."
                .formatted(
                    System.getProperty("os.name"),
                    System.getProperty("os.version"),
                    Runtime.getRuntime().availableProcessors())));
  }

  private static Diagnosis addresses() {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.200.0.9"), 0));
      return Diagnosis.ok("loopback", "Every address of 127.0.0.0/8 answers.");
    } catch (IOException e) {
      return new Diagnosis(
          "loopback",
          Health.FATAL,
          "127.200.0.9 cannot be listened on (%s); the process runtime needs all of 127.0.0.0/8."
              .formatted(e.getMessage()));
    }
  }

  private static Diagnosis memory() {
    long available = Machine.availableMebibytes().orElse(-1L);
    if (available < 0) {
      return new Diagnosis("memory", Health.TIGHT, "/proc/meminfo cannot be read.");
    }
    boolean enough = available >= COMFORTABLE_MEBIBYTES;
    return new Diagnosis(
        "memory",
        enough ? Health.OK : Health.TIGHT,
        "%,d MiB available; a cluster of 3 brokers, 3 NameServers and 2 clients takes about %,d MiB."
            .formatted(available, COMFORTABLE_MEBIBYTES));
  }

  static Diagnosis cache(Path directory) {
    try {
      Files.delete(Files.createTempFile(Files.createDirectories(directory), "doctor", null));
      return Diagnosis.ok("cache", directory.getParent() + " can be written.");
    } catch (IOException e) {
      return new Diagnosis(
          "cache",
          Health.FATAL,
          "%s cannot be written (%s). Set XDG_CACHE_HOME to a folder that you can write to."
              .formatted(directory, e));
    }
  }

  private static Diagnosis brokerJvm() {
    return Diagnosis.ok("JVM of brokers", BrokerJvm.chosen().description() + ".");
  }

  private static Diagnosis wrapper(ChildWrapper wrapper) {
    String program = wrapper.words().getFirst();
    return wrapper
        .failure()
        .map(
            error ->
                new Diagnosis(
                    program,
                    Health.TIGHT,
                    "It fails (%s), so nodes start without it, and the next command cleans up. With util-linux 2.33 or newer, %s."
                        .formatted(error, wrapper.benefit())))
        .orElse(Diagnosis.ok(program, "With it, " + wrapper.benefit() + "."));
  }

  private static Diagnosis reference() {
    try {
      SystemUnderTest system = Systems.resolve("reference", line -> {});
      return Diagnosis.ok(
          "reference broker", "Built, SHA-256 %s.".formatted(system.digest().substring(0, 12)));
    } catch (EnvironmentException e) {
      return Diagnosis.missing("reference broker", String.valueOf(e.getMessage()));
    }
  }

  static Diagnosis clockLibrary(boolean built) {
    return built
        ? Diagnosis.ok("clock library", "Built: clock faults can be injected.")
        : Diagnosis.missing(
            "clock library",
            "Not in this build, so 'mixed' leaves clock faults out, and proxies, RocketMQ 4 and"
                + " Apache's masters with slaves cannot run as processes. Install a C compiler (GCC 16), then"
                + " run 'ORDEAL_BUILD=always ./ordeal doctor'.");
  }

  private static Diagnosis faultDisk() {
    FuseSupport support = MountTrial.fuse();
    return support.available()
        ? Diagnosis.ok(
            "fault disk",
            "A disk was mounted, listed and synced: power loss and disk faults can be injected.")
        : Diagnosis.missing("fault disk", support.reason());
  }
}
