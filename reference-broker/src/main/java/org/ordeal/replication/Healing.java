package org.ordeal.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.UnrepairedException;
import org.ordeal.timing.ServerClock;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background repair of one member. It checks the whole log after each start and once a day, and
 * retries the repairs that readers could not complete. While JRaft needs a damaged entry, the
 * member neither votes nor acknowledges, but still supplies copies to its peers.
 */
final class Healing implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Healing.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration SCRUB_INTERVAL = Duration.ofDays(1);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

  /** Bytes checked in one tick: 8 MiB a second. */
  private static final int SCRUB_BYTES = 2 << 20;

  private final ReplicaStore store;
  private final RaftGroup group;
  private final RoleBoard roles;
  private final @Nullable Identity identity;
  private final Worker worker;

  /** Damage that keeps JRaft from running. */
  private volatile @Nullable UnrepairedException blocking;

  // Touched on the worker's thread.
  private final Set<Long> reported = new HashSet<>();
  private long scrubbed;
  private long scrubEnd;
  private boolean baseChecked;
  private int retries;

  /** Takes a null identity for a group of one, which can only report its damage. */
  Healing(
      ReplicaStore store,
      RaftGroup group,
      RoleBoard roles,
      @Nullable Identity identity,
      ServerClock clock) {
    this.store = store;
    this.group = group;
    this.roles = roles;
    this.identity = identity;
    this.worker = new Worker("store-healing", clock);
  }

  /** Has a member of a group join it, at once if its store allows that. */
  void start() throws IOException {
    if (identity != null) {
      join(identity);
    }
    beginScrub();
    worker.repeat(SCRUB_INTERVAL, this::beginScrub);
    worker.repeat(TICK, this::tick);
  }

  /** Takes this member out of its group until the damage is repaired. Does not wait. */
  void suspend(UnrepairedException damage) {
    if (roles.view().failure() == null) { // Other failures last until a restart.
      roles.failed(damage.getMessage() + " It takes part again after the repair.");
      blocking = damage;
    }
  }

  private void join(Identity member) throws IOException {
    var known = blocking;
    blocking = null;
    group.leave();
    if (store.log().failure() != null) {
      return;
    }
    try {
      if (known != null) {
        store.log().repairs().repair(known.gap().from(), known.gap().to());
      }
      store.prepare();
      roles.repaired();
      group.join();
    } catch (UnrepairedException e) {
      suspend(e);
      blocking = e;
      if (e.isObsolete()) {
        LOG.error("{} The leader does not need it: this member joins anew.", e.getMessage());
        member.renew();
        store.abandonFrom(e.gap().from());
      }
    } catch (IOException e) {
      blocking = known;
      throw e;
    }
  }

  private void beginScrub() {
    scrubbed = scrubbed < scrubEnd ? scrubbed : 0;
    scrubEnd = store.log().stablePosition();
    baseChecked = false;
  }

  private void tick() throws IOException {
    if (blocking != null && identity != null) {
      join(identity);
    }
    try {
      var damaged = store.log().repairs().damaged();
      if (!damaged.isEmpty()) {
        check(damaged.get(Math.floorMod(retries++, damaged.size())), 1);
      }
      if (scrubbed < scrubEnd) {
        scrubbed = check(Math.max(scrubbed, store.log().minPosition()), SCRUB_BYTES);
      }
      if (!baseChecked) {
        store.checkpoints().repairBase(store.log().minPosition()); // A new member needs it.
        baseChecked = true;
      }
    } catch (IOException e) {
      LOG.debug("The check of the store is tried again: {}", e.toString());
    }
  }

  /** Repairs a part of the log, and returns the position from which to go on. */
  private long check(long from, int bytes) throws IOException {
    try {
      store.log().repairs().repair(from, from + bytes);
      return from + bytes;
    } catch (UnrepairedException e) {
      if (e.isGone() && reported.add(e.gap().from())) {
        LOG.error(
            "{} No member has one. These messages are gone, unless their own checksum still matches: {}",
            e.getMessage(),
            store.applied().messagesBetween(e.gap().from(), e.gap().to()));
      }
      return e.gap().to();
    }
  }

  @Override
  public void close() {
    worker.finish(CLOSE_TIMEOUT);
  }
}
