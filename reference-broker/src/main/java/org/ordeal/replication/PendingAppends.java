package org.ordeal.replication;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.state.Housekeeping;
import org.ordeal.replication.state.MessageCodec;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.replication.state.TableChange;

/**
 * Submits entries to the log or refuses them, and tracks them until their outcome is known.
 * Thread-safe.
 */
final class PendingAppends {
  /** Entries that may be under way at once; a client that is refused tries again. */
  private static final int MAX_IN_FLIGHT = 16_384;

  /** Bytes of them; each is held several times over, in a heap of 256 MiB. */
  private static final long MAX_IN_FLIGHT_BYTES = 16 << 20;

  /**
   * Entries up to this length, as offsets and acknowledgements are, need not wait for large ones.
   */
  private static final int SMALL_BYTES = 1 << 10;

  private static final long MAX_TABLE_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private static final String HEAP_FULL =
      "The heap has no room for more topics, queues, groups or offsets: delete some, or raise"
          + " -Xmx.";

  /** Queues with messages; one takes about 1 KiB. */
  private static final long MAX_QUEUES = MAX_TABLE_BYTES >> 10;

  private final ReplicaConfig config;
  private final ReplicaStore store;
  private final RoleBoard roles;
  private final Housekeeping housekeeping;
  private final Submitter sequencer;
  private final Set<PendingAppend> pending = ConcurrentHashMap.newKeySet();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicLong inFlightBytes = new AtomicLong();
  private volatile boolean closed;

  /** See {@link Sequencer#submit}. */
  interface Submitter {
    void submit(ByteBuffer entry, PendingAppend append, long term);
  }

  PendingAppends(
      ReplicaConfig config,
      ReplicaStore store,
      RoleBoard roles,
      Housekeeping housekeeping,
      Submitter sequencer) {
    this.config = config;
    this.store = store;
    this.roles = roles;
    this.housekeeping = housekeeping;
    this.sequencer = sequencer;
  }

  /** See {@link Replica#append}. */
  CompletableFuture<AppendOutcome> append(List<MessageDraft> messages) {
    var refusal = refusal();
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    var applied = store.applied();
    if (applied.queueCount() >= MAX_QUEUES
        && messages.stream().anyMatch(one -> applied.queue(one.topic(), one.queueId()) == null)) {
      return CompletableFuture.completedFuture(new AppendOutcome.NotStored(Cause.BUSY, HEAP_FULL));
    }
    var now = config.clock().millis();
    ByteBuffer entry;
    try {
      entry = MessageCodec.encode(messages, config.storeHost(), now);
    } catch (MessageCodec.IllegalDraftException e) {
      return CompletableFuture.completedFuture(
          new AppendOutcome.NotStored(Cause.ILLEGAL, String.valueOf(e.getMessage())));
    }
    return submit(entry, now);
  }

  /** Returns why nothing is taken now, or null. */
  AppendOutcome.@Nullable NotStored refusal() {
    var view = roles.view();
    if (closed || view.failure() != null) {
      return new AppendOutcome.NotStored(
          Cause.UNAVAILABLE,
          closed ? "This member is shutting down." : String.valueOf(view.failure()));
    }
    if (!view.leads()) {
      return new AppendOutcome.NotStored(
          Cause.NOT_LEADER,
          view.leader() == null
              ? "No member is known to lead."
              : "Member %s leads, not %s.".formatted(view.leader(), view.self()));
    }
    return store.space().isWaiting() ? diskFull("full.") : null;
  }

  /** See {@link Replica#refusalOfSends}. */
  AppendOutcome.@Nullable NotStored refusalOfSends() {
    var refusal = refusal();
    var used = housekeeping.diskUsed() * 100;
    var limit = config.storage().diskRefuseRatio() * 100;
    return refusal == null && used > limit
        ? diskFull("%.0f%% full; above %.0f%% no new message is stored.".formatted(used, limit))
        : refusal;
  }

  private AppendOutcome.NotStored diskFull(String state) {
    return new AppendOutcome.NotStored(
        Cause.DISK_FULL, "The disk under %s is %s".formatted(config.commitLogDirectory(), state));
  }

  private CompletableFuture<AppendOutcome> submit(ByteBuffer entry, long nowMillis) {
    return submit(entry, nowMillis, entry.remaining());
  }

  private CompletableFuture<AppendOutcome> submit(ByteBuffer entry, long nowMillis, int bytes) {
    int entries = inFlight.getAndIncrement();
    long before = inFlightBytes.getAndAdd(bytes);
    if (entries >= MAX_IN_FLIGHT || (before >= MAX_IN_FLIGHT_BYTES && bytes > SMALL_BYTES)) {
      release(bytes);
      return CompletableFuture.completedFuture(
          new AppendOutcome.NotStored(
              Cause.BUSY,
              "%d appends of %d bytes are under way already.".formatted(entries, before)));
    }
    var append = new PendingAppend(nowMillis, ended -> forget(ended, bytes));
    pending.add(append);
    try {
      sequencer.submit(entry, append, roles.view().term());
    } catch (IllegalStateException e) {
      // JRaft is shutting down; it says so to the closure as well.
      append.end(new AppendOutcome.NotStored(Cause.UNAVAILABLE, "This member is shutting down."));
    }
    if (closed) {
      end();
    }
    return append.outcome();
  }

  private void forget(PendingAppend append, int bytes) {
    if (pending.remove(append)) {
      release(bytes);
    }
  }

  private void release(int bytes) {
    inFlight.decrementAndGet();
    inFlightBytes.addAndGet(-bytes);
  }

  /** Takes nothing from now on. */
  void refuse() {
    closed = true;
  }

  /** Ends what is under way: nobody knows what becomes of it. */
  void end() {
    for (var append : pending) {
      append.end(new AppendOutcome.Unknown("This member was shut down with the entry in flight."));
    }
  }

  /**
   * Appends a command.
   *
   * @param command made from the time of the append, in milliseconds
   */
  CompletableFuture<AppendOutcome> submit(Function<Long, TableChange> command) {
    var refusal = refusal();
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    var now = config.clock().millis();
    var change = command.apply(now);
    var growth = store.applied().tables().growth(change);
    if (growth > 0 && store.applied().tables().bytes() + growth > MAX_TABLE_BYTES) {
      return CompletableFuture.completedFuture(new AppendOutcome.NotStored(Cause.BUSY, HEAP_FULL));
    }
    var entry = change.encode();
    return submit(entry, now, Math.clamp(growth, entry.remaining(), Integer.MAX_VALUE))
        .thenApply(
            outcome -> outcome instanceof AppendOutcome.Appended ? AppendOutcome.DONE : outcome);
  }
}
