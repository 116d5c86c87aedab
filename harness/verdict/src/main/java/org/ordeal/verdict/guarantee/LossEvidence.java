package org.ordeal.verdict.guarantee;

import static org.ordeal.history.AnomalyKind.NEVER_DELIVERED;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.UNDECIDED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.VIOLATED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.WAIVED;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.history.Explanation;
import org.ordeal.history.Explanation.Copies;
import org.ordeal.history.Explanation.Suspect;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.LossCause;
import org.ordeal.history.text.Plurals;

/**
 * The condition of {@link Waiver#UNGUARANTEED_LOSS}: the configuration gives no guarantee under the
 * fault as it happened, and the leader and all other copies that it relies on were seen to lack the
 * message.
 *
 * @param faults of the run
 * @param costly tells whether the fault at a position may cost messages by a cause
 * @param replicas size of a group
 * @param reliedOn replicas that must lack a message before it may be lost
 * @param audit whether nobody can look at the disks
 */
record LossEvidence(
    List<FaultRecord> faults,
    BiPredicate<Integer, LossCause> costly,
    int replicas,
    int reliedOn,
    boolean audit) {

  private static final Comparator<Ruling> MILDEST = Comparator.comparing(Ruling::state);

  /** Returns the mildest ruling that one fault allows; the strictest where several are needed. */
  Ruling rule(Explanation explanation) {
    return Stream.concat(Stream.of(explanation.faults()), explanation.alsoNeeded().stream())
        .map(any -> any.stream().map(one -> rule(explanation, one)).min(MILDEST).orElseThrow())
        .max(MILDEST)
        .orElseThrow();
  }

  private Ruling rule(Explanation why, Suspect candidate) {
    Optional<FaultRecord> known = candidate.among(faults).filter(FaultRecord::acted);
    if (known.filter(fault -> fault.traits().has(UNKNOWN)).isPresent()) {
      return new Ruling(
          UNDECIDED,
          "The run does not say what the fault %s can do to data, so it is not known whether this is waived. Declare the fault's traits and run again."
              .formatted(candidate.fault()));
    }
    if (known.filter(fault -> costly.test(faults.indexOf(fault), candidate.cause())).isEmpty()) {
      return new Ruling(VIOLATED, "");
    }
    Ruling ruling = byCopies(candidate, known.orElseThrow());
    // No message is given up on an assumption, except in an audit, which can measure nothing.
    boolean assumed = why.anomaly() == NEVER_DELIVERED && candidate.copies().assumed() && !audit;
    return assumed && ruling.state() == WAIVED
        ? new Ruling(UNDECIDED, "A fault may have taken the retry, but nothing shows that.")
        : ruling;
  }

  private Ruling byCopies(Suspect candidate, FaultRecord fault) {
    Copies copies = candidate.copies();
    String successor = candidate.cause() == LossCause.UNREPLICATED ? copies.leader() : null;
    String when =
        successor == null ? "After " + candidate.fault() : "When %s took over".formatted(successor);
    if (copies.leaderHolds() || replicas - copies.holding().size() < reliedOn) {
      String fact =
          "%s, the log of %s had what is missing.".formatted(when, names(copies.holding()));
      return new Ruling(VIOLATED, copies.assumed() ? "" : fact);
    }
    if (!copies.leaderLacks() || copies.lacking().size() < reliedOn) {
      return new Ruling(
          UNDECIDED,
          "The history does not tell %s after %s, so it is not known whether this is waived."
              .formatted(
                  copies.leader() == null ? "which broker led" : "what the brokers' logs held",
                  candidate.fault()));
    }
    if (copies.assumed()
        && !audit
        && candidate.cause() == LossCause.UNSYNCED
        && fault.traits().dropsUnsynced()) {
      return byDisk(fault, String.valueOf(copies.leader()), when);
    }
    return new Ruling(
        WAIVED,
        (copies.assumed()
                ? "%s, %s may have lacked what is missing: an assumption from its time, since no files were read for it."
                : "%s, the log of %s lacked what is missing, as read in the files.")
            .formatted(when, successor == null ? names(copies.lacking()) : successor));
  }

  /** Rules on what no log shows, such as a topic: the leader's disk must have dropped something. */
  private static Ruling byDisk(FaultRecord fault, String leader, String when) {
    Predicate<Fact> seen =
        fact -> fault.seen(fact).stream().anyMatch(one -> one.node().equals(leader));
    String disk = "%s, the disk of %s ".formatted(when, leader);
    if (seen.test(Fact.DROPPED_UNSYNCED) || seen.test(Fact.DROPPED_BY_FAILED_SYNC)) {
      return new Ruling(
          WAIVED,
          disk
              + "had dropped unsynced data; that what is missing was among it is an assumption from its time.");
    }
    return seen.test(Fact.DROPPED_NOTHING)
        ? new Ruling(VIOLATED, disk + "had dropped nothing.")
        : new Ruling(
            UNDECIDED,
            disk + "was not seen to drop anything, so it is not known whether this is waived.");
  }

  private static String names(List<String> nodes) {
    return Plurals.listed(nodes, "and", "no broker");
  }
}
