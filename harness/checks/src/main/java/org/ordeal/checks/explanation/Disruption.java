package org.ordeal.checks.explanation;

import java.util.Set;

/** The kinds of interval on a {@link FaultTimeline}. One fault may be of several kinds. */
public enum Disruption {
  /** Any fault, election or restart of all brokers, until the cluster first served again. */
  OUT_OF_SERVICE,
  /** Any fault, election or restart of all brokers, until the cluster has recovered. */
  UNRECOVERED,
  /** The same, if it hit a broker of the queue's group. */
  BROKER_FAULT,
  /** The same, if the master's process ended or another leadership began. */
  MASTER_LOSS,
  /**
   * The same, if the process of the node, or else of any broker, ended or another leadership began.
   */
  BROKER_LOSS,
  /**
   * Another leadership began, or the run restarted all brokers; until the cluster has recovered.
   */
  ELECTION,
  /** An election that no fault explains, until the cluster served again. */
  UNPROVOKED_ELECTION,

  /** A send failed after more than a second. */
  SEND_TIMEOUT,
  /** A send succeeded after more than a second. */
  SLOW_SEND,
  /**
   * A broker or its client waited for a processor for most of a sample; and an election that only
   * this explains, until the cluster served again.
   */
  STARVED,

  /** A clock fault, and the time after it in which the clock comes to where it had been. */
  CLOCK_SKEW,
  /** A fault that has not declared its effects. */
  UNDECLARED_FAULT,
  /** A fault of the node itself, of the network, of a client or of a NameServer. */
  UNREACHABLE,
  /** A fault that takes data from the node's disk, synced or not. */
  DATA_LOSS,
  /** The same, until the cluster has recovered. */
  REFILLING,
  /** A fault that may damage or roll back the node's files. */
  FILE_DAMAGE,
  /** The node's disk was replaced by an empty disk. */
  DISK_LOSS,
  /** The node's disk was full, stalled, or returned errors. */
  DISK_FAILURE;

  boolean lastsUntilRecovery() {
    return Set.of(OUT_OF_SERVICE, UNRECOVERED, BROKER_FAULT, MASTER_LOSS, BROKER_LOSS, ELECTION)
        .contains(this);
  }
}
