package org.ordeal.faults.disk.comparison;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.faults.disk.libc.CrashCalls;
import org.ordeal.faults.disk.libc.Libc;
import org.ordeal.faults.disk.libc.MountCalls;
import org.ordeal.faults.disk.libc.PathBytes;

/**
 * A real file system on a loop device, which its own shutdown call cuts.
 *
 * <p>Image and mount point lie in a directory that names the process that made it, so that the next
 * one can take them away if that process was killed. The kernel frees the loop device with its
 * mount.
 */
final class LoopDisk implements ComparedDisk {
  /** {@code *_GOING_FLAGS_NOLOGFLUSH}: not even the journal is written. */
  private static final int WITHOUT_LOG = 2;

  private static final String PREFIX = "ordeal-comparison-";
  private static final Pattern OWNER = Pattern.compile(PREFIX + "([0-9]+)-.*");
  private static final int UMOUNT_TRIES = 200;
  private static final int UMOUNT_PAUSE_MILLIS = 20;

  private final RealFileSystem kind;
  private final Path directory;
  private final Path image;
  private final Path mountPoint;
  private final Thread atExit = new Thread(this::abandon, "unmount-compared-disk");

  private LoopDisk(RealFileSystem kind, Path directory) {
    this.kind = kind;
    this.directory = directory;
    this.image = directory.resolve("image");
    this.mountPoint = directory.resolve("mount");
  }

  /** Formats and mounts one. Root only. */
  static LoopDisk mount(RealFileSystem kind) throws IOException {
    sweep();
    Path directory = Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-");
    LoopDisk disk = new LoopDisk(kind, directory);
    Runtime.getRuntime().addShutdownHook(disk.atExit);
    try {
      Files.createDirectory(disk.mountPoint);
      try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
        file.setLength((long) kind.mebibytes() << 20);
      }
      List<String> format = new ArrayList<>(List.of("mkfs." + kind.type()));
      format.addAll(kind.formatting());
      format.add(disk.image.toString());
      run(format);
      disk.mount();
      return disk;
    } catch (IOException | RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  private void mount() throws IOException {
    run(
        List.of(
            "mount",
            "-t",
            kind.type(),
            "-o",
            kind.mounting(),
            image.toString(),
            mountPoint.toString()));
  }

  @Override
  public Path mountPoint() {
    return mountPoint;
  }

  @Override
  public void sync() throws IOException {
    run(List.of("sync", "-f", mountPoint.toString()));
  }

  @Override
  public void cut() throws IOException {
    int fd = Libc.open(PathBytes.bytesOf(mountPoint.toString()), Libc.O_CLOEXEC, 0);
    Workspace.check(fd, "open " + mountPoint);
    int down = CrashCalls.shutDown(fd, WITHOUT_LOG);
    Libc.close(fd);
    Workspace.check(down, "shut " + kind.type() + " down");
  }

  @Override
  public void restart() throws IOException {
    unmount(mountPoint);
    mount();
  }

  private static void unmount(Path mountPoint) throws IOException {
    String path = PathBytes.bytesOf(mountPoint.toString());
    int result = MountCalls.umount2(path, 0);
    // The kernel lets go of files a moment after they were closed.
    for (int i = 0; result != 0 && i < UMOUNT_TRIES; i++) {
      try {
        TimeUnit.MILLISECONDS.sleep(UMOUNT_PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
      result = MountCalls.umount2(path, 0);
    }
    Workspace.check(result, "unmount " + mountPoint);
  }

  @Override
  public void close() throws IOException {
    Runtime.getRuntime().removeShutdownHook(atExit);
    remove(directory);
  }

  private void abandon() {
    try {
      remove(directory);
    } catch (IOException e) {
      System.err.println("Left behind: " + directory + ": " + e.getMessage());
    }
  }

  /** Takes away what killed processes left; returns the directories. */
  static List<Path> sweep() throws IOException {
    List<Path> left;
    try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      left = all.filter(LoopDisk::isAbandoned).toList();
    }
    for (Path directory : left) {
      remove(directory);
    }
    return left;
  }

  private static boolean isAbandoned(Path directory) {
    Matcher owner = OWNER.matcher(directory.getFileName().toString());
    return owner.matches() && ProcessHandle.of(Long.parseLong(owner.group(1))).isEmpty();
  }

  private static void remove(Path directory) throws IOException {
    Path mountPoint = directory.resolve("mount");
    if (isMounted(mountPoint)) {
      unmount(mountPoint);
    }
    Files.deleteIfExists(mountPoint);
    Files.deleteIfExists(directory.resolve("image"));
    Files.deleteIfExists(directory);
  }

  static boolean isMounted(Path mountPoint) throws IOException {
    return Files.readString(Path.of("/proc/self/mountinfo")).contains(" " + mountPoint + " ");
  }

  private static void run(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (process.waitFor() != 0) {
        throw new IOException(String.join(" ", command) + ": " + output.strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted: " + String.join(" ", command), e);
    }
  }
}
