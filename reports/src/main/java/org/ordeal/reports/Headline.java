package org.ordeal.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.text.Plurals;
import org.ordeal.reports.html.Figures;

/**
 * The result of a run for a reader who does not know Ordeal; the same on the console and on pages.
 * The words for each anomaly are in {@code headlines.properties}.
 *
 * @param what what happened, and how often; without a full stop
 * @param who a sentence that says who is affected, and then the remedy of a permitted loss; empty
 *     where nobody is
 * @param failure the first of the failures that it sums up, which all have one label; null for none
 */
public record Headline(String what, String who, @Nullable Failure failure) {

  private static final ResourceBundle WORDS =
      ResourceBundle.getBundle("org.ordeal.reports.headlines");

  private static final String FLUSH_UNTESTED = "; the flush mode was not tested";

  private Headline(String what, String who) {
    this(what, who, null);
  }

  /** Returns the main headline of a run. */
  public static Headline of(Results results) {
    return all(results).getFirst();
  }

  /** Returns a headline for each kind of failure, missing messages first; at least one. */
  public static List<Headline> all(Results results) {
    return switch (results.verdict()) {
      case PASS ->
          List.of(
              ofPass(results)
                  .and(skipsAndStaleReads(results))
                  .and(results.testedFlush() ? "" : FLUSH_UNTESTED)
                  .withRemedy(results));
      case FAIL -> ofFailures(results);
      case UNKNOWN -> ofUnknown(results);
    };
  }

  /** A loss that was seen is news, whatever else the run has left open. */
  private static List<Headline> ofUnknown(Results results) {
    Headline open =
        new Headline(
            "This run proves nothing" + (results.starved() ? ": the machine was too busy" : ""),
            "");
    MessageCounts messages = results.messages();
    return messages.lost() == 0
        ? List.of(open)
        : List.of(open, of(AnomalyKind.LOST, messages.lost(), messages.acknowledged()));
  }

  static Headline of(AnomalyKind kind, long count, long acknowledged) {
    String[] parts =
        WORDS
            .getString(kind.id())
            .replace(" of {all}", acknowledged < count ? "" : " of " + Figures.count(acknowledged))
            .replace("{n}", Figures.count(count))
            .replaceAll("\\[(.*?)/(.*?)]", count == 1 ? "$1" : "$2")
            .split(" \\| ", 2);
    return new Headline(parts[0], parts[1]);
  }

  /** Returns the failures: those of missing messages first, then the most frequent. */
  static List<Failure> byHarm(Results results) {
    return results.failures().stream()
        .sorted(Comparator.comparingLong(Headline::harm).reversed())
        .toList();
  }

  private static long harm(Failure failure) {
    Map<AnomalyKind, Long> all = failure.anomalies();
    return all.containsKey(AnomalyKind.LOST) || all.containsKey(AnomalyKind.UNREADABLE)
        ? Long.MAX_VALUE
        : all.containsKey(AnomalyKind.NOT_DURABLE)
            ? -1
            : all.values().stream().reduce(0L, Math::max);
  }

  private static List<Headline> ofFailures(Results results) {
    List<Headline> all = new ArrayList<>();
    Map<List<?>, List<Failure>> alike =
        byHarm(results).stream()
            .collect(
                groupingBy(
                    one -> List.of(one.kind(), one.unrecovered(), one.recognition()),
                    LinkedHashMap::new,
                    toList()));
    long acknowledged = results.messages().acknowledged();
    long lost = 0;
    for (List<Failure> failures : alike.values()) {
      Failure first = failures.getFirst();
      long count = failures.stream().mapToLong(Failure::count).sum();
      Headline words =
          first
              .kind()
              .map(kind -> of(kind, count, measured(kind, results)))
              .orElse(withoutAnomaly(first.unrecovered()));
      String what =
          allShow(failures, ObservedState.SHORT_QUEUE)
              ? "A replica lacks the end of a queue"
              : allShow(failures, ObservedState.LATE_QUEUE)
                  ? "A replica lacks the beginning of a queue"
                  : words.what;
      all.add(new Headline(what, words.who, first));
      lost += first.anomalies().containsKey(AnomalyKind.LOST) ? count : 0;
    }
    addOtherChecks(results, all);
    if (results.followerOnly() > 0) {
      all.add(lost > 0 ? 1 : 0, onSlavesOnly(results));
    }
    if (all.isEmpty()) {
      all.add(withoutAnomaly(results.unrecovered()));
    }
    long waived = results.waivedLosses();
    if (waived > 0 && lost < results.messages().lost()) {
      all.add(of(AnomalyKind.LOST, waived, acknowledged).asWaived());
    }
    return all;
  }

  /** Early acknowledgements are counted for the whole run, also in the results of one round. */
  private static long measured(AnomalyKind kind, Results results) {
    return results.checks().values().stream()
        .filter(check -> kind == AnomalyKind.NOT_DURABLE && check.check().equals("exposure"))
        .mapToLong(CheckResult::operations)
        .reduce(results.messages().acknowledged(), Math::max);
  }

