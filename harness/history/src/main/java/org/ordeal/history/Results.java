package org.ordeal.history;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messaging.Feature;

/**
 * {@code results.json}: what a run found.
 *
 * @param verdict the run's verdict
 * @param exitCode the exit code of the command that made it
 * @param reason cause and effect, in a sentence or a few
 * @param messages what became of the messages; their fields stand beside the others in the document
 * @param obligations how everything that was acknowledged ended
 * @param proven what each fault proved, in the order of {@code faults}
 * @param unrecovered nodes or groups that never came back after all faults were healed
 * @param unavailability per queue and, with key {@code "*"}, in all
 * @param checks by name
 * @param faults every fault with its evidence
 * @param failures the violated guarantees, one for each cause
 * @param inconclusive reasons why the run proves nothing; stored beside a failure too
 * @param notes further observations, which decide nothing
 * @param acknowledgements what the cluster waited for under the holds of the run
 * @param exposure how long acknowledged messages were not durable
 * @param deliveries repeats and waits, which decide nothing
 * @param loggedDefects a sentence for each known defect that a node's log proves, harmful or not
 * @param guarantees each {@link GuaranteeKind}, as tested or untested
 * @param pending the features that had work pending when the first of the faults began
 */
public record Results(
    Verdict verdict,
    int exitCode,
    String reason,
    @JsonUnwrapped MessageCounts messages,
    Obligations obligations,
    List<FaultProof> proven,
    List<String> unrecovered,
    List<Unavailability> unavailability,
    Map<String, CheckResult> checks,
    List<FaultRecord> faults,
    List<Failure> failures,
    @JsonProperty("doubts") List<InconclusiveReason> inconclusive,
    List<Note> notes,
    AckTable acknowledgements,
    MessageExposure exposure,
    DeliveryFigures deliveries,
    List<String> loggedDefects,
    Set<Feature> pending,
    List<GuaranteeStatus> guarantees) {

  /** Prefix of the counts of {@link #failedSends} in their check; the reason follows. */
  public static final String FAILED_SENDS = "not acknowledged: ";

  /** Name of the count of {@link #staleReads} in its check. */
  public static final String STALE_READS = "stale-reads";

  public Results {
    loggedDefects = List.copyOf(loggedDefects);
    pending = Collections.unmodifiableSet(new TreeSet<>(pending));
    unrecovered = List.copyOf(unrecovered);
    unavailability = List.copyOf(unavailability);
    checks = Map.copyOf(checks);
    faults = List.copyOf(faults);
    failures = List.copyOf(failures);
    inconclusive = List.copyOf(inconclusive);
    notes = List.copyOf(notes);
    Objects.requireNonNull(obligations, "the results have no obligations");
    proven = List.copyOf(proven);
    guarantees = List.copyOf(guarantees);
  }

  /** Creates results that claim to have tested no guarantee. */
  public Results(
      Verdict verdict,
      int exitCode,
      String reason,
      MessageCounts messages,
      Obligations obligations,
      List<FaultProof> proven,
      List<String> unrecovered,
      List<Unavailability> unavailability,
      Map<String, CheckResult> checks,
      List<FaultRecord> faults,
      List<Failure> failures,
      List<InconclusiveReason> inconclusive,
      List<Note> notes,
      AckTable acknowledgements,
      MessageExposure exposure,
      DeliveryFigures deliveries,
      List<String> loggedDefects,
      Set<Feature> pending) {
    this(
        verdict,
        exitCode,
        reason,
        messages,
        obligations,
        proven,
        unrecovered,
        unavailability,
        checks,
        faults,
        failures,
        inconclusive,
        notes,
        acknowledgements,
        exposure,
        deliveries,
        loggedDefects,
        pending,
        List.of());
  }

  /** Returns whether the run has put a guarantee to the test. */
  public boolean tested(GuaranteeKind kind) {
    return guarantees.stream().anyMatch(one -> one.kind() == kind && one.tested());
  }

  /**
   * Returns the names of the anomalies that violated a guarantee, the worst first, and {@code
   * unrecovered} where a node or group never came back. Anomalies that a fault waives are not among
   * them.
   */
  public Set<String> violations() {
    Set<String> names = new LinkedHashSet<>();
    failures.stream()
        .flatMap(failure -> failure.anomalies().keySet().stream())
        .sorted()
        .forEach(kind -> names.add(kind.id()));
    if (!unrecovered.isEmpty()) {
      names.add("unrecovered");
    }
    if (names.remove(AnomalyKind.NOT_DURABLE.id())) {
      names.add(AnomalyKind.NOT_DURABLE.id()); // A risk comes after every harm.
    }
    return names;
  }

  /** Returns whether a lack of processor time has left a deadline unjudged. */
  public boolean starved() {
    return inconclusive.stream().anyMatch(why -> why.kind() == InconclusiveReason.Kind.STARVED);
  }

  /** Returns whether fault disks have dated messages, or a fault has dropped unsynced data. */
  public boolean testedFlush() {
    return !exposure.times().isEmpty()
        || faults.stream().anyMatch(fault -> fault.tookEffect() && fault.traits().dropsUnsynced());
  }

  /** Returns the same results of a command that ended with another exit code. */
  public Results withExitCode(int code) {
    return with(code, reason, failures, loggedDefects, notes);
  }

  /** Returns the same results with other descriptions of the failures. */
  public Results withFailures(List<Failure> described) {
    return with(exitCode, reason, described, loggedDefects, notes);
  }

  /** Returns the same results with sentences on what the logs prove, which also end the reason. */
  public Results withLoggedDefects(List<String> sentences) {
    String longer = String.join(" ", Stream.concat(Stream.of(reason), sentences.stream()).toList());
    return with(exitCode, longer, failures, sentences, notes);
  }

  /** Returns the same results with one more note. */
  public Results with(Note note) {
    List<Note> all = Stream.concat(notes.stream(), Stream.of(note)).toList();
    return with(exitCode, reason, failures, loggedDefects, all);
  }

  /** Returns whether the run passed, and its masters lack messages that they had acknowledged. */
  public boolean hasPermittedLoss() {
    return verdict == Verdict.PASS && messages.lost() + messages.unreadable() + followerOnly() > 0;
  }

  /**
   * Returns whether the run failed only because the system acknowledges too early. Such a system
   * fails every run, so that the failure says nothing about the faults of this one.
   */
  public boolean failedOnlyByExposure() {
    return !failures.isEmpty() && failures.stream().allMatch(Failure::isEarlyAcknowledgement);
  }

  private Results with(
      int code, String why, List<Failure> described, List<String> logged, List<Note> noted) {
    return new Results(
        verdict,
        code,
        why,
        messages,
        obligations,
        proven,
        unrecovered,
        unavailability,
        checks,
        faults,
        described,
        inconclusive,
        noted,
        acknowledgements,
        exposure,
        deliveries,
        logged,
        pending,
        guarantees);
  }

  /**
   * Says of the failures whether they are known: a sentence for all new ones, then one a defect.
   */
  public List<String> recognition() {
    return failures.stream()
        .sorted(Comparator.comparing(failure -> failure.known != null))
        .map(Failure::recognition)
        .distinct()
        .toList();
  }

  /** Returns the number of messages that were lost where the configuration allows it. */
  public long waivedLosses() {
    return obligations
        .only(count -> count.areMessages(AnomalyKind.LOST))
        .count(ObligationState.WAIVED);
  }

  /**
   * Returns the number of acknowledged messages that a master's consumers may never get: lost,
   * unreadable, undecided, only on a follower, gone after the closing restart, or undelivered.
   */
  public long missingMessages() {
    return messages.lost()
        + messages.unreadable()
        + messages.undecided()
        + followerOnly()
        + undelivered().opened()
        + failures.stream()
            .mapToLong(one -> one.anomalies().getOrDefault(AnomalyKind.GONE_AFTER_RESTART, 0L))
            .sum();
  }

  /** Returns the number of missing messages that the configuration allows. */
  public long waivedMissing() {
    return waivedLosses() + undelivered().count(ObligationState.WAIVED);
  }

  /** Returns the stored messages that some consumer group has skipped, or has never finished. */
  public Obligations undelivered() {
    return obligations.only(
        count -> count.areMessages(AnomalyKind.SKIPPED, AnomalyKind.NEVER_DELIVERED));
  }

  /**
   * Returns the number of out-of-date answers, each of which makes the history not linearizable.
   */
  public long staleReads() {
    return count(STALE_READS);
  }

  private long count(String name) {
    return checks.values().stream()
        .mapToLong(check -> check.counts().getOrDefault(name, 0L))
        .max()
        .orElse(0);
  }

  /** Returns how many acknowledged messages a follower serves and its leader does not. */
  public long followerOnly() {
    return Math.min(messages.partlyServed(), count(MessageCounts.FOLLOWER_ONLY));
  }

  /** Counts the sends that were not acknowledged by reason, the most frequent first. */
  public List<Map.Entry<String, Long>> failedSends() {
    return checks.values().stream()
        .flatMap(check -> check.counts().entrySet().stream())
        .filter(count -> count.getKey().startsWith(FAILED_SENDS))
        .map(count -> Map.entry(count.getKey().substring(FAILED_SENDS.length()), count.getValue()))
        .sorted(
            Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
        .toList();
  }

  /** Returns the longest time in which no queue could be written, in milliseconds. */
  public double longestOutageMillis() {
    return unavailability.stream()
        .filter(window -> window.key().equals("*"))
        .mapToDouble(Unavailability::longestMillis)
        .max()
        .orElse(0);
  }

  /**
   * Time for which something could not be written.
   *
   * @param key the queue, or {@code "*"} for the cluster as a whole
   * @param longestMillis the longest window
   * @param totalMillis all windows together
   * @param windows first failure to next success, or a time in which sends waited and none
   *     succeeded, in nanoseconds since the start of the run
   */
  public record Unavailability(
      String key, double longestMillis, double totalMillis, List<Window> windows) {

    public Unavailability {
      windows = List.copyOf(windows);
    }

    /**
     * One window.
     *
     * @param fromNanos invocation of the first operation that failed, or start of the wait
     * @param toNanos completion of the next that succeeded, or the end of the load
     * @param unended whether nothing succeeded until the end of the load
     */
    public record Window(long fromNanos, long toNanos, @JsonInclude(NON_DEFAULT) boolean unended) {

      /** Makes one that a success has ended. */
      public Window(long fromNanos, long toNanos) {
        this(fromNanos, toNanos, false);
      }

      /** Returns its length. */
      public long nanos() {
        return toNanos - fromNanos;
      }
    }
  }

  /**
   * A violated guarantee: one cause and everything that follows from it.
   *
   * @param message cause and effect, for people
   * @param anomalies the anomalies that the cause explains, with their numbers; empty where a check
   *     failed without naming one
   * @param unrecovered nodes or groups that did not come back, where that is the failure
   * @param acknowledged when the missing messages were acknowledged; null where none is missing, or
   *     that is not known
   * @param known the defect that it was recognised as, by evidence on every occurrence; else null.
   *     Of several defects, the one with the most occurrences
   * @param resembles the id of a defect with the same symptoms, if that evidence is lacking
   * @param suspect advice if an old release or a mistake in the files may be the cause; else null
   * @param evidence the facts about its cause
   * @param clues further hints at its cause; null for none
   */
  public record Failure(
      @JsonProperty("sentence") String message,
      Map<AnomalyKind, Long> anomalies,
      List<String> unrecovered,
      @JsonInclude(NON_NULL) @Nullable Span acknowledged,
      @Nullable DefectMatch known,
      @JsonInclude(NON_NULL) @Nullable String resembles,
      @JsonInclude(NON_NULL) @Nullable String suspect,
      FailureEvidence evidence,
      @JsonInclude(NON_NULL) @Nullable FailureClues clues) {

    /**
     * Times of the first and the last of some events, in nanoseconds since the start of the run.
     */
    public record Span(long fromNanos, long toNanos) {}

    public Failure {
      anomalies = Map.copyOf(anomalies);
      unrecovered = List.copyOf(unrecovered);
    }

    /** Makes one without clues. */
    public Failure(
        String message,
        Map<AnomalyKind, Long> anomalies,
        List<String> unrecovered,
        @Nullable Span acknowledged,
        @Nullable DefectMatch known,
        @Nullable String resembles,
        @Nullable String suspect,
        FailureEvidence evidence) {
      this(
          message, anomalies, unrecovered, acknowledged, known, resembles, suspect, evidence, null);
    }

    /** Returns the same failure with the defects that explain parts of it. */
    public Failure withShares(List<DefectShare> parts) {
      return with(new FailureClues(parts, warnings()));
    }

    /** Returns the same failure with the lines that servers logged before it. */
    public Failure withWarnings(List<LoggedWarning> logged) {
      return logged.isEmpty() ? this : with(new FailureClues(shares(), logged));
    }

    private Failure with(FailureClues hints) {
      return new Failure(
          message,
          anomalies,
          unrecovered,
          acknowledged,
          known,
          resembles,
          suspect,
          evidence,
          hints);
    }

    /** Returns the warnings and errors that servers newly logged before it, if it is new. */
    public List<LoggedWarning> warnings() {
      return clues == null ? List.of() : clues.warnings();
    }

    /** Returns each defect that some of its occurrences were recognised as. */
    public List<DefectMatch> defects() {
      Stream<DefectMatch> ofParts = shares().stream().map(DefectShare::defect);
      return Stream.concat(Stream.ofNullable(known), ofParts).distinct().toList();
    }

    private List<DefectShare> shares() {
      return clues == null ? List.of() : clues.shares();
    }

    /** Returns whether it has put messages at risk, and has not harmed any. */
    @JsonIgnore
    public boolean isEarlyAcknowledgement() {
      return !anomalies.isEmpty()
          && EnumSet.of(AnomalyKind.NOT_DURABLE, AnomalyKind.ACKNOWLEDGED_UNDER_HOLD)
              .containsAll(anomalies.keySet());
    }

    /** Makes one of messages or of a check. */
    public Failure(String message, Map<AnomalyKind, Long> anomalies) {
      this(message, anomalies, List.of(), null, null, null, null, FailureEvidence.NONE);
    }

    /** Returns the same failure as a known defect or, for null, as a new one. */
    public Failure as(@Nullable DefectMatch defect) {
      return new Failure(
          message, anomalies, unrecovered, acknowledged, defect, null, suspect, evidence);
    }

    /**
     * Returns the same failure as no known defect, with what it resembles and what is suspected.
     */
    public Failure unrecognised(@Nullable String id, @Nullable String advice) {
      return new Failure(message, anomalies, unrecovered, acknowledged, null, id, advice, evidence);
    }

    /** Returns the same failure as one that the settings allow, with the advice for the user. */
    public Failure allowed(String advice) {
      var facts =
          new FailureEvidence(
              evidence.faultNanos, evidence.patterns, evidence.example, evidence.incidents, advice);
      return new Failure(
          message, anomalies, unrecovered, acknowledged, known, resembles, null, facts);
    }

    /** Returns its label in a few words, such as {@code New}. */
    public String word() {
      if (known != null) {
        return "Known as " + known.id;
      }
      return evidence.allowed != null
          ? "Forbidden by the rule"
          : suspect == null ? "New" : "Not recognised";
    }

    /** Returns whether neither a known defect nor the settings explain it. */
    @JsonIgnore
    public boolean isNew() {
      return known == null && evidence.allowed == null && !isOfProgram();
    }

    /** Returns whether a user's program has caused it. */
    @JsonIgnore
    public boolean isOfProgram() {
      return kind().filter(AnomalyKind::isOfProgram).isPresent();
    }

    /** Returns its worst anomaly, from which the others follow; empty if it has none. */
    public Optional<AnomalyKind> kind() {
      return anomalies.keySet().stream().min(Comparator.naturalOrder());
    }

    /** Returns the number of unwaived occurrences of that anomaly. */
    public long count() {
      return kind().map(anomalies::get).orElse(0L);
    }

    /** Says whether it is known or allowed and what to do, or that it is new. */
    public String recognition() {
      if (isOfProgram()) {
        return "The cause lies in the program or its client library.";
      }
      if (known == null && evidence.allowed != null) {
        return evidence.allowed;
      }
      List<String> sentences = new ArrayList<>();
      long recognised = shares().stream().mapToLong(DefectShare::count).sum();
      if (known == null && recognised > 0) {
        sentences.add(
            "%s: known findings explain only %d of its %d occurrences."
                .formatted(word(), Math.min(recognised, count() - 1), count()));
      } else if (known == null) {
        sentences.add(suspect == null ? DefectMatch.message(null) : word() + ".");
      }
      defects().stream().map(DefectMatch::message).forEach(sentences::add);
      if (suspect != null) {
        sentences.add(suspect);
      }
      if (resembles != null) {
        sentences.add(
            "It resembles %s, but lacks the evidence of that cause.".formatted(resembles));
      }
      return String.join(" ", sentences);
    }
  }

  /**
   * Hints at the cause of a failure that is not simply one known defect. They decide nothing.
   *
   * @param shares the known defects that explain parts of it, the largest part first
   * @param warnings of a new failure: the lines that servers logged before it, and not before the
   *     load
   */
  public record FailureClues(List<DefectShare> shares, List<LoggedWarning> warnings) {}

  /**
   * A kind of warning or error in the logs of servers.
   *
   * @param line the first such line, with its level, and without its time
   * @param count the number of such lines
   */
  public record LoggedWarning(String line, long count, List<String> nodes) {

    /** Returns count, nodes and text in one line. */
    public String describe() {
      return "%d x %s: %s".formatted(count, String.join(", ", nodes), line);
    }
  }

  /** The number of a failure's occurrences that were recognised as one defect. */
  public record DefectShare(DefectMatch defect, long count) {}

  /**
   * The facts about the cause of a failure.
   *
   * @param faultNanos the {@linkplain FaultRecord#startNanos start} of each fault that can have
   *     caused it; empty if it occurred with no fault
   * @param patterns the distinct {@linkplain Incident#pattern patterns} of all its occurrences;
   *     empty if some were only counted
   * @param example an occurrence that is not waived; null if it has none
   * @param incidents the occurrences of its worst anomaly. Neither stored nor compared
   * @param allowed why only {@code --require keeps} makes it a failure, and what to do; else null
   */
  public record FailureEvidence(
      List<Long> faultNanos,
      List<String> patterns,
      @JsonInclude(NON_NULL) @Nullable Anomaly example,
      @JsonIgnore List<Incident> incidents,
      @JsonInclude(NON_NULL) @Nullable String allowed) {

    /** No facts. */
    public static final FailureEvidence NONE =
        new FailureEvidence(List.of(), List.of(), null, List.of(), null);

    public FailureEvidence {
      faultNanos = faultNanos.stream().distinct().sorted().toList();
      patterns = patterns.stream().distinct().sorted().toList();
      incidents = incidents == null ? List.of() : List.copyOf(incidents);
    }

    /** Returns whether there are incidents, and each meets a condition. */
    public boolean holdsForAll(Predicate<Incident> condition) {
      return !incidents.isEmpty() && incidents.stream().allMatch(condition);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof FailureEvidence that
          && faultNanos.equals(that.faultNanos)
          && patterns.equals(that.patterns);
    }

    @Override
    public int hashCode() {
      return Objects.hash(faultNanos, patterns);
    }

    @Override
    public String toString() {
      return patterns + " at " + faultNanos;
    }
  }

  /**
   * A known defect of the system under test. A failure that is one still fails its run.
   *
   * @param id never changes; the anchor in {@code docs/findings.md}
   * @param title one clause, without a full stop
   * @param remedy what to do, in a sentence or two
   * @param properties the remedy's lines for {@code broker.conf}; empty where no setting helps
   */
  public record DefectMatch(
      String id, String title, String remedy, Map<String, String> properties) {

    /** Says that a failure is this defect and what to do or, for null, that it is new. */
    public static String message(@Nullable DefectMatch known) {
      return known == null
          ? "New: this failure matches no known finding."
          : "Known: %s (%s). What to do: %s".formatted(known.title, known.id, known.remedy);
    }
  }
}
