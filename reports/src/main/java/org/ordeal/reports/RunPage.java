package org.ordeal.reports;

import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Figures;

/** What the template of a run's report needs beside the run's documents. */
record RunPage(RunFiles run) {

  private static final int MOST_REASON = 360;
  private static final List<String> FILES =
      List.of(
          "results.json",
          "run.json",
          "evidence.json",
          "history.jsonl",
          "history.jsonl.gz",
          "schedule.json",
          "executed.json",
          "latency.hlog",
          "harness.log",
          "nodes/");

  /**
   * Details of an anomaly that are more than a line: they have a picture or a list of their own.
   */
  private static final Set<String> SHOWN_OTHERWISE = Set.of("bars", "picture", "configurations");

  /**
   * The reason of the verdict in two parts.
   *
   * @param first in large letters
   * @param folded whether the rest is long, as when it quotes a log
   */
  record Reason(String first, String rest, boolean folded) {}

  /** The nodes' logs around a moment of a run. */
  record Logs(Instant start, AnomalyMoment moment, LogExcerpt excerpt) {

    /** Returns the time of a line in the run. */
    public String when(LogExcerpt.Line line) {
      long nanos = Duration.between(start, line.time()).toNanos();
      return line.wholeSecond()
          ? String.format(Locale.ROOT, "%.1f\u2013%.1f s", nanos / 1e9, nanos / 1e9 + 1)
          : Figures.at(nanos);
    }
  }

  /** Returns the files that the run has left beside the page. */
  public List<String> files() {
    return FILES.stream().filter(name -> Files.exists(run.directory().resolve(name))).toList();
  }

  /** Returns the colour of the header; a permitted loss is not green. */
  public String tone() {
    Verdict verdict = run.results().verdict();
    return verdict == Verdict.PASS && missing(run.results().messages()) > 0
        ? "loss"
        : Figures.tone(verdict);
  }

  public String headline() {
    return headline(run.results().verdict(), run.results().messages());
  }

  private static long missing(MessageCounts counts) {
    return counts.lost() + counts.unreadable();
  }

  static String headline(Verdict verdict, MessageCounts counts) {
    long missing = missing(counts);
    String fate =
        counts.unreadable() == 0
            ? "lost"
            : counts.lost() == 0 ? "unreadable" : "lost or unreadable";
    String loss =
        "%s of %s acknowledged messages %s"
            .formatted(Figures.count(missing), Figures.count(counts.acknowledged()), fate);
    return switch (verdict) {
      case PASS -> missing > 0 ? loss + ", as the promise permits" : "The promise held";
      case FAIL -> "A promise was broken" + (missing > 0 ? ": " + loss : "");
      case UNKNOWN -> "This run proves nothing";
    };
  }

  /** Returns the reason; the sentences of failures are its first part. */
  public Reason reason() {
    String reason = run.results().reason();
    if (!run.results().failures().isEmpty()) {
      String told =
          String.join(" ", run.results().failures().stream().map(Failure::sentence).toList());
      String rest = reason.startsWith(told) ? reason.substring(told.length()).strip() : "";
      return new Reason(told, rest, rest.length() > MOST_REASON / 3);
    }
    reason = reason.replace(". " + run.info().promise(), "."); // The promise stands right below.
    if (reason.length() <= MOST_REASON) {
      return new Reason(reason, "", false);
    }
    int sentence = reason.lastIndexOf(". ", MOST_REASON);
    int end = sentence > 0 ? sentence + 1 : MOST_REASON;
    return new Reason(reason.substring(0, end), reason.substring(end).strip(), true);
  }

  /** Returns the logs around the first anomaly; null where there are none to show. */
  public @Nullable Logs logs() {
    AnomalyMoment moment = AnomalyMoment.first(run.results()).orElse(null);
    if (moment == null || !Files.isDirectory(run.directory().resolve("nodes"))) {
      return null;
    }
    try {
      Instant start = Instant.parse(run.info().startedAt());
      return new Logs(
          start, moment, LogExcerpt.read(run.directory(), start.plusNanos(moment.nanos())));
    } catch (DateTimeParseException unknown) {
      return null; // without it no line can be placed in the run
    }
  }

  public List<Anomaly> anomalies() {
    return run.results().checks().values().stream()
        .flatMap(check -> check.anomalies().stream())
        .toList();
  }

  public List<CounterexampleBar> bars(Anomaly anomaly) {
    return CounterexampleBar.of(anomaly);
  }

  /** Returns the details of an anomaly that take a line each. */
  public Map<String, Object> facts(Anomaly anomaly) {
    Map<String, Object> facts = new TreeMap<>(anomaly.details());
    facts.keySet().removeAll(SHOWN_OTHERWISE);
    return facts;
  }

  /**
   * Returns the machine and the rest of {@code run.json}, with a dotted name for each nested part.
   */
  public Map<String, String> setting() {
    Map<String, String> facts = new LinkedHashMap<>();
    flatten(facts, "", run.info().machine());
    flatten(facts, "", run.info().details());
    return facts;
  }

  private static void flatten(Map<String, String> facts, String prefix, Map<?, ?> parts) {
    new TreeMap<>(parts)
        .forEach(
            (name, part) -> {
              if (part instanceof Map<?, ?> nested
                  && nested.values().stream().anyMatch(Map.class::isInstance)) {
                flatten(facts, prefix + name + ".", nested);
              } else {
                facts.merge(
                    prefix + name, String.valueOf(part), (one, other) -> one + "; " + other);
              }
            });
  }
}
