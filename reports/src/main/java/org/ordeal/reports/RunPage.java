package org.ordeal.reports;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Note;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Badges;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.html.FileLinks;
import org.ordeal.reports.html.Html;
import org.ordeal.reports.html.Page;
import org.ordeal.reports.html.ScrollingTables;
import org.ordeal.reports.timeline.HistorySummary;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.TimelineLanes;
import org.ordeal.reports.timeline.TimelineSection;

/** The report of one run: verdict first, then the evidence for it. */
final class RunPage {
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

  private final RunFiles run;
  private final HistorySummary history;
  private final LatencySummary latencies;

  private RunPage(RunFiles run) {
    this.run = run;
    this.history =
        run.history()
            .map(file -> HistorySummary.read(file, run.results().faults()))
            .orElseGet(() -> HistorySummary.none("This run left no history."));
    this.latencies = run.latencies().map(LatencySummary::read).orElseGet(LatencySummary::none);
  }

  static void write(RunFiles run, Writer out) throws IOException {
    RunPage page = new RunPage(run);
    TimelineSection timeline = new TimelineSection(run.results(), page.history, page.latencies);
    Page.write(
        out,
        Figures.verdict(run.results().verdict())
            + ": "
            + run.info().workload()
            + " on "
            + run.info().system(),
        timeline.data(),
        html -> page.body(html, timeline));
  }

  private void body(Html html, TimelineSection timeline) throws IOException {
    header(html);
    html.open("main", "id", "main");
    notes(html);
    proven(html);
    counts(html);
    timeline.write(html);
    history.writes().write(html);
    LogSection.write(html, run);
    new LatencySection(latencies, history.kinds()).write(html);
    checks(html);
    new AnomalySection(run.results()).write(html);
    new FaultSection(run.results().faults()).write(html);
    unavailability(html);
    setting(html);
    html.close("main");
    html.element("footer", "Ordeal " + run.info().ordealVersion());
  }

  /** Links the files that the run has left beside this page. */
  private void files(Html html) throws IOException {
    html.open("nav", "class", "files", "aria-label", "Files of this run");
    for (String name : FILES) {
      if (Files.exists(run.directory().resolve(name))) {
        html.element("a", name, "href", FileLinks.relative(name));
      }
    }
    html.close("nav");
  }

  private void header(Html html) throws IOException {
    RunHeading info = run.info();
    Results results = run.results();
    boolean permittedLoss = results.verdict() == Verdict.PASS && missing(results.messages()) > 0;
    Badges.header(
        html,
        permittedLoss ? "loss" : Figures.tone(results.verdict()),
        String.join(
            " \u00b7 ", info.workload(), info.system(), info.topology(), info.flush() + " flush"),
        results.verdict(),
        headline(results.verdict(), results.messages()));
    if (results.failures().isEmpty()) {
      // The promise stands right below.
      reason(html, results.reason().replace(". " + info.promise(), "."));
    } else {
      failures(html, results.failures(), results.reason());
    }
    html.open("dl", "class", "facts");
    html.fact("Promise at stake", info.promise());
    html.fact("Faults", faultNames(results.faults()));
    html.fact("Seed", String.valueOf(info.seed()));
    html.fact("Started", info.startedAt());
    html.fact("Exit code", String.valueOf(results.exitCode()));
    html.close("dl");
    files(html);
    html.close("div").close("header");
  }

  /** Shows each broken promise, and beside it the anomalies that its cause explains. */
  private static void failures(Html html, List<Failure> failures, String reason)
      throws IOException {
    for (Failure failure : failures) {
      html.element("p", failure.sentence(), "class", "reason");
      if (!failure.anomalies().isEmpty()) {
        String counts = Figures.counts(failure.anomalies(), AnomalyKind::id);
        html.element("p", "Anomalies with this cause: " + counts, "class", "muted");
      }
    }
    String told = String.join(" ", failures.stream().map(Failure::sentence).toList());
    if (reason.length() > told.length() && reason.startsWith(told)) {
      String rest = reason.substring(told.length()).strip();
      if (rest.length() <= MOST_REASON / 3) {
        html.element("p", rest, "class", "muted");
      } else {
        html.open("details", "class", "card").element("summary", "More details");
        html.element("p", rest, "class", "mono").close("details");
      }
    }
  }

