package org.ordeal.store;

import java.io.IOException;
import java.util.List;
import org.ordeal.store.LogPeer.Holding;

/** Damage for which no peer has supplied a copy. */
public final class UnrepairedException extends IOException {
  private final LogPeer.Gap gap;
  private final List<Holding> answers;

  /** Takes the answer of each peer, and a phrase that names the damaged thing. */
  public UnrepairedException(String what, LogPeer.Gap gap, List<Holding> answers) {
    super("%s is damaged, and no reachable member has an intact copy.".formatted(what));
    this.gap = gap;
    this.answers = List.copyOf(answers);
  }

  public LogPeer.Gap gap() {
    return gap;
  }

  /** Returns whether no copy is left: all peers have answered, and none may still offer one. */
  public boolean isGone() {
    return !answers.contains(Holding.UNKNOWN) && !answers.contains(Holding.DIFFERENT);
  }

  /** Returns whether the group goes on without these entries. */
  public boolean isObsolete() {
    return answers.contains(Holding.ABSENT_ON_LEADER);
  }
}
