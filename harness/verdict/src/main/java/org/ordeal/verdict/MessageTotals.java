package org.ordeal.verdict;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Verdict;

/** Makes the message counts of a run from those of its checks. */
final class MessageTotals {

  /** The check that puts each acknowledged message into a class. */
  private static final String ACCOUNTS = "durability";

  /** Anomalies that each stand for a message that is in no queue. */
  private static final Set<AnomalyKind> MISSING =
      EnumSet.of(
          AnomalyKind.NEVER_DELIVERED,
          AnomalyKind.COMMITTED_MISSING,
          AnomalyKind.CONSUMED_THEN_LOST);

  private MessageTotals() {}

  /**
   * Returns the counts of the check that accounts for every message. Without it the largest count
   * of any check is used: what consumers miss is lost, or unreadable if a log holds it, and where a
   * check could not judge, the rest is undecided.
   *
   * @param attempted sends in the history; used where no check counted
   * @param acknowledged those that certainly took effect
   */
  static MessageCounts of(Map<String, CheckResult> checks, long attempted, long acknowledged) {
    CheckResult accounts = checks.getOrDefault(ACCOUNTS, checks.get("log"));
    Map<String, Long> counts = new HashMap<>();
    if (accounts != null && accounts.counts().containsKey("acknowledged")) {
      counts.putAll(accounts.counts());
    } else {
      checks
          .values()
          .forEach(check -> check.counts().forEach((n, c) -> counts.merge(n, c, Math::max)));
      counts.putIfAbsent("attempted", attempted);
      counts.putIfAbsent("acknowledged", acknowledged);
      classify(counts, checks.values());
    }
    MessageCounts messages = MessageCounts.of(counts);
    assert messages.served() >= 0 : messages;
    return messages;
  }

  /** Puts acknowledged messages into classes by what checks of other promises miss. */
  private static void classify(Map<String, Long> counts, Collection<CheckResult> checks) {
    long acknowledged = counts.getOrDefault("acknowledged", 0L);
    long missing =
        MISSING.stream().mapToLong(anomaly -> counts.getOrDefault(anomaly.id(), 0L)).sum();
    long inLog =
        MISSING.stream().mapToLong(anomaly -> counts.getOrDefault(anomaly.inLog(), 0L)).sum();
    counts.merge(AnomalyKind.UNREADABLE.id(), inLog, Math::max);
    long lost =
        counts.merge(
            AnomalyKind.LOST.id(), Math.max(0, Math.min(missing, acknowledged) - inLog), Math::max);
    if (checks.stream()
        .anyMatch(check -> check.verdict() == Verdict.UNKNOWN || check.doubt() != null)) {
      long known = lost + counts.getOrDefault(AnomalyKind.UNREADABLE.id(), 0L);
      counts.putIfAbsent(MessageCounts.UNDECIDED, Math.max(0, acknowledged - known));
    }
  }
}
