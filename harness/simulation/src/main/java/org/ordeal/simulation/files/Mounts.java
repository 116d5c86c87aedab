package org.ordeal.simulation.files;

import java.io.FileDescriptor;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.DiskModel.DiskFile;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * The files of one trial: all below its root directory. Other files, such as jars, belong to the
 * JVM, and the simulation leaves them alone.
 */
public final class Mounts {

  private static @Nullable Mounts present;

  private final String root;
  private final Map<String, DiskModel> disks = new LinkedHashMap<>();
  private final Map<Integer, OpenFile> open = new HashMap<>();
  private final Map<Long, Queue<byte[]>> listings = new HashMap<>();
  private final Mappings mappings = new Mappings();

  /**
   * A path of the trial.
   *
   * @param disk null if it is on no disk; such a file never fails and loses nothing
   * @param path relative to the disk
   */
  public record TrialPath(Mounts mounts, @Nullable DiskModel disk, String path) {

    /**
     * Returns the time of its last change in nanoseconds since 1970. Without a disk that is now,
     * unless a program has set an earlier time.
     *
     * @param realNanos that of the real file
     */
    public long modifiedNanos(long realNanos) {
      long now = Kernel.ORIGIN_MILLIS * 1_000_000 + SimulatedThread.caller().kernel().nanos();
      return disk == null ? Math.min(now, realNanos) : disk.modifiedNanos(path).orElse(now);
    }

    public long freeBytes() {
      return disk == null ? DiskModel.CAPACITY_BYTES : disk.freeBytes();
    }
  }

  private Mounts(Path root) {
    this.root = root.toString();
  }

  /** Begins a trial whose files lie below a directory. */
  public static void begin(Path root) {
    present = new Mounts(root);
  }

  public static void end() {
    present = null;
    WatchedMemory.forgetAll();
  }

  /** Returns the files of the trial; null for a caller outside the simulation. */
  public static @Nullable Mounts ofCaller() {
    return SimulatedThread.current() == null ? null : present;
  }

  /** Returns the files of the trial to a simulated thread. */
  public static Mounts present() {
    return Objects.requireNonNull(ofCaller(), "Only a simulated thread may call this.");
  }

  /** Puts a disk below an empty directory. */
  public void mount(Path directory, DiskModel disk) {
    disks.put(directory.toString(), disk);
  }

  public void unmount(Path directory) {
    disks.remove(directory.toString());
  }

  public Mappings mappings() {
    return mappings;
  }

  /** Looks a path up; null if it is none of the trial's, or the caller is not simulated. */
  public static @Nullable TrialPath find(String path) {
    Mounts mounts = ofCaller();
    if (mounts == null || !isWithin(path, mounts.root)) {
      return null;
    }
    String normal = path.contains("/.") ? Path.of(path).normalize().toString() : path;
    for (Map.Entry<String, DiskModel> mount : mounts.disks.entrySet()) {
      if (isWithin(normal, mount.getKey())) {
        int start = Math.min(normal.length(), mount.getKey().length() + 1);
        return new TrialPath(mounts, mount.getValue(), normal.substring(start));
      }
    }
    return new TrialPath(mounts, null, normal);
  }

  private static boolean isWithin(String path, String directory) {
    return path.startsWith(directory)
        && (path.length() == directory.length() || path.charAt(directory.length()) == '/');
  }

  /** Returns what a descriptor stands for; null as for {@link #find(String)}. */
  public static @Nullable OpenFile find(FileDescriptor descriptor) {
    Mounts mounts = ofCaller();
    return mounts == null ? null : mounts.open.get(JdkFiles.number(descriptor));
  }

  /** Records a descriptor that the calling process has just opened. */
  public void opened(
      FileDescriptor descriptor, @Nullable DiskModel disk, @Nullable DiskFile file, boolean sync) {
    open.put(JdkFiles.number(descriptor), new OpenFile(this, descriptor, disk, file, sync));
  }

  void closed(FileDescriptor descriptor) {
    open.remove(JdkFiles.number(descriptor));
  }

  /** Returns the next name of an open directory in sorted order, whatever the file system is. */
  public byte @Nullable [] nextEntry(long directory) throws Exception {
    Queue<byte[]> names = listings.get(directory);
    if (names == null) {
      names = new ArrayDeque<>();
      for (byte[] name; (name = JdkFiles.nextEntry(directory)) != null; ) {
        names.add(name);
      }
      names = new ArrayDeque<>(names.stream().sorted(Arrays::compare).toList());
      listings.put(directory, names);
    }
    return names.poll();
  }

  public void closedDirectory(long directory) {
    listings.remove(directory);
  }
}
