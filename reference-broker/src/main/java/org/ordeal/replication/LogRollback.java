package org.ordeal.replication;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.ordeal.replication.CommittedGuard.Contradiction;
import org.ordeal.replication.state.AbandonedEntries;
import org.ordeal.replication.state.ReplicaStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Goes back to the last entry in common with a leader that lacks what was committed, so that this
 * member can follow it; what is given up is kept aside ({@link AbandonedEntries}).
 */
record LogRollback(String self, ReplicaStore store, RoleBoard roles, Executor housekeeper) {
  private static final Logger LOG = LoggerFactory.getLogger(LogRollback.class);

  /** Starts the rollback on a thread of its own. */
  void begin(RaftGroup group, Contradiction first) {
    LOG.error(
        "The group has forgotten what it had acknowledged: its leader has another entry {} than"
            + " this member ({}), who knows it to be committed.",
        first.index(),
        self);
    Thread.startVirtualThread(
        () -> {
          try {
            group.restart(() -> giveUpFrom(group.term(), first));
          } catch (IOException | RuntimeException e) {
            roles.failed("It cannot follow a group that has forgotten entries: " + e.getMessage());
          }
        });
  }

  /**
   * Truncates on the housekeeper's thread, so that no checkpoint of the dropped entries follows.
   */
  private void giveUpFrom(long term, Contradiction first) throws IOException {
    requireHealthy();
    // JRaft does not run any more: what is true now stays true.
    if (term != first.leaderTerm() || store.log().term(first.index()) == first.entryTerm()) {
      LOG.warn("The leader of term {} leads no more: nothing is given up.", first.leaderTerm());
      return;
    }
    var given = new FutureTask<>(() -> store.giveUpFrom(first.index(), first.leaderTerm()));
    housekeeper.execute(given);
    try {
      LOG.error(
          "This member ({}) follows its leader and has given up its own entries from {} on; they"
              + " are kept in {}.",
          self,
          first.index(),
          given.get());
    } catch (ExecutionException e) {
      throw new IOException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
    requireHealthy();
  }

  /** A member that has failed is not started again: it may have forgotten its vote. */
  private void requireHealthy() throws IOException {
    var failure = roles.view().failure();
    if (failure != null) {
      throw new IOException(failure);
    }
  }
}
