package org.ordeal.simulation.files;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.Reaches;

/** The private parts of the JDK's files that the simulation uses: mostly the real system calls. */
public final class JdkFiles {

  private JdkFiles() {}

  // ---- java.io.File ----

  @Reaches("java/io/UnixFileSystem.createFileExclusively0")
  public static native boolean createFile(Object system, String path) throws IOException;

  @Reaches("java/io/UnixFileSystem.createDirectory0")
  public static native boolean createDirectory(Object system, File file);

  @Reaches("java/io/UnixFileSystem.delete0")
  public static native boolean delete(Object system, File file);

  @Reaches("java/io/UnixFileSystem.rename0")
  public static native boolean renameFile(Object system, File from, File to);

  @Reaches("java/io/UnixFileSystem.list0")
  public static native String @Nullable [] list(Object system, File directory);

  @Reaches("java/io/UnixFileSystem.getLastModifiedTime0")
  public static native long modifiedMillis(Object system, File file);

  @Reaches("java/io/UnixFileSystem.setLastModifiedTime0")
  public static native boolean setModifiedMillis(Object system, File file, long millis);

  @Reaches("java/io/UnixFileSystem.getSpace0")
  public static native long space(Object system, File file, int kind);

  @Reaches("java/io/UnixFileSystem.canonicalize0")
  public static native String canonical(Object system, String path) throws IOException;

  // ---- streams ----

  @Reaches("java/io/FileOutputStream.open0")
  public static native void open(FileOutputStream stream, String path, boolean append)
      throws IOException;

  @Reaches("java/io/FileOutputStream.writeBytes")
  public static native void write(
      FileOutputStream stream, byte[] bytes, int offset, int length, boolean append)
      throws IOException;

  @Reaches("java/io/RandomAccessFile.open0")
  public static native void open(RandomAccessFile file, String path, int mode) throws IOException;

  @Reaches("java/io/RandomAccessFile.writeBytes0")
  public static native void write(RandomAccessFile file, byte[] bytes, int offset, int length)
      throws IOException;

  @Reaches("java/io/RandomAccessFile.setLength0")
  public static native void setLength(RandomAccessFile file, long length) throws IOException;

  @Reaches("java/io/FileDescriptor.fd")
  static native int number(FileDescriptor descriptor);

  @Reaches("java/io/FileDescriptor.append")
  static native boolean appends(FileDescriptor descriptor);

  @Reaches("java/io/FileDescriptor.close0")
  public static native void close(FileDescriptor descriptor) throws IOException;

  @Reaches("java/io/FileDescriptor.sync0")
  public static native void sync(FileDescriptor descriptor) throws IOException;

  @Reaches("java/io/FileCleanable.register")
  public static native void closeWhenUnreachable(FileDescriptor descriptor);

  // ---- channels and mappings ----

  @Reaches("sun/nio/fs/UnixChannelFactory.open")
  public static native FileDescriptor open(int directory, Path path, Object flags, int mode)
      throws Exception;

  @Reaches("sun/nio/fs/UnixChannelFactory$Flags.write")
  public static native boolean writes(Object flags);

  @Reaches("sun/nio/fs/UnixChannelFactory$Flags.create")
  public static native boolean creates(Object flags);

  @Reaches("sun/nio/fs/UnixChannelFactory$Flags.createNew")
  public static native boolean createsNew(Object flags);

  @Reaches("sun/nio/fs/UnixChannelFactory$Flags.truncateExisting")
  public static native boolean truncates(Object flags);

  @Reaches("sun/nio/fs/UnixChannelFactory$Flags.sync")
  public static native boolean syncs(Object flags);

  @Reaches("sun/nio/fs/UnixChannelFactory$Flags.dsync")
  public static native boolean syncsData(Object flags);

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.write0")
  public static native int write(FileDescriptor file, long address, int length) throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.pwrite0")
  public static native int writeAt(FileDescriptor file, long address, int length, long position)
      throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.writev0")
  public static native long writeAll(FileDescriptor file, long vectors, int count)
      throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.read0")
  public static native int read(FileDescriptor file, long address, int length) throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.pread0")
  public static native int readAt(FileDescriptor file, long address, int length, long position)
      throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.force0")
  public static native int force(FileDescriptor file, boolean metadata) throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.truncate0")
  public static native int truncate(FileDescriptor file, long size) throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.seek0")
  static native long seek(FileDescriptor file, long position) throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.size0")
  static native long size(FileDescriptor file) throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.map0")
  public static native long map(
      FileDescriptor file, int protection, long position, long length, boolean sync)
      throws IOException;

