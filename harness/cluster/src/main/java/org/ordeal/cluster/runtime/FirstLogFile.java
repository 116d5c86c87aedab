package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.cluster.ClusterException;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.ClusterRuntime.Launch;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.store.FileTree;

/**
 * Lets the commit logs of Apache's brokers begin far from zero. A broker takes the position of a
 * file from its name, and goes on in the last one.
 */
final class FirstLogFile {

  private static final int USUAL_BYTES = 1 << 30;

  private FirstLogFile() {}

  /** Gives each broker an empty and durable file, if the launch asks for one. */
  static void create(Launch launch, List<? extends ClusterNode> brokers) throws ClusterException {
    long position = launch.provisions().logStart();
    if (position == 0) {
      return;
    }
    for (ClusterNode broker : brokers) {
      int bytes =
          Configuration.of(
                  launch.spec().topology(),
                  launch.system().settings(launch.spec(), broker.member()))
              .number(HarnessSetting.COMMIT_LOG_FILES.key(), USUAL_BYTES);
      Path file = broker.store().resolve("commitlog/%020d".formatted(position - position % bytes));
      try {
        Files.createDirectories(file.getParent());
        try (var empty = new RandomAccessFile(file.toFile(), "rw")) {
          empty.setLength(bytes);
        }
        FileTree.sync(broker.store());
      } catch (IOException unwritable) {
        throw new ClusterException(
            "The log of %s cannot be begun: %s.".formatted(broker.name(), unwritable), unwritable);
      }
    }
  }
}
