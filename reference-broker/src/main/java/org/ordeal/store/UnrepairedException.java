package org.ordeal.store;

import java.io.IOException;
import java.util.List;

/** Damage for which no peer has supplied a copy. */
public final class UnrepairedException extends IOException {
  private final LogPeer.Gap gap;
  private final List<LogPeer.Holding> answers;

  /** Takes the answer of each peer, and a phrase that names the damaged thing. */
  public UnrepairedException(String what, LogPeer.Gap gap, List<LogPeer.Holding> answers) {
    super("%s is damaged, and no reachable member has an intact copy.".formatted(what));
    this.gap = gap;
    this.answers = List.copyOf(answers);
  }

  public LogPeer.Gap gap() {
    return gap;
  }

  /** Returns whether all peers have answered, so that no copy is left. */
  public boolean isGone() {
    return !answers.contains(LogPeer.Holding.UNKNOWN);
  }

  /** Returns whether the group goes on without these entries. */
  public boolean isObsolete() {
    return answers.contains(LogPeer.Holding.ABSENT_ON_LEADER);
  }
}
