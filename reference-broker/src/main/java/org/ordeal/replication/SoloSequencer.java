package org.ordeal.replication;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import io.netty.util.internal.ThreadExecutorMap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.replication.state.StateImage;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a broker without peers, in which an entry is committed as soon as it is written.
 *
 * <p>One thread at a time has the turn: it writes all entries that wait with one call, and applies
 * them. Switches between threads cost more than all other work of a small send. So under
 * ASYNC_FLUSH the turn goes to the event loop that brought the entry, after it has read all its
 * requests. A thread of its own takes whatever may wait for the disk: a sync, a new segment, a
 * large batch, a full disk, and all writes for a while after a slow one.
 */
final class SoloSequencer implements Sequencer {
  private static final Logger LOG = LoggerFactory.getLogger(SoloSequencer.class);

  private static final int BATCH_BYTES = 1 << 20;
  private static final int QUICK_BYTES = 512 << 10;
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long DISTRUST_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private record Submission(LogEntry entry, PendingAppend append) {}

  private final ReplicaConfig config;
  private final ReplicaStore store;
  private final RaftLogStorage storage;
  private final ReplicaMachine machine;
  private final RoleBoard roles;
  private final PeerId self;
  private final Worker writer;
  private final Queue<Submission> waiting = new ConcurrentLinkedQueue<>();

  /** Has no permit until the start has ended, and while a thread has the turn. */
  private final Semaphore turn = new Semaphore(0);

  private volatile long term;
  private volatile long trustedFromNanos = System.nanoTime();
  private volatile boolean closed;

  SoloSequencer(
      ReplicaConfig config,
      ReplicaStore store,
      RaftLogStorage storage,
      ReplicaMachine machine,
      RoleBoard roles)
      throws IOException {
    this.config = config;
    this.store = store;
    this.storage = storage;
    this.machine = machine;
    this.roles = roles;
    this.self = RaftGroup.peer(RaftGroup.selfOf(config));
    this.writer = new Worker("store-writer", config.clock());
  }

  /**
   * Begins a new term. The broker leads as soon as it has applied its log.
   *
   * @throws IOException also for the store of a group's member, whose log may not be committed
   */
  void start() throws IOException {
    var members = store.checkpoints().members(store.log());
    if (members.size() > 1) {
      throw new IOException(
          "The store in %s belongs to a member of the group %s, and cannot serve alone. Set enableDLegerCommitLog and dLegerPeers as before."
              .formatted(config.directory(), members));
    }
    var vote = config.directory().resolve(VoteFile.NAME);
    var votes = new VoteFile(store.disk(), vote, store.log().lastTerm(), true);
    votes.load();
    term = votes.getTerm() + 1;
    votes.abstain(term, self); // NameServers refuse a master whose term goes back.
    writer.execute(this::lead);
  }

