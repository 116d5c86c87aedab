package org.ordeal.faults.disk;

import java.nio.file.Path;
import java.util.Map;

/**
 * The classes of the files in a system's store. Immutable.
 *
 * @param globs for each class that the system has, a glob on paths within the store; no path may
 *     match two
 */
public record StoreLayout(Map<FileClass, String> globs) {

  /** The layout of Apache RocketMQ, with DLedger, controllers and RocksDB. */
  public static final StoreLayout ROCKETMQ =
      new StoreLayout(
          Map.of(
              FileClass.COMMIT_LOG, "{commitlog,dledger-*/data}/**",
              FileClass.QUEUE, "{consumequeue*,batchconsumequeue}/**",
              FileClass.INDEX, "{index,dledger-*/index}/**",
              FileClass.CHECKPOINT, "{,dledger-*/}checkpoint*",
              FileClass.CONFIG, "config/**",
              FileClass.EPOCH, "{epochFileCheckpoint,brokerIdentity,dledger-*/currterm}*",
              FileClass.TIMER, "{timerwheel*,timerlog/**}"));

  public StoreLayout {
    globs = Map.copyOf(globs);
  }

  /** Returns the class of a path within the store, such as {@code commitlog/00000}. */
  public FileClass classOf(String path) {
    for (Map.Entry<FileClass, String> glob : globs.entrySet()) {
      if (PathGlob.matcher(glob.getValue()).matches(Path.of(path))) {
        return glob.getKey();
      }
    }
    return FileClass.OTHER;
  }
}
