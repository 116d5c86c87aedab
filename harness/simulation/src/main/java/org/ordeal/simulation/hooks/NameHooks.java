package org.ordeal.simulation.hooks;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.DiskModel;
import org.ordeal.simulation.files.DiskModel.Creation;
import org.ordeal.simulation.files.DiskModel.DiskError;
import org.ordeal.simulation.files.DiskModel.DiskFile;
import org.ordeal.simulation.files.JdkFiles;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.files.Mounts.TrialPath;

/** Tells a disk of the calls about names and attributes, from {@code java.io} and from NIO. */
public final class NameHooks {

  private static final int CROSS_DEVICE = 18;

  /** {@code FileSystem.SPACE_TOTAL}. */
  private static final int TOTAL_SPACE = 0;

  private NameHooks() {}

  private interface ModelCall {
    void make(DiskModel disk, String path) throws DiskError;
  }

  private interface RealCall<E extends Exception> {
    boolean make() throws E;
  }

  private static <E extends Exception> boolean change(
      TrialPath found, ModelCall model, RealCall<E> real) throws DiskError, E {
    DiskModel disk = found.disk();
    if (disk == null) {
      return real.make();
    }
    model.make(disk, found.path());
    boolean done = real.make();
    disk.finishCall();
    return done;
  }

  /** Makes a call of {@code java.io.File}, which tells no reason for a failure. */
  private static boolean tryChange(
      TrialPath found, ModelCall model, RealCall<RuntimeException> real) {
    try {
      return change(found, model, real);
    } catch (DiskError refused) {
      return false;
    }
  }

  private interface UnixCall {
    void make() throws Exception;
  }

  /** Makes a call of NIO, which fails with an exception of its own. */
  private static void unixChange(TrialPath found, ModelCall model, UnixCall real) throws Exception {
    try {
      change(
          found,
          model,
          () -> {
            real.make();
            return true;
          });
    } catch (DiskError refused) {
      throw JdkFiles.unixException(refused.errno());
    }
  }

  private static String onSameDisk(DiskModel disk, String path) throws DiskError {
    TrialPath found = Mounts.find(path);
    if (found == null || !disk.equals(found.disk())) {
      throw new DiskError(CROSS_DEVICE, "Invalid cross-device link");
    }
    return found.path();
  }

  /** Returns the end of a move or a link that is on a disk, or else any end in the trial. */
  private static @Nullable TrialPath eitherEnd(String from, String to) {
    TrialPath source = Mounts.find(from);
    return source != null && source.disk() != null ? source : Mounts.find(to);
  }

  @Intercepts("java/io/UnixFileSystem.createFileExclusively0")
  public static boolean createFile(Object system, String path) throws IOException {
    TrialPath found = Mounts.find(path);
    return found == null
        ? JdkFiles.createFile(system, path)
        : change(found, NameHooks::createAndClose, () -> JdkFiles.createFile(system, path));
  }

  private static void createAndClose(DiskModel disk, String path) throws DiskError {
    DiskFile file = disk.open(path, Creation.MUST);
    if (file != null) {
      file.close();
    }
  }