  private void lead() {
    try {
      store.applyWholeLog();
      var first = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
      first.setId(new LogId(store.log().lastIndex() + 1, term));
      first.setPeers(List.of(self));
      if (storage.appendEntry(first) && !closed) {
        roles.leads(term);
      }
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
    passTurn();
  }

  @Override
  public void submit(ByteBuffer entry, PendingAppend append, long expectedTerm) {
    var data = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    data.setData(entry);
    waiting.add(new Submission(data, append));
    if (turn.tryAcquire()) {
      schedule();
    }
  }

  /** Has the turn taken later, when the caller holds no lock that an outcome's listener needs. */
  private void schedule() {
    var eventLoop = ThreadExecutorMap.currentExecutor();
    if (eventLoop != null
        && config.storage().flush() == ReplicaConfig.Flush.ASYNC
        && System.nanoTime() - trustedFromNanos >= 0) {
      try {
        eventLoop.execute(this::writeQuickly);
        return;
      } catch (RejectedExecutionException e) {
        LOG.debug("The event loop is shutting down.");
      }
    }
    handOver(List.of());
  }

  private void handOver(List<Submission> taken) {
    if (!writer.offer(() -> writeAll(taken))) {
      turn.release(); // Closed: PendingAppends ends what is left.
    }
  }

  private void passTurn() {
    turn.release();
    if (!waiting.isEmpty() && !closed && turn.tryAcquire()) {
      schedule();
    }
  }

  private void writeQuickly() {
    var batch = take();
    var began = System.nanoTime();
    try {
      if (!batch.isEmpty()) {
        if (!store.takesWithoutWaiting(bytes(batch), QUICK_BYTES)
            || !storage.tryAppend(entries(batch))) {
          handOver(batch);
          return;
        }
        apply(batch);
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      fail(batch, e);
    }
    noteDuration(began);
    passTurn();
  }

  private void writeAll(List<Submission> taken) {
    for (var batch = taken.isEmpty() ? take() : taken; !batch.isEmpty(); batch = take()) {
      var began = System.nanoTime();
      try {
        if (storage.appendEntries(entries(batch)) == 0) {
          throw new IOException("The commit log could not be written.");
        }
        apply(batch);
      } catch (IOException | InterruptedException | RuntimeException e) {
        fail(batch, e);
      }
      noteDuration(began);
    }
    passTurn();
  }

  private void noteDuration(long beganNanos) {
    var now = System.nanoTime();
    if (now - beganNanos > SLOW_NANOS) {
      trustedFromNanos = now + DISTRUST_NANOS;
    }
  }

  /** Gives the next entries their indexes; refuses all once the broker has failed or is closing. */
  private List<Submission> take() {
    var batch = new ArrayList<Submission>();
    var index = store.log().lastIndex();
    for (var bytes = 0; bytes < BATCH_BYTES; ) {
      var next = waiting.poll();
      if (next == null) {
        break;
      }
      var failure = closed ? "This member is shutting down." : roles.view().failure();
      if (failure != null) {
        next.append.end(new AppendOutcome.NotStored(Cause.UNAVAILABLE, failure));
        continue;
      }
      next.entry.setId(new LogId(++index, term));
      batch.add(next);
      bytes += next.entry.getData().remaining();
    }
    return batch;
  }

  private static List<LogEntry> entries(List<Submission> batch) {
    var entries = new ArrayList<LogEntry>(batch.size());
    batch.forEach(each -> entries.add(each.entry));
    return entries;
  }

  private static int bytes(List<Submission> batch) {
    var bytes = 0;
    for (var each : batch) {
      bytes += each.entry.getData().remaining();
    }
    return bytes;
  }

  private void apply(List<Submission> batch) throws IOException, InterruptedException {
    for (var each : batch) {
      machine.apply(each.entry.getId().getIndex(), term, each.entry.getData(), each.append);
    }
    machine.afterBatch();
  }

  private void fail(List<Submission> batch, Exception cause) {
    fail(cause);
    var outcome = new AppendOutcome.Unknown("The entry was in flight when this happened: " + cause);
    batch.forEach(each -> each.append.end(outcome));
  }

  private void fail(Exception cause) {
    if (!closed) {
      LOG.error("An entry cannot be written or applied.", cause);
    }
    // Also while closing: no checkpoint may be taken of an entry that is half applied.
    roles.failed("The store has failed and takes no more writes: " + cause.getMessage());
  }

  @Override
  public CompletableFuture<ReadBarrier> caughtUp() {
    return CompletableFuture.completedFuture(
        roles.view().leads()
            ? new ReadBarrier.Confirmed(store.applied().appliedIndex())
            : new ReadBarrier.NotLeader(null));
  }

  @Override
  public long committedIndex() {
    return store.log().lastIndex();
  }

  @Override
  public boolean compact(StateImage snapshot) {
    return true; // No entry is kept in memory.
  }

  @Override
  public void close() {
    closed = true;
    try {
      if (!turn.tryAcquire(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        roles.failed("The disk has not answered for %d s.".formatted(CLOSE_TIMEOUT.toSeconds()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    writer.finish(Duration.ZERO);
  }
}
