package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.libc.ErrnoException;

/** Counts of one disk since its mount. Thread-safe. */
public final class Counters {
  public final LongAdder bytesWritten = new LongAdder();
  public final LongAdder lateWritesDiscarded = new LongAdder();
  public final LongAdder dirtyPages = new LongAdder();

  /** No room, too many open files, a broken disk: errors of the machine and not of a change. */
  private static final Set<Integer> LACKS = Set.of(Errno.ENOSPC, Errno.EMFILE, Errno.EIO);

  private volatile @Nullable String hostRefusal;

  /** Notes that the backing directory refused something; kept where the machine lacks something. */
  void hostRefused(IOException reason) {
    if (reason instanceof ErrnoException error && LACKS.contains(error.errno())) {
      hostRefusal = String.valueOf(reason.getMessage());
    }
  }

  /** Returns what the backing directory refused last, or null. */
  public @Nullable String hostRefusal() {
    return hostRefusal;
  }
}
