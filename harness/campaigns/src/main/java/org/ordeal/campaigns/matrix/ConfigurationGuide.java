package org.ordeal.campaigns.matrix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.MatrixReport.Cost;

/**
 * Page that helps to choose a topology and a flush mode: what each lost under which fault, and what
 * it costs. Written in Markdown.
 *
 * <p>Unlike a {@link MatrixSummary}, it takes what several builds of Ordeal measured, and names
 * each: a table over hours of runs is seldom measured by one commit.
 */
public final class ConfigurationGuide {

  private static final String NOT_MEASURED = "not measured";

  private static final String TERMS =
      """

      ## Terms

      - A column of an overview has the worst of its faults. *Master killed* includes a kill together with the leading controller, and *master cut off* a cut from the controllers only.
      - *Kept*: no run lost a message, as promised. *May lose*: no run lost one, but nothing is promised. *In part*: some faults or runs of the column have no verdict. *N/a*: the configuration cannot have the fault. *No fail-over*: no other broker became leader.
      - A message counts as *lost* when no broker serves it. One that is *on a slave only* was acknowledged, but the master does not have it, so consumers of the master never get it. *Did not recover* says that a broker stayed down. An *anomaly* is any other broken promise, such as replicas that differ. The id of the finding follows. Where a loss is permitted, so is its consequence, such as a message that was delivered and is gone.
      - When one member of a `dledger` group loses power, it is drawn from the seed and need not be the master. The others are made to lag, so that test is harder than in other lines.
      - *Hardened* settings (`inSyncReplicas=2`; with controllers `allAckInSyncStateSet=true` and `minInSyncReplicas=2`) acknowledge a message when two brokers have it.
      - *Carries* is what the cluster took before the faults, on the machine that measured: the median of short warm-ups, which scatter widely, without fault disks if there are such runs. Heed only large differences between lines.
      - *99 %* of the sends were answered within this time before the faults, at the run's load: with `--full-load` half of what the cluster carries, or less.
      - *Outage* is the longest time in which no queue could be written while a broker was killed, but not its controller too. Other faults can cause longer ones.
      - *Runs* counts those of the whole line.

      ## Measured

      By `ordeal matrix`, and written by `ordeal matrix --page`.

      """;

  private ConfigurationGuide() {}

  /**
   * A line of a table.
   *
   * @param settings such as {@code default} or {@code hardened}
   */
  record Choice(String topology, String flush, String settings) implements Comparable<Choice> {
    static Choice of(MatrixEntry entry) {
      return new Choice(
          entry.cell().topology().label(), entry.cell().flush().label(), entry.settings());
    }

    boolean hasProperties() {
      return settings.contains("=");
    }

    @Override
    public int compareTo(Choice other) {
      return Comparator.comparing(Choice::topology)
          .thenComparing(Choice::flush, Comparator.reverseOrder())
          .thenComparing(Choice::settings)
          .compare(this, other);
    }
  }

  /**
   * Returns the page over all entries of a directory, of whichever configuration.
   *
   * @throws UsageException if no run in it had a verdict
   */
  public static String of(MatrixDirectory directory) {
    Map<String, List<MatrixEntry>> systems = bySystem(directory);
    StringBuilder page =
        new StringBuilder(
            """
            # Choosing a configuration

            What became of acknowledged messages, and what each configuration costs. A number is the most that one run lost. **Bold** is a broken promise; those of Apache RocketMQ are explained in the findings. Few runs without a loss prove little: the findings have failures of further runs and other workloads, so read them before you choose. See also [the terms](#terms).
            """);
    systems.forEach((system, entries) -> tables(page, system, entries));
    page.append(TERMS);
    new TreeSet<>(ran(directory.allEntries()).stream().map(ConfigurationGuide::build).toList())
        .forEach(configuration -> page.append("- ").append(configuration).append('\n'));
    return page.toString();
  }

