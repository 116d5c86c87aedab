package org.ordeal.simulation.hooks;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.FileDescriptor;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.DiskModel;
import org.ordeal.simulation.files.DiskModel.Creation;
import org.ordeal.simulation.files.DiskModel.DiskError;
import org.ordeal.simulation.files.DiskModel.DiskFile;
import org.ordeal.simulation.files.JdkFiles;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.files.Mounts.TrialPath;
import org.ordeal.simulation.files.OpenFile;

/** Tells a disk of the calls that open, write, sync and close files, by streams and by channels. */
public final class ContentHooks {

  /** {@code RandomAccessFile.O_RDWR}. */
  private static final int READ_WRITE = 2;

  /** {@code RandomAccessFile.O_SYNC} and {@code O_DSYNC}. */
  private static final int SYNC_EACH_WRITE = 4 | 8;

  /** {@code IOStatus.UNSUPPORTED_CASE}: the JDK then copies through a buffer. */
  private static final long COPY_IN_JAVA = -6;

  private ContentHooks() {}

  private record Opening(Creation creation, boolean truncates, boolean syncsEachWrite) {}

  private interface RealOpen<E extends Exception> {
    FileDescriptor open() throws E;
  }

  private static <E extends Exception> FileDescriptor open(
      TrialPath found, Opening opening, RealOpen<E> real) throws DiskError, E {
    DiskModel disk = found.disk();
    DiskFile file = disk == null ? null : disk.open(found.path(), opening.creation());
    FileDescriptor descriptor = null;
    try {
      if (file != null && opening.truncates()) {
        file.resize(0);
      }
      descriptor = real.open();
    } finally {
      if (file != null && descriptor == null) {
        file.close();
      }
    }
    found.mounts().opened(descriptor, disk, file, opening.syncsEachWrite());
    if (disk != null) {
      disk.finishCall();
    }
    return descriptor;
  }

  private static void openStream(
      TrialPath found, String path, Opening opening, RealOpen<IOException> real)
      throws IOException {
    try {
      open(found, opening, real);
    } catch (DiskError refused) {
      throw new FileNotFoundException(path + " (" + refused.getMessage() + ")");
    }
  }

  @Intercepts("java/io/FileOutputStream.open0")
  public static void open(FileOutputStream stream, String path, boolean append) throws IOException {
    TrialPath found = Mounts.find(path);
    if (found == null) {
      JdkFiles.open(stream, path, append);
      return;
    }
    openStream(
        found,
        path,
        new Opening(Creation.IF_MISSING, !append, false),
        () -> {
          JdkFiles.open(stream, path, append);
          return stream.getFD();
        });
  }

  @Intercepts("java/io/RandomAccessFile.open0")
  public static void open(RandomAccessFile file, String path, int mode) throws IOException {
    TrialPath found = Mounts.find(path);
    if (found == null) {
      JdkFiles.open(file, path, mode);
      return;
    }
    Creation creation = (mode & READ_WRITE) == 0 ? Creation.NEVER : Creation.IF_MISSING;
    openStream(
        found,
        path,
        new Opening(creation, false, (mode & SYNC_EACH_WRITE) != 0),
        () -> {
          JdkFiles.open(file, path, mode & ~SYNC_EACH_WRITE);
          return file.getFD();
        });
  }

  @Intercepts("sun/nio/fs/UnixChannelFactory.open")
  public static FileDescriptor open(int directory, Path path, Object flags, int mode)
      throws Exception {
    TrialPath found = Mounts.find(path.toString());
    if (found == null) {
      return JdkFiles.open(directory, path, flags, mode);
    }
    boolean writes = JdkFiles.writes(flags);
    Creation creation = writes && JdkFiles.creates(flags) ? Creation.IF_MISSING : Creation.NEVER;
    Opening opening =
        new Opening(
            writes && JdkFiles.createsNew(flags) ? Creation.MUST : creation,
            writes && JdkFiles.truncates(flags),
            JdkFiles.syncs(flags) || JdkFiles.syncsData(flags));
    try {
      return open(found, opening, () -> JdkFiles.open(directory, path, flags, mode));
    } catch (DiskError refused) {
      throw JdkFiles.unixException(refused.errno());
    }
  }

  /** A file of the trial is closed with its process, and not by the collector. */
  @Intercepts("java/io/FileCleanable.register")
  public static void closeWhenUnreachable(@Nullable FileDescriptor descriptor) {
    if (descriptor != null && Mounts.find(descriptor) == null) {
      JdkFiles.closeWhenUnreachable(descriptor);
    }
  }

  @Intercepts("java/io/FileDescriptor.close0")
  public static void close(FileDescriptor descriptor) throws IOException {
    OpenFile open = Mounts.find(descriptor);
    if (open == null) {
      JdkFiles.close(descriptor);
    } else {
      open.close();
    }
  }

