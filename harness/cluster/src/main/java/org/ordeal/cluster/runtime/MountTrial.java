package org.ordeal.cluster.runtime;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.FuseSupport;
import org.ordeal.faults.disk.FuseSupport.Mechanism;
import org.ordeal.faults.disk.daemon.DiskDaemon;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;

/**
 * Finds out whether fault disks work here: mounts one, writes to it, lists it and syncs it. That is
 * done once in a JVM, and takes about a second. Thread-safe.
 */
public final class MountTrial {
  private static final Supplier<FuseSupport> OUTCOME = Suppliers.memoize(MountTrial::run);

  private MountTrial() {}

  /**
   * Returns the ability of this machine and user to mount, with the real error if there is none.
   */
  public static FuseSupport fuse() {
    return OUTCOME.get();
  }

  private static FuseSupport run() {
    FuseSupport parts = FuseSupport.probe();
    if (!parts.available()) {
      return parts;
    }
    Teardown teardown = new Teardown();
    try {
      Path scratch = Files.createTempDirectory("ordeal-trial-");
      teardown.add(() -> FileTree.discard(scratch));
      // AppArmor lets the helper mount only below certain folders.
      Path parent =
          parts.mechanism() == Mechanism.FUSERMOUNT ? Machine.scratchInWorkspace() : scratch;
      teardown.add(() -> FileTree.discard(parent));
      try {
        use(scratch, Files.createDirectory(parent.resolve("store")));
        return parts;
      } catch (IOException refused) {
        if (Thread.currentThread().isInterrupted()) {
          throw new EnvironmentException("The trial of a fault disk was interrupted.", refused);
        }
        return new FuseSupport(parts.mechanism(), List.of(explain(refused, scratch)));
      }
    } catch (IOException e) {
      throw new EnvironmentException("No temporary folder can be made: %s.".formatted(e), e);
    } finally {
      teardown.run();
    }
  }

  private static void use(Path scratch, Path mountPoint) throws IOException {
    try (DiskDaemon daemon = DiskDaemon.start(scratch, true)) {
      daemon.control().create(DiskOptions.of("trial", scratch.resolve("disk"), mountPoint));
      Path file = Files.writeString(mountPoint.resolve("file"), "trial");
      FileTree.sync(mountPoint);
      if (!FileTree.files(mountPoint).equals(List.of(file))) {
        throw new IOException("The disk does not list the file that was written to it.");
      }
    }
  }

  private static String explain(IOException refused, Path scratch) throws IOException {
    Path log = scratch.resolve("disk-daemon.log");
    List<String> printed = Files.exists(log) ? Files.readAllLines(log) : List.of();
    // The helper's own words name the cause; our message about its exit code cannot.
    String error =
        printed.stream()
            .filter(line -> line.matches("\\S*fusermount3?: .*"))
            .findFirst()
            .orElse(String.valueOf(refused.getMessage()));
    return ("A fault disk could not be mounted and used: %s. Start a container with --device /dev/fuse"
            + " --cap-add SYS_ADMIN --security-opt apparmor=unconfined, as a user that has a name."
            + " Where AppArmor confines fusermount3, work in a folder below /home or /tmp.")
        .formatted(error.replaceFirst("\\.$", ""));
  }
}
