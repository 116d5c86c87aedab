package org.ordeal.cluster.simulation;

import com.google.common.util.concurrent.Futures;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;
import org.ordeal.faults.disk.toxic.IoKind;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.toxic.Toxics.ToxicResult;
import org.ordeal.faults.disk.volume.Volume;
import org.ordeal.simulation.files.DiskModel.DiskError;
import org.ordeal.simulation.kernel.SimulatedProcess;
import org.ordeal.simulation.kernel.SimulatedThread;

/**
 * Takes the calls of simulated processes to a volume through its faults. No thread loses the
 * processor inside a volume, so a kill never leaves one of its locks held.
 */
final class DiskCalls {

  /** An operation on the volume. */
  interface VolumeCall<T> {
    @Nullable T make() throws IOException;
  }

  private final Volume volume;
  private final Toxics toxics;
  private final SimulatedProcess server = SimulatedProcess.current();
  private long numbers;
  private @Nullable Runnable unfinished;

  DiskCalls(Volume volume, Toxics toxics) {
    this.volume = volume;
    this.toxics = toxics;
  }

  /**
   * Lets the faults act on a call, and returns what they still have to do after it.
   *
   * @param drop as for {@link Toxics#act}
   * @throws DiskError if they make it fail
   */
  @Nullable Runnable admit(IoKind kind, Supplier<String> path, long bytes, IntSupplier drop)
      throws DiskError {
    if (!toxics.any()) {
      return null;
    }
    long number = ++numbers;
    Supplier<ToxicResult> act = () -> toxics.act(number, 0, kind, path, bytes, drop);
    ToxicResult result = kind == IoKind.WRITE_MAPPED ? act.get() : onServer(number, act);
    if (result.errno() != 0) {
      throw error(result.errno());
    }
    if (kind == IoKind.WRITE_MAPPED) {
      result.afterwards().run(); // never waits
      return null;
    }
    return () ->
        onServer(
            number,
            () -> {
              result.afterwards().run();
              return true;
            });
  }

  /**
   * Waits for work that a fault may hold back. As in the daemon, a thread of the disk does it: an
   * interrupt of the caller does not end it, and a kill is counted in the fault's evidence.
   */
  private <T> T onServer(long number, Supplier<T> work) {
    SimulatedThread caller = SimulatedThread.caller();
    FutureTask<T> task = new FutureTask<>(work::get);
    long ownership = caller.process().own(() -> toxics.interrupted(number));
    caller.kernel().start(server, new Thread(task, "disk request"));
    try {
      return Objects.requireNonNull(Futures.getUnchecked(task));
    } finally {
      caller.process().disown(ownership);
    }
  }

  /** Makes a call whose faults need no size; see {@link #perform}. */
  <T> @Nullable T make(IoKind kind, String path, VolumeCall<T> call) throws DiskError {
    long epoch = volume.epoch();
    return perform(epoch, admit(kind, () -> path, 0, () -> 0), call);
  }

  /**
   * Makes a call that was admitted; {@link #finish} follows once the real file has it too.
   *
   * @param epoch in which the caller asked for it, or opened its file
   * @return null if the call is wrong in itself
   */
  <T> @Nullable T perform(long epoch, @Nullable Runnable afterwards, VolumeCall<T> call)
      throws DiskError {
    try (var _ = volume.enter(epoch)) {
      return call.make();
    } catch (ErrnoException failed) {
      return switch (failed.errno()) {
        case Errno.ENOENT, Errno.EEXIST, Errno.ENOTDIR, Errno.EISDIR, Errno.ENOTEMPTY -> null;
        default -> throw error(failed.errno());
      };
    } catch (IOException failed) {
      SimulatedThread.caller().kernel().doubt("A simulated disk has failed: " + failed + ".");
      throw error(Errno.EIO);
    } finally {
      unfinished = afterwards;
    }
  }

  void finish() {
    Runnable afterwards = unfinished;
    unfinished = null;
    if (afterwards != null) {
      afterwards.run();
    }
  }

  /** Returns an error with the words of the C library. */
  static DiskError error(int errno) {
    return new DiskError(
        errno,
        switch (errno) {
          case Errno.EIO -> "Input/output error";
          case Errno.ENOSPC -> "No space left on device";
          case Errno.EROFS -> "Read-only file system";
          case Errno.EDQUOT -> "Disk quota exceeded";
          case Errno.ESTALE -> "Stale file handle";
          default -> Errno.name(errno);
        });
  }
}
