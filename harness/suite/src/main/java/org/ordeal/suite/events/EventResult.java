package org.ordeal.suite.events;

import static java.util.stream.Collectors.joining;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.availability.ClientImpact;
import org.ordeal.checks.delivery.GroupsCheck.GroupCounts;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.Unavailability.Window;
import org.ordeal.history.Verdict;
import org.ordeal.history.settings.NodeNames;
import org.ordeal.reports.Headline;
import org.ordeal.reports.WritesAfterFault;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.verdict.program.ProgramResult;

/**
 * The effect of one event on a cluster. Immutable.
 *
 * @param what what became of the messages, or why that is not known
 * @param writes what producers saw; empty where that was not measured
 * @param missing acknowledged messages that the master's consumers do not get
 * @param guaranteed whether every message was read as guaranteed, and no known defect takes any
 * @param outageNanos time in which the cluster took no writes
 * @param advice for each failure: which known defect it is and what to do, or that it is new
 * @param remedy the properties that the known defects among the failures ask for
 * @param clients what an application saw; null where that was not measured
 * @param report the page of its run, relative to the store; empty where there is none
 */
public record EventResult(
    TestEvent event,
    EventStatus outcome,
    String what,
    String writes,
    long missing,
    @JsonProperty("promised") boolean guaranteed,
    long outageNanos,
    List<String> advice,
    Map<String, String> remedy,
    @Nullable ClientImpact clients,
    String report) {

  /** A producer that pauses between its sends cannot measure a shorter outage. */
  private static final long MIN_OUTAGE_NANOS = 1_000_000_000L;

  /** Least difference between two outages that is worth a remark. */
  private static final long NOTABLE_NANOS = 3 * MIN_OUTAGE_NANOS;

  /** The classes of results, the worst news first. */
  public enum EventStatus {
    FAILED(RowStatus.FAIL, "violated a guarantee"),
    FAILED_UNTESTED(RowStatus.FAIL, "could not be tested, on a cluster that violated a guarantee"),
    LOST(RowStatus.PASS_WITH_HARM, "lost messages, as these settings allow"),
    /** Nothing was lost this time, but the settings allow a loss, or a defect causes some. */
    AT_RISK(RowStatus.PASS_WITH_HARM, "may lose messages"),
    UNPROVEN(RowStatus.UNKNOWN, "had an unknown result"),
    NOT_TRIED(RowStatus.NOT_RUN, "could not be tested"),
    KEPT(RowStatus.PASS, ""),
    /** A measurement of acknowledgements or of speed contradicts no guarantee. */
    MEASURED(RowStatus.PASS, "");

    /** The predicate of such events in a headline; empty if they are no news. */
    final String news;

    final RowStatus row;
    public final Verdict verdict;

    EventStatus(RowStatus row, String news) {
      this.news = news;
      this.row = row;
      this.verdict = row.verdict;
    }
  }

  public EventResult {
    advice = List.copyOf(advice);
    remedy = Map.copyOf(remedy);
  }

  /** Returns the result of an event of which nothing is known. */
  static EventResult open(TestEvent event, EventStatus outcome, String why, String report) {
    return new EventResult(event, outcome, why, "", 0, false, 0, List.of(), Map.of(), null, report);
  }

  /** Returns the same measurements with another conclusion, which guarantees nothing. */
  private EventResult as(
      EventStatus status, String text, List<String> sentences, Map<String, String> settings) {
    return new EventResult(
        event,
        status,
        text,
        writes,
        missing,
        false,
        outageNanos,
        sentences,
        settings,
        clients,
        report);
  }

  /**
   * Reads the results of an event's round.
   *
   * @param guaranteed whether the settings guarantee to keep every message under the event
   * @param elects whether another broker could take the master's place
   */
  static EventResult of(
      TestEvent event, Results round, boolean guaranteed, boolean elects, String report) {
    boolean happened =
        round.faults().isEmpty() || round.faults().stream().anyMatch(FaultRecord::tookEffect);
    if (!happened || (!event.equals(TestEvent.ACKS) && failsWithoutFault(round))) {
      // A failure must not get lost, but it is not the event's.
      EventStatus status =
          round.verdict() == Verdict.FAIL ? EventStatus.FAILED_UNTESTED : EventStatus.NOT_TRIED;
      String why =
          (happened ? "The failure needs no fault. " : "The event was not seen to happen. ")
              + (round.verdict() == Verdict.FAIL
                  ? "The cluster failed all the same: " + Headline.of(round).line()
                  : round.reason());
      var told = Stream.concat(round.recognition().stream(), round.loggedDefects().stream());
      return open(event, status, why, report).as(status, why, told.toList(), Map.of());
    }
    if (round.verdict() == Verdict.UNKNOWN) {
      return open(event, EventStatus.UNPROVEN, round.reason(), report);
    }
    if (event.equals(TestEvent.ACKS) && round.verdict() == Verdict.PASS) {
      return open(
          event, EventStatus.MEASURED, "no OK came earlier than these settings allow", report);
    }
    if (event.equals(TestEvent.SPEED) && round.verdict() == Verdict.PASS) {
      String all = Figures.count(round.messages().acknowledged());
      return open(event, EventStatus.MEASURED, "lost none of " + all, report);
    }
    long missing = round.missingMessages() - round.messages().undecided();
    boolean allRead =
        round.messages().undecided() == 0
            && round.unrecovered().isEmpty()
            && !round.violations().contains(AnomalyKind.UNREADABLE.id())
            && !round.violations().contains(AnomalyKind.GONE_AFTER_RESTART.id());
    String all = Figures.count(round.messages().acknowledged());
    EventStatus outcome = guaranteed ? EventStatus.KEPT : EventStatus.AT_RISK;
    String what =
        "lost none of " + all + (guaranteed ? "" : " this time, but these settings allow a loss");
    if (round.verdict() == Verdict.FAIL) {
      outcome = EventStatus.FAILED;
      what = Headline.of(round).what(); // The advice has a line for each failure.
      String own = round.checks().containsKey(ProgramResult.CHECK) ? "; Ordeal's own load" : ";";
      if (round.messages().lost() > 0 && !round.violations().contains("lost")) {
        what += own + " also lost %s of %s".formatted(Figures.count(round.messages().lost()), all);
      } else if (missing == 0 && allRead) {
        what += own + " lost none of " + all;
      }
    } else if (round.messages().lost() > 0) {
      outcome = EventStatus.LOST;
      what =
          "lost %s of %s, as these settings allow"
              .formatted(Figures.count(round.messages().lost()), all);
    } else if (missing > 0 || round.obligations().count(WAIVED) > 0) {
      outcome = missing > 0 ? EventStatus.LOST : EventStatus.AT_RISK;
      what =
          Headline.waived(round)
              .filter(_ -> missing == 0)
              .findFirst()
              .orElse(Headline.of(round).what());
    }
    List<String> writes = new ArrayList<>();
    List<WritesAfterFault> outages =
        event.equals(TestEvent.ACKS) ? List.of() : WritesAfterFault.of(round);
    if (!elects && event.endsMaster()) {
      // Most measure only how soon Ordeal starts the master again. A proxy can make them longer.
      outages = outages.stream().filter(EventResult::outlastsFault).toList();
      writes.add("no fail-over: its group takes no writes until the master is back");
    }
    outages.stream()
        .map(WritesAfterFault::description)
        .filter(w -> !w.isEmpty())
        .distinct()
        .forEach(writes::add);
    boolean deposes =
        elects
            && (event.endsMaster() || event.equals(TestEvent.CUT_OFF))
            && !event.equals(TestEvent.POWER_ALL);
    if (deposes && round.proven().stream().noneMatch(FaultProof::leaderChanged)) {
      writes.add("no other broker took over");
    }
    Map<String, String> remedy = new TreeMap<>();
    for (Failure failure : round.failures()) {
      failure.defects().forEach(defect -> remedy.putAll(defect.properties()));
    }
    List<String> advice = new ArrayList<>(Headline.labels(round));
    advice.addAll(round.loggedDefects());
    if (event.equals(TestEvent.DISK) && !elects && round.followerOnly() > 0) {
      advice.add(
          "Never start a master with an empty disk: it does not fetch its slave's messages.");
    }
    long outage = outages.stream().mapToLong(WritesAfterFault::nanos).max().orElse(0);
    return new EventResult(
        event,
        outcome,
        what,
        String.join("; ", writes),
        missing,
        guaranteed && allRead,
        outage,
        advice,
        remedy,
        null,
        report);
  }

  /** An early acknowledgement needs no fault, but fails the events that make it do harm. */
  private static boolean failsWithoutFault(Results round) {
    return !round.failures().isEmpty()
        && round.failures().stream()
            .allMatch(
                one ->
                    !one.isEarlyAcknowledgement()
                        && !one.evidence().patterns().isEmpty()
                        && one.evidence().faultNanos().isEmpty());
  }

  private static boolean outlastsFault(WritesAfterFault outage) {
    return outage.resumedNanos() - NOTABLE_NANOS > outage.fault().lastNanos();
  }

  /**
   * Adds what an application saw. Only the judge fails an event, but one with a miss is never kept.
   */
  EventResult seenBy(ClientImpact seen) {
    boolean lost = outcome.verdict == Verdict.PASS && seen.sum(GroupCounts::missed) > 0;
    EventStatus missed = outcome == EventStatus.KEPT ? EventStatus.UNPROVEN : EventStatus.LOST;
    return with(lost ? missed : outcome, what, advice, seen);
  }

  /** Adds what became of the messages of the user's program. */
  EventResult with(ProgramResult program) {
    boolean lost = program.missing() > 0;
    String own = lost ? program.missing() + " missing, as these settings allow" : "nothing missing";
    String text = "your program: " + own + "; Ordeal's own load: " + what;
    return outcome.verdict == Verdict.PASS
        ? as(lost ? EventStatus.LOST : outcome, text, advice, remedy)
        : as(outcome, what, advice, remedy);
  }

  /** Puts the speed of its run before the text. */
  EventResult with(ClusterSpeed speed) {
    return with(outcome, speed.describe() + "; " + what, advice, clients);
  }

  /** Returns the result with the user's names for brokers. */
  EventResult named(NodeNames names) {
    return with(outcome, names.in(what), advice.stream().map(names::in).toList(), clients);
  }

  private EventResult with(
      EventStatus status, String text, List<String> told, @Nullable ClientImpact seen) {
    return new EventResult(
        event, status, text, writes, missing, guaranteed, outageNanos, told, remedy, seen, report);
  }

  /** Returns what became of the messages, and what the consumer made of them. */
  public String messages() {
    if (clients == null || clients.groups().isEmpty()) {
      return what;
    }
    return what
        + (clients.sum(GroupCounts::deliveries) == 0
            ? "; the consumer got nothing"
            : "; the consumer missed %d stored messages and got %d twice"
                .formatted(clients.sum(GroupCounts::missed), clients.sum(GroupCounts::repeated)));
  }

  /** Returns what producers saw: the outage of the cluster, then that of a default producer. */
  public String producers() {
    Window out = clients == null ? null : clients.defaultOutage();
    if (out == null) {
      return writes + (clients == null ? "" : "; a producer with Apache's defaults got no OK");
    }
    return writes
        + "; a producer with Apache's defaults "
        + (out.nanos() < MIN_OUTAGE_NANOS
            ? "went on"
            : (out.unended() ? "was still out after " : "was out for ")
                + Figures.duration(out.nanos()))
        + (outageNanos > 0 && out.nanos() > outageNanos + NOTABLE_NANOS
            ? " (pollNameServerInterval=1000 shortens that)"
            : "");
  }

  /** Returns the reasons of the sends that a stall has failed, and then the advice. */
  public List<String> details() {
    List<String> lines = new ArrayList<>(advice);
    if (event.equals(TestEvent.STALL) && clients != null && !clients.failedSends().isEmpty()) {
      lines.addFirst(
          clients.failedSends().entrySet().stream()
              .map(reason -> reason.getValue() + " " + reason.getKey())
              .collect(
                  joining(", ", "Not acknowledged: ", ". The application must send these again.")));
    }
    return lines;
  }

  /**
   * Returns the result as at risk if it was kept, although defects are known that lose messages.
   */
  EventResult despite(List<DefectMatch> risks) {
    if (risks.isEmpty()) {
      return this;
    }
    return outcome != EventStatus.KEPT
        ? as(outcome, what, advice, remedy)
        : as(
            EventStatus.AT_RISK,
            what + " this time, but this release can lose some",
            risks.stream().map(DefectMatch::message).toList(),
            risks.getFirst().properties());
  }

  /** Returns whether the event did harm, or may do so another time. */
  boolean unsafe() {
    return !safe() && outcome.verdict != Verdict.UNKNOWN;
  }

  /** Returns whether nothing is left to improve. */
  boolean safe() {
    return outcome == EventStatus.KEPT || outcome == EventStatus.MEASURED;
  }

  /**
   * Returns whether this is better than the same event before a change. A loss that merely did not
   * happen again is no improvement; a smaller one counts if it is less than half.
   */
  boolean betterThan(EventResult before) {
    boolean harmed = outcome == EventStatus.LOST || outcome == EventStatus.FAILED;
    // A lost disk takes as many messages as its cluster happens to have.
    boolean fewer =
        missing == 0
            ? guaranteed && before.missing > 0
            : !event.equals(TestEvent.DISK) && missing < before.missing / 2;
    return before.unsafe() && (safe() || (harmed && fewer));
  }

  /** Returns what became of the messages and what producers saw, in a line. */
  String text() {
    return messages() + (writes.isEmpty() ? "" : "; " + producers());
  }
}
