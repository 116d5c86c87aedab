package org.ordeal.faults.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ability of this machine and user to mount a fault disk, and the missing parts if there is none.
 *
 * @param mechanism how a disk would be mounted
 * @param missing one sentence for each thing that is missing and what to do about it; empty if a
 *     disk can be mounted
 */
public record FuseSupport(Mechanism mechanism, List<String> missing) {

  private static final int CAP_SYS_ADMIN = 21;
  private static final List<String> HELPER_DIRECTORIES =
      List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin");

  /** Ways to mount. */
  public enum Mechanism {
    /** mount(2), for which one must be root (CAP_SYS_ADMIN). */
    MOUNT,
    /** The set-uid helper {@code fusermount3}. */
    FUSERMOUNT,
    NONE
  }

  public FuseSupport {
    missing = List.copyOf(missing);
  }

  /** Returns whether a disk can be mounted. */
  public boolean available() {
    return missing.isEmpty();
  }

  /** All that is missing, as one line. */
  public String reason() {
    return available() ? "FUSE is available" : String.join(" ", missing);
  }

  /** Looks at this machine; opens {@code /dev/fuse}, mounts nothing. */
  public static FuseSupport probe() {

    List<String> missing = new ArrayList<>();
    if (!"Linux".equals(System.getProperty("os.name"))) {
      missing.add("Fault disks need Linux; this is " + System.getProperty("os.name") + ".");
      return new FuseSupport(Mechanism.NONE, missing);
    }
    Path device = Path.of("/dev/fuse");
    if ("off".equals(System.getenv("ORDEAL_FUSE"))) {
      missing.add("ORDEAL_FUSE=off forbids fault disks: unset this variable.");
    } else if (!Files.exists(device)) {
      missing.add(
          "There is no /dev/fuse: load the kernel module (modprobe fuse), or start the container"
              + " with --device /dev/fuse --cap-add SYS_ADMIN.");
    } else {
      try (RandomAccessFile opened = new RandomAccessFile(device.toFile(), "rw")) {
        opened.getFD();
      } catch (IOException e) {
        missing.add(
            "/dev/fuse can not be opened ("
                + e.getMessage()
                + "): give this user read and write access.");
      }
    }
    Mechanism mechanism = Mechanism.NONE;
    if (mayMount()) {
      mechanism = Mechanism.MOUNT;
    } else if (helper() != null) {
      mechanism = Mechanism.FUSERMOUNT;
    } else {
      missing.add(
          "This user may not mount and there is no fusermount3: install the package fuse3, or run"
              + " as root.");
    }
    return new FuseSupport(mechanism, missing);
  }

  /** The set-uid helper, or null if there is none. */
  public static @Nullable Path helper() {
    List<String> directories = new ArrayList<>(HELPER_DIRECTORIES);
    String path = System.getenv("PATH");
    if (path != null) {
      directories.addAll(List.of(path.split(":")));
    }
    directories.removeIf(String::isEmpty);
    return Stream.of("fusermount3", "fusermount")
        .flatMap(name -> directories.stream().map(directory -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .findFirst()
        .orElse(null);
  }

  private static boolean mayMount() {
    try {
      return (capabilities() >>> CAP_SYS_ADMIN & 1) == 1;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the effective capabilities of this thread, one bit each. */
  public static long capabilities() throws IOException {
    String status = Files.readString(Path.of("/proc/thread-self/status"));
    Matcher line = Pattern.compile("(?m)^CapEff:\\s*(\\w+)").matcher(status);
    return line.find() ? Long.parseUnsignedLong(line.group(1), 16) : 0;
  }
}
