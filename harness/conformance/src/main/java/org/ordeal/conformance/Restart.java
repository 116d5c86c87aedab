package org.ordeal.conformance;

import java.util.List;
import java.util.Locale;

/**
 * A way to take the step {@code restart}. Answers are recorded with {@link #STOP}. The reference
 * broker promises the same answers after each of the others.
 */
enum Restart {
  /** The broker and its NameServer are stopped in an orderly way, and started. */
  STOP("a clean restart", 1),
  /** The broker and its NameServer are killed, and the broker is started first. */
  KILL("kill -9", 1),
  /** Two members lead in turn, and the third is restarted. */
  HAND_OVER("a change of leader", 3),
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
  /** The leader hands over to a member that is frozen, and so has to go on itself. */
  FAILED_HAND_OVER("a hand-over that fails", 3),
  /** Each restart takes the next way of {@link #IN_TURN}. */
  ALL("several kinds of restart", 3);

  /** Some ways that keep the leader's process come last, so that what they leave behind shows. */
  static final List<Restart> IN_TURN =
      List.of(KILL, FAIL_OVER, STOP, REPLACE, PAUSE, HAND_OVER, OUTAGE, FAILED_HAND_OVER);

  private final String words;
  private final int brokers;

  Restart(String words, int brokers) {
    this.words = words;
    this.brokers = brokers;
  }

  static Restart named(Object name) {
    return valueOf(name.toString().toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  String words() {
    return words;
  }

  int brokers() {
    return brokers;
  }
}
