package org.ordeal.cli.options;

import org.ordeal.cluster.Systems;
import org.ordeal.model.failure.UsageException;

/** The option {@code --system} of the commands that read the files of a release, and run none. */
public final class ReleaseOption {
  private ReleaseOption() {}

  /** Returns the version of Apache RocketMQ that a value names; empty for an empty value. */
  public static String version(String system) {
    String release = system.isEmpty() ? "" : Systems.traits(system).release();
    if (system.isEmpty() || !release.isEmpty()) {
      return release;
    }
    throw new UsageException(
        "--system names a version of Apache RocketMQ here, such as rocketmq:5.1.0, not '%s'."
            .formatted(system));
  }
}
