package org.ordeal.simulation.hooks;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.JdkFiles;
import org.ordeal.simulation.files.Mounts;
import org.ordeal.simulation.files.OpenFile;
import org.ordeal.simulation.files.WatchedMemory;
import org.ordeal.simulation.kernel.SimulatedThread;

/** Follows mapped files, and the stores into them. */
public final class MappingHooks {

  private MappingHooks() {}

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.map0")
  public static long map(
      FileDescriptor file, int protection, long position, long length, boolean sync)
      throws IOException {
    long address = JdkFiles.map(file, protection, position, length, sync);
    OpenFile open = Mounts.find(file);
    if (open != null) {
      Mounts.present().mappings().mapped(open, position, address, length);
    }
    return address;
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.unmap0")
  public static int unmap(long address, long length) {
    Mounts mounts = Mounts.ofCaller();
    if (mounts != null) {
      mounts.mappings().unmapping(address);
    }
    return JdkFiles.unmap(address, length);
  }

  @Intercepts("sun/nio/ch/Util.newMappedByteBuffer")
  public static MappedByteBuffer newMapped(
      int size, long address, FileDescriptor file, Runnable unmapper, boolean sync) {
    return owned(JdkFiles.newMapped(size, address, file, unmapper, sync));
  }

  @Intercepts("sun/nio/ch/Util.newMappedByteBufferR")
  public static MappedByteBuffer newMappedReadOnly(
      int size, long address, FileDescriptor file, Runnable unmapper, boolean sync) {
    return owned(JdkFiles.newMappedReadOnly(size, address, file, unmapper, sync));
  }

  private static MappedByteBuffer owned(MappedByteBuffer buffer) {
    return Guards.inTrial() ? WatchedMemory.freedWithProcess(buffer) : buffer;
  }

  @Intercepts("java/nio/MappedMemoryUtils.force0")
  public static void force(FileDescriptor file, long address, long length) throws IOException {
    Mounts mounts = Mounts.ofCaller();
    if (mounts == null) {
      JdkFiles.forceMapped(file, address, length);
    } else {
      mounts.mappings().sync(address, length);
    }
  }

  /** What the machine has cached must not decide anything. */
  @Diverts(value = "java/nio/MappedMemoryUtils.isLoaded", when = "inside")
  public static boolean isLoaded(long address, boolean sync, long size) {
    return true;
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.read0")
  public static int read(FileDescriptor file, long address, int length) throws IOException {
    writing(null, address, length);
    return JdkFiles.read(file, address, length);
  }

  @Intercepts("sun/nio/ch/UnixFileDispatcherImpl.pread0")
  public static int readAt(FileDescriptor file, long address, int length, long position)
      throws IOException {
    writing(null, address, length);
    return JdkFiles.readAt(file, address, length, position);
  }

  /**
   * Precedes each write of a buffer or a memory segment.
   *
   * @param array null for memory outside the heap
   */
  public static void writing(@Nullable Object array, long address, long length) {
    if (array == null && Guards.inside()) {
      WatchedMemory.writing(address, length);
      SimulatedThread.caller().didStore();
    }
  }
}