  /** Returns the entries of each system, the best known first. */
  static Map<String, List<MatrixEntry>> bySystem(MatrixDirectory directory) {
    List<MatrixEntry> all = directory.allEntries();
    if (conclusive(all).isEmpty()) {
      throw new UsageException(
          "%s has no run with a verdict: run 'ordeal matrix --dir %s' first."
              .formatted(directory.path(), directory.path()));
    }
    Map<String, List<MatrixEntry>> systems = new LinkedHashMap<>();
    all.stream()
        .collect(Collectors.groupingBy(MatrixEntry::system, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .sorted(Comparator.comparingInt(entries -> -ran(entries).size()))
        .forEach(entries -> systems.put(entries.getFirst().system(), entries));
    return systems;
  }

  static Map<Choice, List<MatrixEntry>> byChoice(List<MatrixEntry> entries) {
    return entries.stream()
        .collect(Collectors.groupingBy(Choice::of, TreeMap::new, Collectors.toList()));
  }

  /** Returns what measured a run, without the settings, which the tables name. */
  private static String build(MatrixEntry run) {
    return run.configuration().replace(run.settings() + " settings, ", "");
  }

  private static List<MatrixEntry> conclusive(List<MatrixEntry> entries) {
    return ran(entries).stream().filter(entry -> entry.verdict() != Verdict.UNKNOWN).toList();
  }

  /** Leaves out the entries of cells that cannot exist. */
  private static List<MatrixEntry> ran(List<MatrixEntry> entries) {
    return entries.stream().filter(entry -> entry.verdict() != null).toList();
  }

  /** Writes the tables of a system; the grid of {@link MatrixSummary} has every cell. */
  private static void tables(StringBuilder page, String system, List<MatrixEntry> entries) {
    Map<Choice, List<MatrixEntry>> choices = byChoice(entries);
    Set<String> faults =
        new TreeSet<>(ran(entries).stream().map(run -> run.cell().fault()).toList());
    // A fault disk is slower than a real one, so its runs would make their lines look worse.
    boolean plainDisks = ran(entries).stream().anyMatch(run -> !run.cell().needsFaultDisks());
    page.append("\n## ").append(system).append("\n\n");
    Map<Choice, List<MatrixEntry>> usual = new TreeMap<>(choices);
    usual.keySet().removeIf(Choice::hasProperties);
    Map<Choice, List<MatrixEntry>> special = new TreeMap<>(choices);
    special.keySet().removeIf(Predicate.not(Choice::hasProperties));
    overview(page, usual.isEmpty() ? special : usual, faults, plainDisks);
    if (!usual.isEmpty() && !special.isEmpty()) {
      page.append("\n### ").append(system).append(", with further properties\n\n");
      overview(page, special, faults, plainDisks);
    }
  }

  private static void overview(
      StringBuilder page,
      Map<Choice, List<MatrixEntry>> choices,
      Set<String> faults,
      boolean plainDisks) {
    List<FaultColumn> columns = FaultColumn.of(faults);
    List<String> titles = new ArrayList<>(columns.stream().map(FaultColumn::title).toList());
    titles.addAll(List.of("carries", "99 %", "outage", "runs"));
    head(page, titles);
    choices.forEach(
        (choice, runs) -> {
          List<String> cells = new ArrayList<>(columns.stream().map(c -> c.cell(runs)).toList());
          cells.addAll(
              costs(
                  runs.stream().filter(r -> !plainDisks || !r.cell().needsFaultDisks()).toList()));
          cells.add(Integer.toString(conclusive(runs).size()));
          line(page, choice, cells);
        });
  }

  private static List<String> costs(List<MatrixEntry> runs) {
    Cost all = Costs.of(runs);
    Cost killed =
        Costs.of(
            conclusive(runs).stream()
                .filter(run -> run.cell().fault().startsWith("kill"))
                // Only some lines can have it, and those would look worse.
                .filter(run -> !run.cell().fault().startsWith("kill:leaders"))
                .toList());
    return List.of(
        all == null || all.carriedPerSecond() == 0
            ? NOT_MEASURED
            : String.format(Locale.ROOT, "%,.0f/s", all.carriedPerSecond()),
        all == null || all.sendP99Millis() == 0
            ? NOT_MEASURED
            : String.format(Locale.ROOT, "%,.0f ms", all.sendP99Millis()),
        killed == null
            ? NOT_MEASURED
            : !runs.getFirst().cell().topology().elects()
                ? "until a restart"
                : String.format(Locale.ROOT, "%.1f s", killed.outageMillis() / 1_000));
  }

  private static void head(StringBuilder page, List<String> titles) {
    line(page, new Choice("topology", "flush", "settings"), titles);
    line(page, new Choice("---", "---", "---"), titles.stream().map(_ -> "---").toList());
  }

  private static void line(StringBuilder page, Choice choice, List<String> cells) {
    page.append(
        "| %s | %s | %s | %s |\n"
            .formatted(
                choice.topology(), choice.flush(), choice.settings(), String.join(" | ", cells)));
  }
}