  /** One sentence in large letters; a reason that quotes a log keeps the rest folded. */
  private static void reason(Html html, String reason) throws IOException {
    if (reason.length() <= MOST_REASON) {
      html.element("p", reason, "class", "reason");
      return;
    }
    int end = reason.lastIndexOf(". ", MOST_REASON);
    String first = end > 0 ? reason.substring(0, end + 1) : reason.substring(0, MOST_REASON);
    html.element("p", first, "class", "reason");
    html.open("details", "class", "card").element("summary", "More details");
    html.element("p", reason.substring(first.length()).strip(), "class", "mono");
    html.close("details");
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

  private static String faultNames(List<FaultRecord> faults) {
    Map<String, Integer> names = new LinkedHashMap<>();
    faults.forEach(fault -> names.merge(fault.fault(), 1, Integer::sum));
    if (names.isEmpty()) {
      return "none";
    }
    StringBuilder text = new StringBuilder();
    names.forEach(
        (name, count) ->
            text.append(text.isEmpty() ? "" : ", ")
                .append(name)
                .append(count > 1 ? " \u00d7 " + count : ""));
    return text.toString();
  }

  private void notes(Html html) throws IOException {
    for (String problem : Arrays.asList(history.problem(), latencies.problem())) {
      if (problem != null && !problem.isEmpty()) {
        html.element("p", problem, "class", "note", "role", "note");
      }
    }
    for (Note note : run.results().notes()) {
      html.element("p", note.sentence(), "class", "note", "role", "note");
    }
  }

  /** Shows how every acknowledgement ended, and what each fault proved. */
  private void proven(Html html) throws IOException {
    Results results = run.results();
    if (results.obligations().opened() == 0) {
      return;
    }
    html.section("proven", "Proven");
    html.lead("Acknowledged in all: " + String.join("; ", results.obligations().lines()) + ".");
    for (FaultProof proof : results.proven()) {
      html.open("p", "class", "card");
      Badges.icon(html, proof.verdict());
      html.text(" " + proof.verdict().label() + ": " + proof.sentence()).close("p");
    }
    html.close("section");
  }

  private void counts(Html html) throws IOException {
    MessageCounts counts = run.results().messages();
    html.section("counts", "Messages");
    html.lead(
        "Each acknowledged message is in exactly one of the five classes that follow the total.");
    html.open("ul", "class", "tiles");
    tile(html, "Acknowledged", counts.acknowledged(), "", "answered SEND_OK");
    tile(
        html,
        "Served by all",
        Math.max(0, counts.served()),
        "",
        "on every replica, or rolled back");
    tile(html, "Served by some", counts.partlyServed(), "", "missing on at least one replica");
    tile(
        html,
        "Unreadable",
        counts.unreadable(),
        alarm(counts.unreadable()),
        "in a node's log, returned by none");
    tile(html, "Lost", counts.lost(), alarm(counts.lost()), "acknowledged, and nowhere any more");
    tile(
        html,
        "Undecided",
        counts.undecided(),
        alarm(counts.undecided()),
        "not every replica was read");
    html.close("ul").open("ul", "class", "tiles");
    tile(html, "Attempted", counts.attempted(), "", "sends that were invoked");
    tile(html, "Weaker", counts.weaker(), "", "stored, durability not confirmed");
    tile(html, "Indeterminate", counts.indeterminate(), "", "of unknown outcome");
    tile(html, "Recovered", counts.recovered(), "", "indeterminate, and turned up");
    tile(html, "Failed", counts.failed(), "", "certainly not stored");
    tile(
        html,
        "Unexpected",
        counts.unexpected(),
        alarm(counts.unexpected()),
        "read, but never sent");
    tile(
        html,
        "Divergent",
        counts.divergent(),
        alarm(counts.divergent()),
        "served differently by two nodes");
    tile(html, "Duplicated", counts.duplicated(), "", "at more than one offset");
    html.open("li", "class", "tile");
    html.element("b", longestUnavailability());
    html.element("span", "Longest outage", "class", "name");
    html.element("span", "nothing at all could be written", "class", "hint");
    html.close("li").close("ul");
    List<String> unrecovered = run.results().unrecovered();
    if (!unrecovered.isEmpty()) {
      html.open("p", "class", "note bad-note")
          .text("Never came back after all faults were healed: ")
          .text(String.join(", ", unrecovered))
          .close("p");
    }
    html.close("section");
  }

  /** A zero is good news only where there was something to lose. */
  private String alarm(long count) {
    return count > 0 ? "alarm" : run.results().messages().acknowledged() > 0 ? "calm" : "";
  }

  private String longestUnavailability() {
    return run.results().unavailability().stream()
        .filter(one -> one.key().equals("*"))
        .findFirst()
        .map(one -> Figures.duration(one.longestMillis() * 1e6))
        .orElse("\u2013");
  }

  private static void tile(Html html, String name, long value, String tone, String hint)
      throws IOException {
    html.open("li", "class", ("tile " + tone).trim());
    html.element("b", Figures.count(value));
    html.element("span", name, "class", "name");
    html.element("span", hint, "class", "hint").close("li");
  }

  private void checks(Html html) throws IOException {
    html.section("checks", "Checks");
    ScrollingTables.open(
        html, "Checks", "Check", "Verdict", "Why", "#Operations", "#Time", "Found");
    for (CheckResult check : new TreeMap<>(run.results().checks()).values()) {
      html.open("tr").element("th", check.check(), "scope", "row");
      html.open("td");
      Badges.verdict(html, check.verdict());
      html.close("td").element("td", Figures.brief(check.reason(), 600));
      html.numberCell(Figures.count(check.operations()));
      html.numberCell(Figures.duration(check.seconds() * 1e9));
      String found = Figures.counts(check.counts(), name -> name);
      html.element("td", found.isEmpty() ? "\u2013" : found).close("tr");
    }
    ScrollingTables.close(html);
    html.close("section");
  }

  private void unavailability(Html html) throws IOException {
    List<Unavailability> all = run.results().unavailability();
    if (all.isEmpty()) {
      return;
    }
    html.section("outages", "Outages");
    html.lead("From the first send that failed to the next that was acknowledged, per queue.");
    ScrollingTables.open(html, "Outages", "Queue", "#Longest", "#In all", "#Windows");
    for (Unavailability one : TimelineLanes.worstFirst(all, 64)) {
      html.open("tr").element("th", TimelineLanes.queueName(one.key()), "scope", "row");
      html.numberCell(Figures.duration(one.longestMillis() * 1e6));
      html.numberCell(Figures.duration(one.totalMillis() * 1e6));
      html.numberCell(Figures.count(one.windows().size())).close("tr");
    }
    ScrollingTables.close(html);
    if (all.size() > 64) {
      html.lead("and " + (all.size() - 64) + " more queues");
    }
    html.close("section");
  }

  /** Shows nested data, one fact for each part that has no parts with names itself. */
  private static void details(Html html, String prefix, Map<?, ?> parts) throws IOException {
    for (Map.Entry<?, ?> part : new TreeMap<>(parts).entrySet()) {
      if (part.getValue() instanceof Map<?, ?> nested
          && nested.values().stream().anyMatch(Map.class::isInstance)) {
        details(html, prefix + part.getKey() + ".", nested);
      } else {
        html.fact(prefix + part.getKey(), Figures.brief(String.valueOf(part.getValue()), 2_000));
      }
    }
  }

  private void setting(Html html) throws IOException {
    RunHeading info = run.info();
    html.section("setting", "Setting");
    html.open("dl", "class", "facts wide");
    html.fact("Command", String.join(" ", info.command()));
    html.fact("System", info.system());
    html.fact("SHA-256 of the system", info.systemDigest());
    html.fact("Topology", info.topology());
    html.fact("Flush", info.flush());
    html.fact("Runtime", info.runtime());
    html.fact("Java of the harness", info.javaVersion());
    for (Map.Entry<String, String> one : new TreeMap<>(info.machine()).entrySet()) {
      html.fact(one.getKey(), Figures.brief(one.getValue(), 2_000));
    }
    details(html, "", info.details());
    html.close("dl");
    html.open("p", "class", "lead")
        .text("The same seed gives the same plan and inputs, not the same interleaving. ")
        .markup("<code>ordeal replay</code> with this directory carries out what was executed.")
        .close("p");
    html.close("section");
  }
}
