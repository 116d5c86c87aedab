package org.ordeal.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Throttle;

/**
 * A control group of our own with a quota of processor time, versions 1 and 2. Needs the right to
 * make one, which root usually has.
 *
 * @param home the group that processes came from
 */
record CpuQuota(Path group, Path home) implements Throttle {

  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final String PREFIX = "ordeal-cpu-";
  private static final long PERIOD_MICROS = 100_000;

  /** The file to which a process id is written to move the process into a group. */
  private static final String MEMBERS = "cgroup.procs";

  /**
   * Makes a group; empty where this user cannot.
   *
   * @param name of the node, for those who look at the groups of a machine
   */
  static Optional<CpuQuota> make(String name, double share) {
    Optional<Path> hierarchy = hierarchy();
    if (hierarchy.isEmpty()) {
      return Optional.empty();
    }
    removeEmpty(hierarchy.get());
    Path group =
        hierarchy
            .get()
            .resolve(
                "%s%s-%d-%x"
                    .formatted(PREFIX, name, ProcessHandle.current().pid(), System.nanoTime()));
    try {
      Files.createDirectory(group);
      long quota = Math.max(1_000, Math.round(share * PERIOD_MICROS));
      if (Files.exists(group.resolve("cpu.max"))) {
        Files.writeString(group.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
      } else {
        Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
        Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quota));
      }
      return Optional.of(new CpuQuota(group, home(hierarchy.get())));
    } catch (IOException notAllowed) {
      remove(group);
      return Optional.empty();
    }
  }

  /** Returns the hierarchy that has the controller of processors. */
  private static Optional<Path> hierarchy() {
    return Stream.of(ROOT.resolve("cpu"), ROOT.resolve("cpu,cpuacct"), ROOT)
        .filter(Files::isWritable)
        .filter(path -> Files.exists(path.resolve(MEMBERS)))
        .findFirst();
  }

  /** Returns the harness's group, which its nodes inherit. */
  private static Path home(Path hierarchy) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      // Such as "1:cpu,cpuacct:/user.slice", or "0::/user.slice" in version 2.
      List<String> parts = List.of(line.split(":", 3));
      boolean ours =
          hierarchy.equals(ROOT)
              ? parts.get(1).isEmpty()
              : List.of(parts.get(1).split(",")).contains("cpu");
      Path home = hierarchy.resolve(parts.getLast().substring(1));
      if (ours && Files.exists(home.resolve(MEMBERS))) {
        return home;
      }
    }
    return hierarchy;
  }

  /** Removes groups that a killed harness left; the kernel refuses to remove one in use. */
  private static void removeEmpty(Path hierarchy) {
    try (Stream<Path> groups = Files.list(hierarchy)) {
      groups
          .filter(path -> path.getFileName().toString().startsWith(PREFIX))
          .forEach(CpuQuota::remove);
    } catch (IOException unreadable) {
      // This user has nothing to clean up.
    }
  }

  private static void remove(Path group) {
    try {
      Files.deleteIfExists(group);
    } catch (IOException inUse) {
      // The next creation of a group tries again.
    }
  }

  /** Puts a process and all its threads under the quota. */
  void add(long pid) throws IOException {
    Files.writeString(group.resolve(MEMBERS), Long.toString(pid));
  }

  /** Adds a process, unless the quota was ended. */
  void addIfActive(long pid) throws IOException {
    if (Files.exists(group)) {
      add(pid);
    }
  }

  @Override
  public String means() {
    return "by a quota of its control group";
  }

  @Override
  public long waits() {
    try {
      return Files.readAllLines(group.resolve("cpu.stat")).stream()
          .filter(line -> line.startsWith("nr_throttled "))
          .mapToLong(line -> Long.parseLong(line.substring("nr_throttled ".length()).strip()))
          .findFirst()
          .orElse(0);
    } catch (IOException gone) {
      return 0;
    }
  }

  /** Moves the processes back; only a group without any can be removed. */
  @Override
  public void end() throws FaultException {
    if (!Files.exists(group)) {
      return;
    }
    try {
      for (String pid : members()) {
        try {
          Files.writeString(home.resolve(MEMBERS), pid);
        } catch (IOException e) {
          if (members().contains(pid)) {
            throw e;
          }
          // It has ended meanwhile.
        }
      }
    } catch (IOException e) {
      throw new FaultException(
          "The quota of processor time in %s could not be lifted: %s."
              .formatted(group, e.getMessage()),
          e);
    }
    remove(group);
  }

  private List<String> members() throws IOException {
    return Files.readAllLines(group.resolve(MEMBERS));
  }
}
