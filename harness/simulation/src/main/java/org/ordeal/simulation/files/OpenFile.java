package org.ordeal.simulation.files;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.files.DiskModel.DiskError;
import org.ordeal.simulation.files.DiskModel.DiskFile;
import org.ordeal.simulation.kernel.Keys;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;

/** A descriptor of a file of the trial. It is closed with its process. */
public final class OpenFile {

  private static final long WRITE = Keys.of("write to a file");

  /** Stands for the position of the descriptor. */
  public static final long AT_POSITION = -1;

  /** The real call that follows the model's. */
  @FunctionalInterface
  public interface RealWrite {
    void write(int offset, int length) throws IOException;
  }

  final @Nullable DiskModel disk;
  final @Nullable DiskFile file;
  private final Mounts mounts;
  private final FileDescriptor descriptor;
  private final boolean syncsEachWrite;
  private final SimulatedProcess process = SimulatedProcess.current();
  private final long ownership;

  /** The descriptor and the mappings: the file stays open for as long as any of them. */
  private int users = 1;

  OpenFile(
      Mounts mounts,
      FileDescriptor descriptor,
      @Nullable DiskModel disk,
      @Nullable DiskFile file,
      boolean syncsEachWrite) {
    this.mounts = mounts;
    this.descriptor = descriptor;
    this.disk = disk;
    this.file = file;
    this.syncsEachWrite = syncsEachWrite;
    this.ownership = process.own(this::close);
  }

  /** Writes what has room to the model and then to the real file, and returns how much that was. */
  public int write(long position, MemorySegment bytes, RealWrite real) throws IOException {
    SimulatedThread caller = SimulatedThread.caller();
    caller.didStore();
    if (file == null || disk == null || bytes.byteSize() == 0) {
      real.write(0, (int) bytes.byteSize());
      return (int) bytes.byteSize();
    }
    caller.kernel().mayPreempt(caller, WRITE);

    int done = 0;
    // As on Linux, only an error makes a write short. Programs rely on that.
    while (done < bytes.byteSize()) {
      int length;
      try {
        length =
            file.write(position == AT_POSITION ? position() : position + done, bytes.asSlice(done));
      } catch (DiskError refused) {
        if (done == 0) {
          throw refused;
        }
        break;
      }
      real.write(done, length);
      disk.finishCall();
      done += length;
    }
    if (syncsEachWrite) {
      sync(true);
    }
    return done;
  }

  private long position() throws IOException {
    return JdkFiles.appends(descriptor) ? JdkFiles.size(descriptor) : JdkFiles.seek(descriptor, -1);
  }

  /** Changes the size in the model; {@link #finishCall} follows the real call. */
  public void resize(long size) throws IOException {
    if (file != null) {
      file.resize(size);
    }
  }

  public void finishCall() {
    if (file != null && disk != null) {
      disk.finishCall();
    }
  }

  /** Syncs in the model alone: the real file is only the page cache. */
  public void sync(boolean dataOnly) throws IOException {
    if (file != null) {
      mounts.mappings().handOver(file, 0, Long.MAX_VALUE);
      syncHandedOver(dataOnly);
    }
  }

  void syncHandedOver(boolean dataOnly) throws IOException {
    if (file != null) {
      file.sync(dataOnly);
      finishCall();
    }
  }

  void retain() {
    users++;
  }

  void release() {
    if (--users == 0 && file != null) {
      file.close();
    }
  }

  public void close() throws IOException {
    process.disown(ownership);
    mounts.closed(descriptor);
    release();
    JdkFiles.close(descriptor);
  }
}
