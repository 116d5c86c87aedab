package org.ordeal.replication;

import java.io.IOException;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.replication.state.SnapshotInstall;
import org.ordeal.store.CommitLog;
import org.ordeal.store.DamagedLogException;
import org.ordeal.store.Disk;
import org.ordeal.store.LogFiles;
import org.ordeal.store.UnrepairedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the store of a member of a group. A member that has lost both vote files or the end of its
 * log does not know what it has promised, and its vote could elect a leader without acknowledged
 * entries. It takes another incarnation before recovery removes the evidence, and comes back as a
 * new member ({@link Admission}). It keeps the rest of its log, which may be the last good copy.
 */
final class DamagedStore {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedStore.class);

  interface Opener {
    ReplicaStore open(CommitLog.OnDamage onDamage) throws IOException;
  }

  private DamagedStore() {}

  static ReplicaStore open(Disk disk, ReplicaConfig config, Identity identity, Opener opener)
      throws IOException {
    var vote = config.directory().resolve(VoteFile.NAME);
    if (identity.standing() != Identity.Standing.FRESH) {
      try {
        // Log and vote file are there before their member takes part, and from then on for ever.
        if (!SnapshotInstall.hasBegun(disk, config)
            && !LogFiles.exists(disk, config.commitLogDirectory())) {
          throw new DamagedLogException(
              "The commit log in %s is missing.".formatted(config.commitLogDirectory()));
        }
        var store = opener.open(CommitLog.OnDamage.REFUSE);
        if (new VoteFile(disk, vote, store.log().lastTerm(), false).isIntact()) {
          return store;
        }
        store.close();
        throw new DamagedLogException(vote + " and its copy are missing, damaged or outdated.");
      } catch (DamagedLogException e) {
        LOG.error("{} The group is asked to take {} in anew.", e.getMessage(), config.self());
        identity.renew();
      }
    }
    ReplicaStore store;
    try {
      store = opener.open(CommitLog.OnDamage.SET_ASIDE);
    } catch (DamagedLogException | UnrepairedException e) { // Not even its beginning is known.
      ReplicaStore.setAside(disk, config);
      store = opener.open(CommitLog.OnDamage.SET_ASIDE);
    }
    new VoteFile(disk, vote, store.log().lastTerm(), true).load();
    return store;
  }
}
