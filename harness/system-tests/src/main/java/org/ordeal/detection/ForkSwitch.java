package org.ordeal.detection;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the servers of a shared build which forks are on. Runs in their JVMs, from the first jar in
 * {@code lib/}, and so uses no other class of Ordeal. Finds the build by that jar, since the JVM
 * that recovers crash images has only the class path of a server. Thread-safe.
 */
public final class ForkSwitch {
  /** File in the build: the names of the forks that are on. It is part of the build's digest. */
  static final String ON = "conf/forks";

  /** Directory in the build: an entry for each fork whose code has run. */
  static final String RAN = "ran";

  private static final Path LIB =
      Path.of(
              URI.create(
                  ForkSwitch.class.getProtectionDomain().getCodeSource().getLocation().toString()))
          .resolveSibling("");
  private static final List<String> NAMES = read();
  private static final Set<String> RECORDED = ConcurrentHashMap.newKeySet();

  private ForkSwitch() {}

  private static List<String> read() {
    try {
      return List.of(Files.readString(LIB.resolveSibling(ON)).split("\\s+"));
    } catch (IOException e) {
      throw new IllegalStateException("Forks run only in the directory of their build.", e);
    }
  }

  /**
   * Returns whether a fork is on. If so, records that its code runs, before it can do harm.
   *
   * @throws IOException if the record cannot be written
   */
  public static boolean enters(String fork) throws IOException {
    boolean on = NAMES.contains(fork);
    if (on && !RECORDED.contains(fork)) {
      Files.createDirectories(LIB.resolveSibling(RAN).resolve(fork));
      RECORDED.add(fork);
    }
    return on;
  }
}
