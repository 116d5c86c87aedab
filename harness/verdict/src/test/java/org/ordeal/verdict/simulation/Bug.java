package org.ordeal.verdict.simulation;

import static org.ordeal.history.messaging.Feature.DELAY_LEVELS;
import static org.ordeal.history.messaging.Feature.FIFO;
import static org.ordeal.history.messaging.Feature.POP;
import static org.ordeal.history.messaging.Feature.PUSH;
import static org.ordeal.history.messaging.Feature.RETRIES;
import static org.ordeal.history.messaging.Feature.TRANSACTIONS;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.Feature;

/** The one way in which a simulated cluster misbehaves. */
enum Bug {
  NONE(null, _ -> true),

  // Repeats and lateness break no guarantee.
  DELIVERS_TWICE(null, with(PUSH)),
  REPLAYS_QUEUES(null, with(FIFO)),
  FORGETS_POP_ACKS(null, with(POP)),
  WAKES_POLLS_LATE(null, with(PUSH)),
  SLOW_LISTENER(null, with(PUSH)),
  RELEASES_LATE(null, with(DELAY_LEVELS)),
  RELEASES_TWICE(null, with(DELAY_LEVELS)),
  COMMITS_ONLY_AFTER_ASKING(null, with(TRANSACTIONS)),

  ACKS_BEFORE_FLUSH(Breach.NOT_DURABLE, s -> s.setup().sync()),
  ACKS_BEFORE_REPLICATION(
      Breach.LOST, s -> s.failsOver() && s.setup().quorum() > 1 && !s.setup().sync()),
  RECOVERY_CUTS_LOG(Breach.LOST, Scenario::hitsLeaderFirst),
  CLOSING_RESTART_CUTS_LOG(Breach.LOST, _ -> true),
  HIDES_MESSAGE(Breach.UNREADABLE, _ -> true),
  ALTERS_MESSAGE(Breach.NOT_SENT, _ -> true),
  ALTERS_DELIVERY(Breach.NOT_SENT, with(PUSH)),
  INVENTS_MESSAGE(Breach.NOT_SENT, _ -> true),
  STORES_REFUSED_MESSAGE(Breach.NOT_SENT, _ -> true),
  STORES_TWICE(Breach.STORED_TWICE, _ -> true),
  RELEASES_EARLY(Breach.EARLY, with(DELAY_LEVELS)),
  RETRIES_EARLY(Breach.EARLY, with(RETRIES)),
  SHOWS_HALF_MESSAGE(Breach.UNCOMMITTED, with(TRANSACTIONS)),
  DELIVERS_HALF_MESSAGE(Breach.UNCOMMITTED, with(TRANSACTIONS).and(with(PUSH))),
  COMMITS_ROLLBACK(Breach.UNCOMMITTED, with(TRANSACTIONS)),
  SWAPS_DELIVERIES(Breach.OUT_OF_ORDER, with(FIFO)),
  SWAPS_SENDERS(Breach.OUT_OF_ORDER, with(FIFO)),
  GRANTS_LOCK_TWICE(Breach.TWO_OWNERS, with(FIFO)),
  DEAD_LETTERS_AT_ONCE(Breach.DEAD_WITHOUT_DELIVERY, with(RETRIES)),
  POP_DEAD_LETTERS_AT_ONCE(Breach.DEAD_WITHOUT_DELIVERY, with(POP)),
  DROPS_DELAYED_MESSAGE(Breach.NEVER_RELEASED, with(DELAY_LEVELS)),
  DROPS_COMMIT(Breach.NEVER_RELEASED, with(TRANSACTIONS)),
  STOPS_RELEASING(Breach.NEVER_RELEASED, with(DELAY_LEVELS)),
  STOPS_ASKING(Breach.NEVER_RELEASED, with(TRANSACTIONS)),
  SKIPS_MESSAGE(Breach.SKIPPED, with(PUSH).or(with(FIFO))),
  POP_SKIPS_MESSAGE(Breach.NEVER_DELIVERED, with(POP)),
  RESUMES_AT_END(Breach.SKIPPED, with(PUSH).and(Scenario::hitsLeaderFirst)),
  DROPS_RETRY(Breach.NEVER_RETRIED, with(RETRIES)),
  DROPS_POP_RETRY(Breach.NEVER_RETRIED, with(POP)),
  STOPS_DELIVERING_QUEUE(Breach.NEVER_DELIVERED, with(PUSH)),
  STOPS_POPS(Breach.NEVER_DELIVERED, with(POP)),
  FOLLOWER_SWAPS_MESSAGES(Breach.REPLICAS_DIFFER, Scenario::isReplicated),
  FOLLOWER_STOPS_COPYING(Breach.REPLICA_BEHIND, Scenario::isReplicated),
  BROKER_STAYS_DOWN(Breach.UNRECOVERED, s -> s.faults().getFirst().endsProcess()),
  REFUSES_SENDS(Breach.UNRECOVERED, _ -> true),
  REFUSES_TRANSACTIONS(Breach.UNRECOVERED, with(TRANSACTIONS)),
  WAITS_FOR_FORMER_LEADER(Breach.NO_FAIL_OVER, Scenario::failsOver),
  NEW_LEADER_SAYS_EMPTY(Breach.STALE_READ, s -> s.readsLog() && s.hitsLeaderFirst()),
  NEVER_STORES_OFFSETS(Breach.PROGRESS_LOST, with(PUSH)),
  NEVER_COPIES_OFFSETS(Breach.PROGRESS_LOST, with(PUSH).and(Scenario::isReplicated)),
  NEVER_STORES_DELAY_PROGRESS(Breach.PROGRESS_LOST, with(DELAY_LEVELS));

  /** The guarantee that the bug is meant to break; null if it is harmless. */
  final @Nullable Breach aim;

  /** Selects the scenarios in which the bug can show. */
  @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
  final Predicate<Scenario> needs;

  Bug(@Nullable Breach aim, Predicate<Scenario> needs) {
    this.aim = aim;
    this.needs = needs;
  }

  private static Predicate<Scenario> with(Feature feature) {
    return scenario -> scenario.features().contains(feature);
  }
}
