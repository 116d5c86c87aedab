package org.ordeal.findings;

import java.util.Map;
import org.ordeal.model.configuration.Retention;
import org.ordeal.model.configuration.StorePaths;

/** A condition of a defect that no single property states. */
public enum StoreCondition {
  /** A delay level or a timer can wait for longer than the log is kept. */
  WAIT_BEYOND_RETENTION("a wait above fileReservedTime"),
  /** The commit log is in several folders. */
  SEVERAL_LOG_FOLDERS("several folders in storePathCommitLog");

  /** The condition for a table of findings. */
  public final String text;

  StoreCondition(String text) {
    this.text = text;
  }

  boolean holds(Map<String, String> properties) {
    return switch (this) {
      case WAIT_BEYOND_RETENTION -> {
        Retention retention = Retention.of(properties);
        yield retention.expiresDelays() || retention.expiresWithin(retention.timerWait());
      }
      case SEVERAL_LOG_FOLDERS -> StorePaths.of(properties, "", "").log().size() > 1;
    };
  }
}
