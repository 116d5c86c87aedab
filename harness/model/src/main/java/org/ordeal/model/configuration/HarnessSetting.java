package org.ordeal.model.configuration;

import java.util.Arrays;
import java.util.Optional;

/**
 * A broker property that the harness sets unless the user does. Beside names, addresses, paths, the
 * topology, the flush mode and the properties of the workload, there are no others.
 */
public enum HarnessSetting {
  COMMIT_LOG_FILES(
      Need.MACHINE, "mappedFileSizeCommitLog", "67108864", "1073741824", "fault disks are small"),
  DISK_RATIO(
      Need.MACHINE,
      "diskMaxUsedSpaceRatio",
      "95",
      "75",
      "the disk of this machine may be three quarters full"),
  SLAVE_READS(
      Need.CONVENIENCE, "slaveReadEnable", "true", "false", "workloads may read every replica"),
  TRANSACTION_METRICS(
      Need.CONVENIENCE,
      "transactionMetricFlushInterval",
      "500",
      "3000",
      "a thread spins for this long after every start"),
  /** Only in runs that neither use timers nor measure speed; see {@link #inEveryCluster}. */
  TIMER_WHEEL(
      Need.CONVENIENCE, "timerWheelEnable", "false", "true", "an idle timer wheel costs time");

  /** The reasons for which a run has a setting. */
  public enum Need {
    /** Every broker needs it on one shared machine. No check rests on it. */
    MACHINE,
    /**
     * Apache's brokers get it to show more or to save time. A cluster of {@code --like} does not:
     * it has the user's value, or else Apache's default.
     */
    CONVENIENCE
  }

  private final Need need;
  private final String key;
  private final String value;
  private final String apacheDefault;
  private final String reason;

  HarnessSetting(Need need, String key, String value, String apacheDefault, String reason) {
    this.need = need;
    this.key = key;
    this.value = value;
    this.apacheDefault = apacheDefault;
    this.reason = reason;
  }

  /** Finds the setting of a property. */
  public static Optional<HarnessSetting> of(String key) {
    return Arrays.stream(values()).filter(setting -> setting.key.equals(key)).findAny();
  }

  /** Returns whether every cluster gets it, rather than the runs whose plan adds it. */
  public boolean inEveryCluster() {
    return this != TIMER_WHEEL;
  }

  public Need need() {
    return need;
  }

  public String key() {
    return key;
  }

  public String value() {
    return value;
  }

  /** Returns the value of a broker whose file does not have the key. */
  public String apacheDefault() {
    return apacheDefault;
  }

  /** Returns why the harness sets it, as a clause. */
  public String reason() {
    return reason;
  }
}
