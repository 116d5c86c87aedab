package org.ordeal.verdict.guarantee;

/** The effect of a fault on what the replicas of one group have stored, mildest first. */
public enum FaultImpact {
  /** No fault, or only faults of clients and of name servers that elect nobody. */
  NONE("no fault of a broker"),
  /**
   * Nothing that was stored is touched, but another master may be elected: networks, pauses,
   * clocks, slow or full disks.
   */
  FAIL_OVER("a fail-over"),
  /** SIGKILL of one replica: the page cache survives. */
  KILL_ONE("kill of one replica"),
  /** SIGKILL of several replicas at once. */
  KILL_ALL("kill of several replicas at once"),
  /** The disk of one replica refuses to write or to flush; what it held in memory may be gone. */
  DISK_ERROR("disk errors of one replica"),
  /** The disks of several replicas fail, or one disk fails while another replica has lost power. */
  DISK_ERROR_MANY("disk errors of several replicas"),
  /** One replica loses what was not fsynced. */
  POWER_ONE("power loss of one replica"),
  /** A majority or all lose what was not fsynced. */
  POWER_MANY("power loss of a majority or all replicas"),
  /** A replica comes back with files that are older, shorter or other than it wrote. */
  DISK_CORRUPT("corrupted or rolled-back files of one replica"),
  /** A disk is gone with everything on it. */
  DISK_LOST("a lost disk"),
  /** Several disks are gone before the first was filled again. */
  DISK_LOST_MANY("several lost disks");

  private final String text;

  FaultImpact(String text) {
    this.text = text;
  }

  /** Returns the impact as part of a sentence. */
  public String describe() {
    return text;
  }
}
