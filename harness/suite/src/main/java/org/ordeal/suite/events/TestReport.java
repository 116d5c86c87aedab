package org.ordeal.suite.events;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.suite.events.EventResult.EventStatus;
import org.ordeal.suite.events.EventSuite.SuiteResult;
import org.ordeal.verdict.program.ProgramResult.Covered;

/**
 * The answer of {@code ordeal test}: the results, and what a fix changes. Immutable.
 *
 * @param before the results of the settings as they are
 * @param diff the fix as a change of the user's files
 * @param after the results with the fix; null where it was not run
 */
public record TestReport(
    TestedCluster subject,
    SuiteResult before,
    Fix fix,
    List<String> diff,
    @Nullable SuiteResult after) {

  /**
   * The cluster under test.
   *
   * @param title the cluster in a line
   * @param command the command that tests it, quoted for a shell
   * @param broken whether its files have errors, which the test's own cluster does not have
   * @param caveats mistakes in the files, and reasons why the results may not hold for them
   */
  public record TestedCluster(String title, String command, boolean broken, List<String> caveats) {}

  /** Returns the verdict of the settings as they are; files with errors never pass. */
  @JsonProperty
  public Verdict verdict() {
    return before.verdict().and(subject.broken ? Verdict.UNKNOWN : Verdict.PASS);
  }

  /** Returns the answer in a sentence, the worst news first. */
  @JsonProperty
  public String headline() {
    List<String> parts = new ArrayList<>();
    for (EventStatus status : EventStatus.values()) {
      long count = before.events().stream().filter(one -> one.outcome() == status).count();
      if (count > 0 && !status.news.isEmpty()) {
        String first = count + " of " + Plurals.counted(before.events().size(), "event");
        parts.add((parts.isEmpty() ? first : Plurals.counted(count, "event")) + " " + status.news);
      }
    }
    if (subject.broken) {
      parts.add("the files have errors");
    }
    boolean complete =
        before.events().stream()
            .map(EventResult::event)
            .toList()
            .containsAll(before.program().isEmpty() ? TestEvent.DEFAULT : TestEvent.WITH_PROGRAM);
    String none =
        "no acknowledged message was lost"
            + (complete ? "" : " in the chosen events; the rest was not tested");
    String all = parts.isEmpty() ? none : String.join("; ", parts);
    all += before.program().isEmpty() ? "" : coverage();
    return interruption() + Character.toUpperCase(all.charAt(0)) + all.substring(1) + ".";
  }

  private String interruption() {
    int all = before.events().size();
    long left =
        before.events().stream()
            .filter(event -> event.what().equals(EventSuite.INTERRUPTED))
            .count();
    return left == 0
        ? ""
        : "The test was interrupted after %d of %s. "
            .formatted(all - left, Plurals.counted(all, "event"));
  }

  /** Says what was checked of the program, and which of the usual troubles it has met. */
  private String coverage() {
    var all = before.program().values().stream().flatMap(one -> one.covered().stream()).toList();
    Map<String, String> parts = new TreeMap<>();
    for (Covered part : Covered.values()) {
      String yes = part.compareTo(Covered.REDELIVERY) < 0 ? "Checked in the program" : "Happened";
      String no = part.compareTo(Covered.REDELIVERY) < 0 ? "Not checked" : "Never happened";
      String name = part.label().replace('-', ' ');
      parts.compute(
          all.contains(part) ? yes : no,
          (title, old) -> (old == null ? ". " + title + ": " : old + ", ") + name);
    }
    boolean warns = before.program().values().stream().anyMatch(one -> !one.warnings().isEmpty());
    return String.join("", parts.values()) + (warns ? ". The program has warnings" : "");
  }

  /** Returns what to change, or what the change did and what it cost. */
  @JsonProperty
  public List<String> advice() {
    if (after == null) {
      if (before.events().stream().noneMatch(EventResult::unsafe)
          || before.program().values().stream().anyMatch(one -> !one.mistakes().isEmpty())) {
        return List.of();
      }
      List<String> advice = new ArrayList<>();
      if (!fix.settings().isEmpty()) {
        advice.add(
            "To keep more: %s.  Try it: %s"
                .formatted(fix.describe(), subject.command.replaceFirst(" -- |$", " --fix$0")));
      }
      advice.addAll(fix.beyondSettings());
      return advice.isEmpty()
          ? List.of("No setting is known that makes one of these lines better.")
          : advice;
    }
    List<String> better = new ArrayList<>();
    List<String> left = new ArrayList<>();
    boolean worse = false;
    for (int i = 0; i < after.events().size(); i++) {
      EventResult old = before.events().get(i);
      EventResult now = after.events().get(i);
      String title = now.event().title();
      if (now.betterThan(old)) {
        better.add(
            old.missing() == 0
                ? "the risk is gone (%s)".formatted(title)
                : "missing acknowledged messages fell from %d to %d (%s)"
                    .formatted(old.missing(), now.missing(), title));
      }
      worse |= old.safe() && now.unsafe();
      if (!now.safe()) {
        left.add(
            "  %s (%s): %s."
                .formatted(
                    !now.unsafe() ? "Not known" : old.safe() ? "Worse" : "What remains",
                    title,
                    now.messages()));
      }
    }
    List<String> lines = new ArrayList<>(left);
    // An event without a result has no outage, which would read as a gain.
    boolean measured = decided(before).equals(decided(after));
    lines.addFirst(
        better.isEmpty()
            ? (measured ? "The fix did not help: " : "It is not known whether the fix helps: ")
                + fix.describe()
                + " made no line better."
            : "The fix helped%s: with %s, %s."
                .formatted(
                    worse ? ", and did harm too" : "", fix.describe(), String.join("; ", better)));
    lines.add(measured ? cost(before, after) : "The cost is not known: an event has no result.");
    return lines;
  }

  private static List<TestEvent> decided(SuiteResult tested) {
    return tested.events().stream()
        .filter(one -> one.outcome().verdict != Verdict.UNKNOWN)
        .map(EventResult::event)
        .toList();
  }

  private static String cost(SuiteResult before, SuiteResult after) {
    String cost =
        "Cost, in one run on this machine: "
            + (outage(before) + outage(after) == 0
                ? "no outage was measured"
                : "longest outage %s -> %s"
                    .formatted(Figures.duration(outage(before)), Figures.duration(outage(after))));
    RunCost old = before.cost();
    RunCost now = after.cost();
    if (old == null || now == null) {
      return cost + ". For latency and throughput, add --warm-up 5m.";
    }
    if (old.quietP99Millis() != null && now.quietP99Millis() != null) {
      cost +=
          "; 99th percentile of sends %s -> %s"
              .formatted(
                  Figures.duration(old.quietP99Millis() * 1e6),
                  Figures.duration(now.quietP99Millis() * 1e6));
    }
    return old.carriedPerSecond() == null || now.carriedPerSecond() == null
        ? cost + ". Latency and throughput need a steady state: give a longer --warm-up."
        : cost
            + "; sends a second %d -> %d."
                .formatted(old.carriedPerSecond(), now.carriedPerSecond());
  }

  private static long outage(SuiteResult tested) {
    return tested.events().stream().mapToLong(EventResult::outageNanos).max().orElse(0);
  }

  /** Returns the answer for people; the store has the runs. */
  public Summary summary(Path store) {
    List<SummaryRun> runs = new ArrayList<>(before.runs());
    for (SummaryRun run : after == null ? List.<SummaryRun>of() : after.runs()) {
      runs.add(
          new SummaryRun(
              run.directory(),
              run.cluster() + " with the fix",
              run.flush(),
              run.runtime(),
              run.results()));
    }
    return new Summary(
        subject.title,
        verdict(),
        headline(),
        IntStream.range(0, before.events().size()).mapToObj(i -> row(i, store)).toList(),
        runs,
        List.of(
            new SummarySection(
                "Counts",
                SectionStyle.LIST,
                List.of(
                    "An event counts the messages of its own part of a run. The flush modes count whole runs.")),
            new SummarySection("Your program", SectionStyle.PREFORMATTED, before.programLines()),
            new SummarySection(
                "Your program, with the fix",
                SectionStyle.PREFORMATTED,
                after == null ? List.of() : after.programLines()),
            new SummarySection(
                "Mistakes in the files, known defects, and limits of this test",
                SectionStyle.LIST,
                subject.caveats),
            new SummarySection(
                "The change (your files are unchanged)", SectionStyle.PREFORMATTED, diff),
            new SummarySection("Advice", SectionStyle.ADVICE, advice())));
  }

  /**
   * Returns the settings that decide durability, as {@link Summary#withSettings} takes them. A key
   * in which the variants of a cluster differ has all their values.
   */
  public static Map<String, List<String>> settings(List<RunSpec> variants) {
    Map<String, Set<String>> values = new TreeMap<>();
    for (RunSpec variant : variants) {
      Map<String, String> own = new TreeMap<>(variant.cluster().settings());
      own.keySet().retainAll(Configuration.DURABILITY_KEYS);
      own.put("flushDiskType", variant.cluster().flush().property());
      own.forEach(
          (key, value) -> values.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(value));
    }
    return Map.of(
        variants.getFirst().cluster().topology().label(),
        values.entrySet().stream()
            .map(one -> one.getKey() + "=" + String.join(" or ", one.getValue()))
            .toList());
  }

  /** Returns the row of an event. Its verdict is that of the settings as they are. */
  private SummaryRow row(int event, Path store) {
    EventResult now = before.events().get(event);
    List<String> advice = new ArrayList<>(now.details());
    List<String> reports = new ArrayList<>(List.of(now.report()));
    if (after != null) {
      EventResult fixed = after.events().get(event);
      advice.add("with the fix: %s, %s".formatted(fixed.outcome().row.word, fixed.text()));
      advice.addAll(fixed.details());
      reports.add(fixed.report());
    }
    List<Path> runs =
        reports.stream()
            .filter(page -> !page.isEmpty())
            .map(page -> store.resolve(page).getParent())
            .toList();
    return new SummaryRow(
        now.event().title(), "", now.outcome().row, now.text(), advice, List.of(), runs);
  }
}
