package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.PlannedNode;
import org.ordeal.faults.WallClock;
import org.ordeal.history.NodeKind;
import org.ordeal.model.failure.EnvironmentException;

/**
 * A wall clock of a node's own: a small library, loaded before all others, adds to every reading
 * what a file of five numbers says ({@code src/main/c/clock.c}). Programs that are linked
 * statically or ask the kernel themselves do not notice it; a JVM does.
 */
public record NodeClock(Path control) implements WallClock {

  private static final String LIBRARY = "libordealclock.so";
  private static final String CONTROL = "clock";
  private static final int LENGTH = 5 * Long.BYTES;
  private static final int READINGS = 3 * Long.BYTES;

  /** Returns whether a library for this machine is part of this build. */
  public static boolean available() {
    return System.getProperty("os.name").equals("Linux")
        && NodeClock.class.getResource(resource()) != null;
  }

  private static String resource() {
    return "/org/ordeal/cluster/libordealclock-%s.so".formatted(System.getProperty("os.arch"));
  }

  /**
   * Writes the library and its file into a node's directory.
   *
   * @return null for a client node, and where the launch asks for no clocks
   * @throws EnvironmentException where they cannot be written, or there is no library
   */
  public static @Nullable NodeClock of(
      ClusterRuntime.Launch launch, PlannedNode member, Path directory) {
    if (!launch.provisions().clocks() || member.kind() == NodeKind.CLIENT) {
      return null;
    }
    try {
      install(directory);
      Path control = directory.resolve(CONTROL);
      Files.write(control, new byte[LENGTH]);
      return new NodeClock(control);
    } catch (IOException e) {
      throw new EnvironmentException(
          "%s could not be given a clock of its own: %s.".formatted(member.name(), e.getMessage()),
          e);
    }
  }

  /** Writes the library into a node's directory. */
  static void install(Path directory) throws IOException {
    try (InputStream library = NodeClock.class.getResourceAsStream(resource())) {
      if (library == null) {
        throw new IOException(
            "there is no %s in this build; build Ordeal with a C compiler".formatted(resource()));
      }
      Files.write(Files.createDirectories(directory).resolve(LIBRARY), library.readAllBytes());
    }
  }

  /**
   * Writes the library into the working directory of a process, and returns the variables with
   * which its servers listen on one address in place of all.
   *
   * @param address of IPv4, as numbers
   */
  public static Map<String, String> binding(Path directory, String address) throws IOException {
    install(directory);
    // LD_PRELOAD cannot name a path with spaces or colons.
    return Map.of("LD_PRELOAD", "./" + LIBRARY, "ORDEAL_BIND", address);
  }

  /**
   * Returns the variables with which any dynamically linked program resolves names by its {@link
   * HostsFile}, once {@link #binding} has written the library.
   */
  public static Map<String, String> network(Path directory) {
    // A start script may change its directory. Before glibc 2.34, dlsym is in libdl.
    String home = directory.toString().matches(".*[ :].*") ? "." : directory.toString();
    return Map.of(
        "LD_PRELOAD",
        home + "/" + LIBRARY + ":libdl.so.2",
        "ORDEAL_HOSTS",
        directory.resolve(HostsFile.NAME).toString(),
        "GODEBUG",
        "netdns=cgo");
  }

  /** Returns whether a process is seen to run without the library. */
  public static boolean isMissingIn(long pid) {
    try {
      return !Files.readString(Path.of("/proc/" + pid + "/maps")).contains(LIBRARY);
    } catch (IOException ended) {
      return false;
    }
  }

  /**
   * Returns the variables that a node's process needs.
   *
   * @param directory the node's directory as the process sees it
   */
  public static Map<String, String> environment(Path directory) {
    return Map.of(
        "LD_PRELOAD", directory.resolve(LIBRARY).toString(),
        "ORDEAL_CLOCK", directory.resolve(CONTROL).toString());
  }

  @Override
  public void shift(long offsetMillis, long driftPerMillion) throws FaultException {
    // The JVM's own monotonic clock is the one that the library reads.
    ByteBuffer numbers =
        ByteBuffer.allocate(READINGS)
            .order(ByteOrder.nativeOrder())
            .putLong(TimeUnit.MILLISECONDS.toNanos(offsetMillis))
            .putLong(driftPerMillion)
            .putLong(System.nanoTime())
            .flip();
    try (FileChannel file = FileChannel.open(control, StandardOpenOption.WRITE)) {
      file.write(numbers, 0);
    } catch (IOException e) {
      throw new FaultException(
          "The clock could not be shifted by %s: %s.".formatted(control, e.getMessage()), e);
    }
  }

  @Override
  public long shiftedReadings() throws FaultException {
    try (FileChannel file = FileChannel.open(control, StandardOpenOption.READ)) {
      ByteBuffer number = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
      file.read(number, READINGS);
      return number.flip().getLong();
    } catch (IOException e) {
      throw new FaultException(
          "The clock of %s could not be asked: %s.".formatted(control, e.getMessage()), e);
    }
  }
}