  /**
   * Adds the anomalies of each failed check that has no headline, since they follow from a loss.
   */
  private static void addOtherChecks(Results results, List<Headline> all) {
    var named = results.failures().stream().flatMap(one -> one.kind().stream()).toList();
    Set<AnomalyKind> others = EnumSet.noneOf(AnomalyKind.class);
    results.checks().values().stream()
        .filter(check -> Collections.disjoint(named, check.violations()))
        .forEach(check -> others.addAll(check.violations()));
    for (AnomalyKind kind : others) {
      var causes = byHarm(results).stream().filter(f -> f.anomalies().containsKey(kind)).toList();
      long count = causes.stream().mapToLong(f -> f.anomalies().getOrDefault(kind, 0L)).sum();
      Headline words = of(kind, count, results.messages().acknowledged());
      causes.stream()
          .limit(1)
          .forEach(first -> all.add(new Headline(words.what, words.who, first)));
    }
  }

  private static boolean allShow(List<Failure> failures, ObservedState state) {
    return failures.stream()
        .map(failure -> failure.evidence().example())
        .allMatch(example -> example != null && example.details().observed() == state);
  }

  private static Headline withoutAnomaly(List<String> unrecovered) {
    return unrecovered.isEmpty()
        ? new Headline("A check failed", "")
        : new Headline(
            String.join(", ", unrecovered) + " did not recover after the faults ended",
            "Until an operator steps in, clients have fewer replicas, or no service at all.");
  }

  private static String skipsAndStaleReads(Results results) {
    long skipped =
        results.waivedLosses() == 0 ? 0 : results.waivedMissing() - results.waivedLosses();
    return (skipped == 0 ? "" : "; consumers skipped %s more".formatted(Figures.count(skipped)))
        + (results.staleReads() == 0
            ? ""
            : "; not linearizable: " + Plurals.counted(results.staleReads(), "stale read"));
  }

  /** A waived loss is the news of a run that passed. */
  private static Headline ofPass(Results results) {
    MessageCounts messages = results.messages();
    long all = messages.acknowledged();
    if (messages.lost() > 0) {
      return of(AnomalyKind.LOST, messages.lost(), all).asWaived();
    }
    if (messages.unreadable() > 0) {
      return of(AnomalyKind.UNREADABLE, messages.unreadable(), all).asWaived();
    }
    if (results.followerOnly() > 0) {
      return onSlavesOnly(results);
    }
    return new Headline(
        all > 0 && messages.served() == all
            ? "None of %s acknowledged messages was lost".formatted(Figures.count(all))
            : "No guarantee was violated",
        waived(results).map(one -> one + ".").collect(joining(" ")));
  }

  /** Says what happened to each kind of waived obligation, without full stops. */
  public static Stream<String> waived(Results results) {
    long all = results.messages().acknowledged();
    return results.obligations().counts().stream()
        .filter(count -> count.state() == WAIVED && count.kind() != Category.DELIVERY)
        .flatMap(
            count ->
                AnomalyKind.named(count.reason())
                    .map(kind -> of(kind, count.count(), all).asWaived().what)
                    .stream());
  }

  private static Headline onSlavesOnly(Results results) {
    return new Headline(
        "The master lacks %s of %s acknowledged messages"
            .formatted(
                Figures.count(results.followerOnly()),
                Figures.count(results.messages().acknowledged())),
        "Only a slave has them, so consumers of the master never get them.");
  }

  private Headline withRemedy(Results results) {
    Stream<String> remedy =
        results.notes().stream().filter(note -> note.kind() == NoteKind.REMEDY).map(Note::message);
    return new Headline(what, Stream.concat(Stream.of(who), remedy).collect(joining(" ")));
  }

  private Headline asWaived() {
    return and(", as these settings allow");
  }

  private Headline and(String clause) {
    return new Headline(what + clause, who);
  }

  /** Returns both parts as one line. */
  public String line() {
    return (what + ". " + who).strip();
  }

  /** Returns what happened, and the id of its known defect or the word "new". */
  public String brief() {
    if (failure == null || failure.isOfProgram()) {
      return what;
    }
    String other =
        failure.isNew()
            ? failure.word().toLowerCase(Locale.ROOT)
            : "allowed without --require keeps";
    return "%s (%s)"
        .formatted(what, failure.known() == null ? other : "known: " + failure.known().id());
  }

  /** Says whether the failure is known or new; empty if the headline is of no failure. */
  public Optional<String> label() {
    return Optional.ofNullable(failure).map(Failure::recognition);
  }

  /** Returns a heading and the lines that servers newly logged before the worst new failure. */
  public static List<String> warnings(Results results) {
    return byHarm(results).stream()
        .map(Failure::warnings)
        .filter(warnings -> !warnings.isEmpty())
        .limit(1)
        .flatMap(
            warnings ->
                Stream.concat(
                    Stream.of("The servers newly logged before the failure:"),
                    warnings.stream().map(warning -> "  " + warning.describe())))
        .toList();
  }

  /**
   * Returns a line for each failure of a run, with its label; only the label if there is just one.
   */
  public static List<String> labels(Results results) {
    List<Headline> all = all(results);
    Map<String, String> symptoms = new LinkedHashMap<>(); // A remedy is given once.
    for (Headline one : all) {
      String what = all.size() == 1 ? "" : one.what + ". ";
      String remedy = one.failure != null && one.failure.isOfProgram() ? " " + one.who : "";
      one.label().ifPresent(label -> symptoms.merge(label + remedy, what, String::concat));
    }
    return symptoms.entrySet().stream().map(one -> one.getValue() + one.getKey()).toList();
  }
}