  @Intercepts("java/io/UnixFileSystem.createDirectory0")
  public static boolean createDirectory(Object system, File file) {
    TrialPath found = Mounts.find(file.getPath());
    return found == null
        ? JdkFiles.createDirectory(system, file)
        : tryChange(found, DiskModel::makeDirectory, () -> JdkFiles.createDirectory(system, file));
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.mkdir")
  public static void makeDirectory(Path path, int mode) throws Exception {
    TrialPath found = Mounts.find(path.toString());
    if (found == null) {
      JdkFiles.makeDirectory(path, mode);
    } else {
      unixChange(found, DiskModel::makeDirectory, () -> JdkFiles.makeDirectory(path, mode));
    }
  }

  @Intercepts("java/io/UnixFileSystem.delete0")
  public static boolean delete(Object system, File file) {
    TrialPath found = Mounts.find(file.getPath());
    return found == null
        ? JdkFiles.delete(system, file)
        : tryChange(found, DiskModel::remove, () -> JdkFiles.delete(system, file));
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.unlink")
  public static void unlink(Path path) throws Exception {
    TrialPath found = Mounts.find(path.toString());
    if (found == null) {
      JdkFiles.unlink(path);
    } else {
      unixChange(found, DiskModel::remove, () -> JdkFiles.unlink(path));
    }
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.rmdir")
  public static void removeDirectory(Path path) throws Exception {
    TrialPath found = Mounts.find(path.toString());
    if (found == null) {
      JdkFiles.removeDirectory(path);
    } else {
      unixChange(found, DiskModel::remove, () -> JdkFiles.removeDirectory(path));
    }
  }

  private static ModelCall renaming(String from, String to) {
    return (disk, _) -> disk.rename(onSameDisk(disk, from), onSameDisk(disk, to));
  }

  @Intercepts("java/io/UnixFileSystem.rename0")
  public static boolean renameFile(Object system, File from, File to) {
    TrialPath found = eitherEnd(from.getPath(), to.getPath());
    return found == null
        ? JdkFiles.renameFile(system, from, to)
        : tryChange(
            found,
            renaming(from.getPath(), to.getPath()),
            () -> JdkFiles.renameFile(system, from, to));
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.rename")
  public static void rename(Path from, Path to) throws Exception {
    TrialPath found = eitherEnd(from.toString(), to.toString());
    if (found == null) {
      JdkFiles.rename(from, to);
    } else {
      unixChange(found, renaming(from.toString(), to.toString()), () -> JdkFiles.rename(from, to));
    }
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.link")
  public static void link(Path existing, Path added) throws Exception {
    TrialPath found = eitherEnd(existing.toString(), added.toString());
    if (found == null) {
      JdkFiles.link(existing, added);
    } else {
      unixChange(
          found,
          (disk, _) ->
              disk.link(onSameDisk(disk, existing.toString()), onSameDisk(disk, added.toString())),
          () -> JdkFiles.link(existing, added));
    }
  }

  /** The JDK would copy in native code. */
  @Diverts(value = "java/nio/file/Files.copy", when = "copiesFileToDisk")
  public static Path copy(Path source, Path target, CopyOption[] options) throws IOException {
    List<CopyOption> wanted = List.of(options);
    try (InputStream in = Files.newInputStream(source)) {
      if (wanted.contains(StandardCopyOption.REPLACE_EXISTING)) {
        Files.deleteIfExists(target);
      }
      Files.copy(in, target);
    }
    return wanted.contains(StandardCopyOption.COPY_ATTRIBUTES)
        ? setModified(target, Files.getLastModifiedTime(source))
        : target;
  }

  @Intercepts("java/io/UnixFileSystem.list0")
  public static String @Nullable [] list(Object system, File directory) {
    String[] names = JdkFiles.list(system, directory);
    if (names != null && Guards.inside()) {
      Arrays.sort(names);
    }
    return names;
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.readdir")
  public static byte @Nullable [] nextEntry(long directory) throws Exception {
    Mounts mounts = Mounts.ofCaller();
    return mounts == null ? JdkFiles.nextEntry(directory) : mounts.nextEntry(directory);
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.closedir")
  public static void closeDirectory(long directory) throws Exception {
    Mounts mounts = Mounts.ofCaller();
    if (mounts != null) {
      mounts.closedDirectory(directory);
    }
    JdkFiles.closeDirectory(directory);
  }

  /** The root of a trial is a link, so that its paths are the same in each replay. */
  @Intercepts("java/io/UnixFileSystem.canonicalize0")
  public static String canonical(Object system, String path) throws IOException {
    return Mounts.find(path) == null
        ? JdkFiles.canonical(system, path)
        : Path.of(path).normalize().toString();
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.realpath")
  public static byte[] realPath(Path path) throws Exception {
    byte[] real = JdkFiles.realPath(path);
    return Mounts.find(path.toString()) == null
        ? real
        : path.normalize().toString().getBytes(StandardCharsets.UTF_8);
  }

  @Intercepts("java/io/UnixFileSystem.getLastModifiedTime0")
  public static long modifiedMillis(Object system, File file) {
    long real = JdkFiles.modifiedMillis(system, file);
    TrialPath found = real == 0 ? null : Mounts.find(file.getPath());
    return found == null ? real : found.modifiedNanos(real * 1_000_000) / 1_000_000;
  }

  @Intercepts("java/io/UnixFileSystem.setLastModifiedTime0")
  public static boolean setModifiedMillis(Object system, File file, long millis) {
    TrialPath found = Mounts.find(file.getPath());
    return (found == null || found.disk() == null)
        ? JdkFiles.setModifiedMillis(system, file, millis)
        : tryChange(
            found, (disk, path) -> disk.setModified(path, millis * 1_000_000), file::exists);
  }

  @Diverts(value = "java/nio/file/Files.setLastModifiedTime", when = "isOnDisk")
  public static Path setModified(Path file, FileTime time) throws IOException {
    change(
        Objects.requireNonNull(Mounts.find(file.toString())),
        (disk, path) -> disk.setModified(path, time.to(TimeUnit.NANOSECONDS)),
        () -> Files.size(file) >= 0);
    return file;
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.stat")
  public static void stat(Path path, Object attributes) throws Exception {
    JdkFiles.stat(path, attributes);
    date(path, attributes);
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.stat2")
  public static int statOrErrno(Path path, Object attributes) {
    int errno = JdkFiles.statOrErrno(path, attributes);
    date(path, attributes);
    return errno;
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.lstat")
  public static void statLink(Path path, Object attributes) throws Exception {
    JdkFiles.statLink(path, attributes);
    date(path, attributes);
  }

  private static void date(Path path, Object attributes) {
    TrialPath found = Mounts.find(path.toString());
    if (found != null) {
      long nanos = found.modifiedNanos(JdkFiles.modifiedSeconds(attributes) * 1_000_000_000);
      JdkFiles.setModifiedSeconds(attributes, nanos / 1_000_000_000);
      JdkFiles.setModifiedNanos(attributes, nanos % 1_000_000_000);
    }
  }

  @Intercepts("java/io/UnixFileSystem.getSpace0")
  public static long space(Object system, File file, int kind) {
    TrialPath found = Mounts.find(file.getPath());
    if (found == null || !file.exists()) {
      return JdkFiles.space(system, file, kind);
    }
    return kind == TOTAL_SPACE ? DiskModel.CAPACITY_BYTES : found.freeBytes();
  }

  @Intercepts("sun/nio/fs/UnixNativeDispatcher.statvfs")
  public static void statFileSystem(Path path, Object attributes) throws Exception {
    JdkFiles.statFileSystem(path, attributes);
    TrialPath found = Mounts.find(path.toString());
    if (found != null) {
      long free = found.freeBytes();
      JdkFiles.setBlockBytes(attributes, 1);
      JdkFiles.setBlocks(attributes, DiskModel.CAPACITY_BYTES);
      JdkFiles.setFreeBlocks(attributes, free);
      JdkFiles.setUsableBlocks(attributes, free);
    }
  }
}