  @Reaches("sun/nio/ch/UnixFileDispatcherImpl.unmap0")
  public static native int unmap(long address, long length);

  @Reaches("sun/nio/ch/FileLockTable.add")
  public static native void addLock(Object table, FileLock lock);

  @Reaches("java/nio/MappedMemoryUtils.force0")
  public static native void forceMapped(FileDescriptor file, long address, long length)
      throws IOException;

  @Reaches("sun/nio/ch/Util.newMappedByteBuffer")
  public static native MappedByteBuffer newMapped(
      int size, long address, FileDescriptor file, Runnable unmapper, boolean sync);

  @Reaches("sun/nio/ch/Util.newMappedByteBufferR")
  public static native MappedByteBuffer newMappedReadOnly(
      int size, long address, FileDescriptor file, Runnable unmapper, boolean sync);

  @Reaches("java/nio/Buffer.address")
  public static native long address(Buffer buffer);

  @Reaches("java/nio/DirectByteBuffer.cleaner")
  private static native @Nullable Object cleaner(Object buffer);

  @Reaches("jdk/internal/ref/Cleaner.clean")
  private static native void clean(Object cleaner);

  /** Frees or unmaps the memory of a direct buffer, unless that was done before. */
  static void free(ByteBuffer buffer) {
    Object cleaner = cleaner(buffer);
    if (cleaner != null) {
      clean(cleaner);
    }
  }

  // ---- java.nio.file ----

  @Reaches("sun/nio/fs/UnixException.<init>")
  public static native Exception unixException(int errno);

  @Reaches("sun/nio/fs/UnixNativeDispatcher.mkdir")
  public static native void makeDirectory(Path path, int mode) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.rmdir")
  public static native void removeDirectory(Path path) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.unlink")
  public static native void unlink(Path path) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.link")
  public static native void link(Path existing, Path added) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.rename")
  public static native void rename(Path from, Path to) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.realpath")
  public static native byte[] realPath(Path path) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.readdir")
  public static native byte @Nullable [] nextEntry(long directory) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.closedir")
  public static native void closeDirectory(long directory) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.stat2")
  public static native int statOrErrno(Path path, Object attributes);

  @Reaches("sun/nio/fs/UnixNativeDispatcher.stat")
  public static native void stat(Path path, Object attributes) throws Exception;

  @Reaches("sun/nio/fs/UnixNativeDispatcher.lstat")
  public static native void statLink(Path path, Object attributes) throws Exception;

  @Reaches("sun/nio/fs/UnixFileAttributes.st_mtime_sec")
  public static native void setModifiedSeconds(Object attributes, long seconds);

  @Reaches("sun/nio/fs/UnixFileAttributes.st_mtime_nsec")
  public static native void setModifiedNanos(Object attributes, long nanos);

  @Reaches("sun/nio/fs/UnixNativeDispatcher.statvfs")
  public static native void statFileSystem(Path path, Object attributes) throws Exception;

  @Reaches("sun/nio/fs/UnixFileStoreAttributes.f_frsize")
  public static native void setBlockBytes(Object attributes, long bytes);

  @Reaches("sun/nio/fs/UnixFileStoreAttributes.f_blocks")
  public static native void setBlocks(Object attributes, long blocks);

  @Reaches("sun/nio/fs/UnixFileStoreAttributes.f_bfree")
  public static native void setFreeBlocks(Object attributes, long blocks);

  @Reaches("sun/nio/fs/UnixFileStoreAttributes.f_bavail")
  public static native void setUsableBlocks(Object attributes, long blocks);

  @Reaches("sun/nio/fs/UnixFileAttributes.st_mtime_sec")
  public static native long modifiedSeconds(Object attributes);
}
