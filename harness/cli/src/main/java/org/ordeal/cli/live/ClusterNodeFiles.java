package org.ordeal.cli.live;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.ordeal.cluster.runtime.ServerDirectory;
import org.ordeal.model.store.PrivateDirectory;

/**
 * The files of the nodes of a cluster for manual tests. With a secret property they are outside the
 * store until the cluster has ended. Thread-safe: a shutdown hook closes them too.
 */
final class ClusterNodeFiles implements Closeable {
  private final PrivateDirectory files;
  private boolean closed;

  /** Continues with the data that the directory has from an earlier cluster. */
  ClusterNodeFiles(Path directory, Map<String, String> properties) throws IOException {
    files = ServerDirectory.open(directory, properties);
    files.borrow("nodes");
  }

  /** Returns the directory in which the cluster runs. */
  Path path() {
    return files.path();
  }

  /** Puts the files into the store, without their secrets. No node may run any more. */
  @Override
  public synchronized void close() throws IOException {
    if (!closed) {
      closed = true;
      try (files) {
        files.publishAll();
      }
    }
  }
}