  /** Writes as a stream does: again and again, until all is written or a write fails. */
  private static void writeFully(
      OpenFile open, byte[] bytes, int offset, int length, OpenFile.RealWrite real)
      throws IOException {
    for (int done = 0; done < length; ) {
      int from = offset + done;
      MemorySegment rest = MemorySegment.ofArray(bytes).asSlice(from, length - done);
      done += open.write(OpenFile.AT_POSITION, rest, (at, fits) -> real.write(from + at, fits));
    }
  }

  @Intercepts("java/io/FileOutputStream.writeBytes")
  public static void write(
      FileOutputStream stream, byte[] bytes, int offset, int length, boolean append)
      throws IOException {
    OpenFile open = Mounts.find(stream.getFD());
    if (open == null) {
      JdkFiles.write(stream, bytes, offset, length, append);
    } else {
      writeFully(
          open,
          bytes,
          offset,
          length,
          (from, fits) -> JdkFiles.write(stream, bytes, from, fits, append));
    }
  }

  @Intercepts("java/io/FileOutputStream.write")
  public static void write(FileOutputStream stream, int one, boolean append) throws IOException {
    write(stream, new byte[] {(byte) one}, 0, 1, append);
  }

  @Intercepts("java/io/RandomAccessFile.writeBytes0")
  public static void write(RandomAccessFile file, byte[] bytes, int offset, int length)
      throws IOException {
    OpenFile open = Mounts.find(file.getFD());
    if (open == null) {
      JdkFiles.write(file, bytes, offset, length);
    } else {
      writeFully(
          open, bytes, offset, length, (from, fits) -> JdkFiles.write(file, bytes, from, fits));
    }
  }

  @Intercepts("java/io/RandomAccessFile.write0")
  public static void write(RandomAccessFile file, int one) throws IOException {
    write(file, new byte[] {(byte) one}, 0, 1);
  }

  private static MemorySegment memory(long address, long length) {
    return MemorySegment.ofAddress(address).reinterpret(length);
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.write0")
  public static int write(FileDescriptor file, long address, int length) throws IOException {
    OpenFile open = Mounts.find(file);
    return open == null
        ? JdkFiles.write(file, address, length)
        : open.write(
            OpenFile.AT_POSITION,
            memory(address, length),
            (at, fits) -> JdkFiles.write(file, address + at, fits));
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.pwrite0")
  public static int writeAt(FileDescriptor file, long address, int length, long position)
      throws IOException {
    OpenFile open = Mounts.find(file);
    return open == null
        ? JdkFiles.writeAt(file, address, length, position)
        : open.write(
            position,
            memory(address, length),
            (at, fits) -> JdkFiles.writeAt(file, address + at, fits, position + at));
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.writev0")
  public static long writeAll(FileDescriptor file, long vectors, int count) throws IOException {
    if (Mounts.find(file) == null) {
      return JdkFiles.writeAll(file, vectors, count);
    }
    long[] addressesAndLengths = memory(vectors, 16L * count).toArray(JAVA_LONG);
    long total = 0;
    for (int i = 0; i < count; i++) {
      int length = (int) addressesAndLengths[2 * i + 1];
      int written = write(file, addressesAndLengths[2 * i], length);
      total += written;
      if (written < length) {
        break;
      }
    }
    return total;
  }

  @Diverts(value = "sun/nio/ch/FileDispatcherImpl.transferTo", when = "inside")
  public static long transferTo(
      Object calls, FileDescriptor from, long at, long count, FileDescriptor to, boolean append) {
    return COPY_IN_JAVA;
  }

  @Diverts(value = "sun/nio/ch/FileDispatcherImpl.transferFrom", when = "inside")
  public static long transferFrom(
      Object calls, FileDescriptor from, FileDescriptor to, long at, long count, boolean append) {
    return COPY_IN_JAVA;
  }

  @Intercepts("java/io/RandomAccessFile.setLength0")
  public static void setLength(RandomAccessFile file, long length) throws IOException {
    if (Mounts.find(file.getFD()) == null) {
      JdkFiles.setLength(file, length);
      return;
    }
    truncate(file.getFD(), length);
    if (file.getFilePointer() > length) {
      file.seek(length);
    }
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.truncate0")
  public static int truncate(FileDescriptor file, long size) throws IOException {
    OpenFile open = Mounts.find(file);
    if (open == null) {
      return JdkFiles.truncate(file, size);
    }
    open.resize(size);
    int result = JdkFiles.truncate(file, size);
    open.finishCall();
    return result;
  }

  @Intercepts("java/io/FileDescriptor.sync0")
  public static void sync(FileDescriptor file) throws IOException {
    if (Mounts.find(file) == null) {
      JdkFiles.sync(file);
    } else {
      force(file, true);
    }
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.force0")
  public static int force(FileDescriptor file, boolean metadata) throws IOException {
    OpenFile open = Mounts.find(file);
    if (open == null) {
      return JdkFiles.force(file, metadata);
    }
    open.sync(!metadata);
    return 0;
  }
}
