package org.ordeal.replication;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets one follower get its entries in batches while the majority does not need it.
 *
 * <p>A request to a follower costs far more processor time than an entry in it. JRaft sends each
 * entry at once unless too many requests are unanswered. So an answer for entries that are already
 * committed is shown to JRaft a little later, and the next request carries all that came meanwhile.
 * An answer that a commit waits for is never held. Thread-safe.
 */
final class FollowerPacing {
  static final long HOLD_MILLIS = 10;

  /** A larger request is a batch already, as for a follower that catches up. */
  private static final int SMALL_BYTES = 128 << 10;

  private static final int SMALL_ENTRIES = 256;

  private final ScheduledExecutorService timer;
  private final LongSupplier committedIndex;

  /** Answers in their order, which JRaft requires. Guarded by this. */
  private final Queue<Runnable> held = new ArrayDeque<>();

  FollowerPacing(ScheduledExecutorService timer, LongSupplier committedIndex) {
    this.timer = timer;
    this.committedIndex = committedIndex;
  }

  /** Returns the callback for a request with entries, in place of JRaft's. */
  InvokeCallback pace(AppendEntriesRequest request, InvokeCallback callback) {
    var lastIndex = request.getPrevLogIndex() + request.getEntriesCount();
    var small = request.getEntriesCount() < SMALL_ENTRIES && request.getData().size() < SMALL_BYTES;
    return new InvokeCallback() {
      @Override
      public void complete(Object answer, Throwable failure) {
        var surplus = small && failure == null && lastIndex <= committedIndex.getAsLong();
        var first = hold(() -> callback.complete(answer, failure));
        if (!surplus) {
          release();
        } else if (first) {
          releaseLater(callback.executor());
        }
      }

      @Override
      public Executor executor() {
        return callback.executor(); // One thread for each follower, so answers stay in order.
      }
    };
  }

  private synchronized boolean hold(Runnable answer) {
    held.add(answer);
    return held.size() == 1;
  }

  private void releaseLater(Executor thread) {
    try {
      var _ =
          timer.schedule(() -> thread.execute(this::release), HOLD_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      release();
    }
  }

  private void release() {
    while (true) {
      Runnable answer;
      synchronized (this) {
        answer = held.poll();
      }
      if (answer == null) {
        return;
      }
      answer.run();
    }
  }
}
