package org.ordeal.replication;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.ordeal.replication.Identity.Standing;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.replication.state.SnapshotInstall;
import org.ordeal.store.DamagedLogException;
import org.ordeal.store.Disk;
import org.ordeal.store.LogFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the store of a member of a group. Where the log lacks what this member had forced, and so
 * may have acknowledged, its vote could elect a leader without it: the log is set aside, and the
 * member comes back as one that has lost its disk ({@link Admission}).
 *
 * <pre>
 *   1  identity: another incarnation, FRESH
 *   2  derived files are deleted
 *   3  storePathCommitLog/lost-INCARNATION/    the files of the old log; nothing reads or deletes them
 * </pre>
 *
 * A crash after the first step leaves a FRESH store with records, which is set aside when it is
 * opened next.
 */
final class DamagedStore {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedStore.class);
  private static final String PREFIX = "lost-";

  private DamagedStore() {}

  /** Opens the store, or a new one in the place of a damaged one. */
  static ReplicaStore openOrReplace(
      Disk disk,
      ReplicaConfig config,
      Identity identity,
      List<Replica.ArrivalListener> listeners,
      Consumer<IOException> onFailure)
      throws IOException {
    if (identity.standing() != Standing.FRESH) {
      try {
        requireLog(disk, config);
        return new ReplicaStore(disk, config, listeners, onFailure);
      } catch (DamagedLogException e) {
        LOG.error(
            "{} The log of {} is set aside, and its group is asked to take it in anew.",
            e.getMessage(),
            config.self());
        identity.renew();
      }
    }
    empty(disk, config, PREFIX + identity.incarnation());
    return new ReplicaStore(disk, config, listeners, onFailure);
  }

  /** A log is there before its member takes part, and from then on for ever. */
  private static void requireLog(Disk disk, ReplicaConfig config) throws IOException {
    if (!SnapshotInstall.hasBegun(disk, config)
        && !LogFiles.exists(disk, config.commitLogDirectory())) {
      throw new DamagedLogException(
          "The commit log in %s is missing.".formatted(config.commitLogDirectory()));
    }
  }

  private static void empty(Disk disk, ReplicaConfig config, String name) throws IOException {
    if (SnapshotInstall.hasBegun(disk, config)) {
      SnapshotInstall.abandon(disk, config);
    }
    for (var derived : List.of("state", "consumequeue", "index")) {
      disk.deleteTree(config.directory().resolve(derived));
    }
    if (LogFiles.setAside(disk, config.commitLogDirectory(), name)) {
      disk.deleteTree(SnapshotInstall.directory(config));
      LOG.warn("The old log is kept in {}.", config.commitLogDirectory().resolve(name));
    }
  }
}
