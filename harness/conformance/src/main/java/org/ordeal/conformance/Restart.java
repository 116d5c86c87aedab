package org.ordeal.conformance;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A way to take the step {@code restart}. Answers are recorded with {@link #STOP}. The reference
 * broker guarantees the same answers after each of the others.
 */
enum Restart {
  /** The broker and its NameServer are stopped in an orderly way, and started. */
  STOP("a clean restart", 1),
  /** The broker and its NameServer are killed, and the broker is started first. */
  KILL("kill -9", 1),
  /** Two members lead in turn, and the third is restarted. */
  TRANSFER("a change of leader", 3),
  /** The leader takes many writes while its followers are dead, steps down, and leads again. */
  OUTAGE("a time without a majority", 3),
  /** A member loses its store, gets the state from the leader, and then leads. */
  REPLACE("a change to a leader that had lost its store", 3),
  /** A member leaves, joins with an empty store, and leads after all were killed. */
  REJOIN("kill -9 of a group with a new member", 3),
  /** The leader is killed, and started when the others have elected a leader. */
  FAIL_OVER("kill -9 of the leader", 3),
  /** The leader is frozen until the others have elected a leader. */
  PAUSE("a pause of the leader", 3),
  /** The leader transfers the leadership to a member that is frozen, and so has to go on itself. */
  FAILED_TRANSFER("a leadership transfer that fails", 3),
  /** Syncs fail, and the members are rebooted. One healthy disk would hide an ignored error. */
  DISK_ERROR("failed syncs", 3),
  /** All disks are full for seconds, and nobody is restarted. */
  FULL_DISKS("full disks", 3),
  /** All members lose power, and the old leader is frozen as soon as they run again. */
  POWER_LOSS("a power loss", 3),
  /** Each restart takes the next way of {@link #inTurn}. */
  ALL("several kinds of restart", 3);

  private final String text;
  private final int brokers;

  Restart(String text, int brokers) {
    this.text = text;
    this.brokers = brokers;
  }

  /** Parses the spelling of case files, such as {@code failed-transfer}. */
  static Restart named(Object name) {
    return valueOf(name.toString().toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /**
   * Returns the ways that this stands for. Some that keep the leader's process come last, so that
   * what they leave behind shows.
   *
   * @param disks whether the brokers have fault disks
   */
  List<Restart> inTurn(boolean disks) {
    if (this != ALL) {
      return List.of(this);
    }
    return Stream.of(
            KILL,
            FAIL_OVER,
            STOP,
            REPLACE,
            DISK_ERROR,
            POWER_LOSS,
            PAUSE,
            TRANSFER,
            OUTAGE,
            FULL_DISKS,
            FAILED_TRANSFER)
        .filter(way -> disks || !way.usesDisks())
        .toList();
  }

  boolean usesDisks() {
    return EnumSet.of(DISK_ERROR, FULL_DISKS, POWER_LOSS, ALL).contains(this);
  }

  String describe() {
    return text;
  }

  int brokers() {
    return brokers;
  }
}
