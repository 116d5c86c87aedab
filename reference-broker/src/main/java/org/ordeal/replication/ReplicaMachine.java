package org.ordeal.replication;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.LogFiles;
import org.ordeal.store.UnrepairedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state machine that a {@link Sequencer} drives: applies entries, on one thread at a time. */
final class ReplicaMachine extends StateMachineAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaMachine.class);

  /** Units in memory past which a checkpoint moves them to files, about 5 MiB. */
  private static final int MANY_UNITS = 200_000;

  private final ReplicaStore store;
  private final RoleBoard roles;
  private final Executor housekeeper;
  private final Runnable leadershipResumed;
  private final AtomicBoolean underWay = new AtomicBoolean();
  private volatile boolean checkpointWanted;
  private long lastLed;

  /**
   * Creates a machine without entries.
   *
   * @param leadershipResumed called by the applying thread when this member goes on leading after a
   *     failed leadership transfer; must not wait
   */
  ReplicaMachine(
      ReplicaStore store, RoleBoard roles, Executor housekeeper, Runnable leadershipResumed) {
    this.store = store;
    this.roles = roles;
    this.housekeeper = housekeeper;
    this.leadershipResumed = leadershipResumed;
  }

  /** Has a checkpoint made after the next entries. */
  void wantCheckpoint() {
    checkpointWanted = true;
  }

  @Override
  public void onApply(Iterator entries) {
    while (entries.hasNext()) {
      var done = (PendingAppend) entries.done();
      try {
        apply(entries.getIndex(), entries.getTerm(), entries.getData(), done);
      } catch (IOException | RuntimeException e) {
        halt(entries, e);
        return;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        halt(entries, e);
        return;
      }
      entries.next();
    }
    afterBatch();
  }

  /** Applies a committed entry, and tells whoever waits for it here. */
  void apply(long index, long term, ByteBuffer entry, @Nullable PendingAppend done)
      throws IOException, InterruptedException {
    var positions = store.apply(index, term, entry, housekeeper);
    if (done != null) {
      done.applied(positions);
    }
  }

  private void halt(Iterator entries, Exception cause) {
    if (cause instanceof UnrepairedException damage) {
      store.failed(damage);
    }
    LOG.error("The entry {} cannot be applied.", entries.getIndex(), cause);
    entries.setErrorAndRollback(
        1,
        new Status(RaftError.ESTATEMACHINE, "An entry cannot be applied: %s", cause.getMessage()));
  }

  /** Begins a checkpoint if one is due. */
  void afterBatch() {
    var failing = store.checkpoints().failing();
    var units = store.applied().pendingUnits();

    // One at a time, and after a failure not before the next interval: an image costs time.
    if ((checkpointWanted || (units > MANY_UNITS && !failing))
        && underWay.compareAndSet(false, true)) {
      checkpointWanted = false;
      var files = store.files();
      var image = files.applied().image();
      housekeeper.execute(
          () -> {
            try {
              store.checkpoint(files, image);
            } finally {
              underWay.set(false);
            }
          });
    }
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    if (reader.getPath().isEmpty()) {
      return true; // The start: the store has opened its checkpoint itself.
    }
    var meta = reader.load();
    try {
      var own = store.log().term(meta.getLastIncludedIndex());
      if (meta.getLastIncludedIndex() <= store.applied().appliedIndex()) {
        if (own == 0 || own == meta.getLastIncludedTerm()) {
          return true;
        }
        LOG.error(
            "The group has forgotten what it had acknowledged: this member's entries up to {} are replaced by the leader's snapshot.",
            store.applied().appliedIndex());
      }
      store.install(
          Path.of(reader.getPath()), meta.getLastIncludedIndex(), meta.getLastIncludedTerm());
      // A second name would keep each segment on the disk after it has expired.
      LogFiles.delete(store.disk(), Path.of(reader.getPath()));
      return true;
    } catch (IOException e) {
      LOG.error("The snapshot {} cannot be installed.", meta.getLastIncludedIndex(), e);
      store.failed(e);
      return false;
    }
  }

  @Override
  public void onLeaderStart(long term) {
    roles.leads(term);
    if (term == lastLed) { // A term is won only once.
      leadershipResumed.run();
    }
    lastLed = term;
  }

  @Override
  public void onLeaderStop(Status status) {
    LOG.info("No leader any more: {}", status.getErrorMsg());
    roles.leadsNoMore();
  }

  @Override
  public void onStartFollowing(LeaderChangeContext context) {
    roles.follows(context.getLeaderId(), context.getTerm());
  }

  @Override
  public void onStopFollowing(LeaderChangeContext context) {
    roles.followsNobody(context.getTerm());
  }

  @Override
  public void onError(@Nullable RaftException error) {
    roles.failed(
        error == null
            ? "JRaft has failed."
            : "JRaft has halted this member: " + error.getStatus().getErrorMsg());
  }
}
