package org.ordeal.replication;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.ForeignStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps two brokers from using one store, or one of its two directories: a lock in each, which the
 * operating system releases when the process ends.
 */
final class StoreLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreLock.class);
  private static final String FILE = "lock";

  private final List<FileChannel> channels = new ArrayList<>();

  private StoreLock() {}

  /**
   * Locks the directories of a store.
   *
   * @throws IOException with a message, where another broker uses or has written one of them
   */
  static StoreLock take(ReplicaConfig config) throws IOException {
    ForeignStore.refuse(config.directory(), config.commitLogDirectory());
    var lock = new StoreLock();
    try {
      lock.add(config.directory(), "storePathRootDir");
      if (!Files.isSameFile(
          config.directory(), Files.createDirectories(config.commitLogDirectory()))) {
        lock.add(config.commitLogDirectory(), "storePathCommitLog");
      }
      return lock;
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  private void add(Path directory, String key) throws IOException {
    Files.createDirectories(directory);
    var path = directory.resolve(FILE);
    var channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    channels.add(channel);
    try {
      if (channel.tryLock() != null) {
        return;
      }
    } catch (OverlappingFileLockException e) {
      LOG.debug("Locked by this very process.");
    }
    throw new IOException(
        "The store in %s is in use by another broker: %s is locked. Each broker needs a directory of its own (%s)."
            .formatted(directory, path, key));
  }

  @Override
  public void close() {
    for (var channel : channels) {
      try {
        channel.close();
      } catch (IOException e) {
        LOG.warn("A lock of the store could not be released: {}", e.toString());
      }
    }
  }
}
