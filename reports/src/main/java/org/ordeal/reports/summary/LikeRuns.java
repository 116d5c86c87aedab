package org.ordeal.reports.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.FaultEpisode;
import org.ordeal.reports.Warmth;
import org.ordeal.reports.WritesAfterFault;
import org.ordeal.reports.timeline.ChartSeries;
import org.ordeal.reports.timeline.LatencySummary;
import org.ordeal.reports.timeline.TimeChart;

/**
 * Runs whose times may stand side by side: they have the same cluster, load and warmth, and each
 * has a twin with the same faults in every flush mode of the group. Immutable.
 *
 * @param variants the flush modes of these runs
 * @param latencies by {@link FaultEpisode}, {@link #NO_FAULT} first; a series for each variant.
 *     Those of simulated runs have only an outage
 * @param exposure from the acknowledgement of a message until one disk had it
 */
record LikeRuns(
    GroupHeading heading,
    List<SummaryRun> runs,
    List<String> variants,
    Map<String, List<ChartSeries>> latencies,
    List<ChartSeries> exposure) {

  static final String NO_FAULT = "no fault";

  /** The conditions of a group, and the phrases that tell it from groups with the same words. */
  record GroupHeading(LoadConditions load, List<String> differences) {
    String withDifferences(String words) {
      return String.join("; ", SummaryWriter.headed(words, differences));
    }
  }

  public String cluster() {
    return heading.load.cluster();
  }

  /** Returns the load and the warmth in words. No other group of the cluster has the same. */
  public String conditions() {
    return heading.withDifferences(heading.load.words());
  }

  public Warmth warmth() {
    return heading.load.warmth();
  }

  /** Runs with equal conditions and with twins in the same flush modes. */
  private record ComparableRuns(LoadConditions load, List<SummaryRun> runs) {

    String faults() {
      String names =
          runs.stream()
              .flatMap(run -> run.results().faults().stream())
              .map(FaultRecord::fault)
              .distinct()
              .sorted()
              .collect(joining(", "));
      return names.isEmpty() ? "without faults" : "under " + names;
    }

    /** Returns a phrase for each way in which a group with the same heading differs. */
    List<String> differences(List<ComparableRuns> all) {
      List<ComparableRuns> rivals = all.stream().filter(this::hasHeadingOf).toList();
      List<String> phrases = new ArrayList<>();
      for (int i = 0; i < load.traits().size(); i++) {
        int trait = i;
        if (differ(rivals, group -> group.load.phrases().get(trait))) {
          phrases.add(load.phrases().get(trait));
        }
      }
      List<ComparableRuns> left = rivals.stream().filter(this::hasPhrasesOf).toList();
      if (differ(left, ComparableRuns::faults)) {
        phrases.add(faults());
      }
      left = left.stream().filter(group -> group.faults().equals(faults())).toList();
      if (left.size() > 1) {
        phrases.add("group " + (left.indexOf(this) + 1));
      }
      return phrases;
    }

    private boolean hasHeadingOf(ComparableRuns other) {
      return load.cluster().equals(other.load.cluster()) && load.words().equals(other.load.words());
    }

    private boolean hasPhrasesOf(ComparableRuns other) {
      return load.phrases().equals(other.load.phrases());
    }

    private static boolean differ(
        List<ComparableRuns> groups, Function<ComparableRuns, String> phrase) {
      return groups.stream().map(phrase).distinct().count() > 1;
    }
  }

  private record MeasuredRun(SummaryRun run, LatencySummary latencies) {

    static MeasuredRun of(SummaryRun run) {
      return new MeasuredRun(
          run,
          run.simulated()
              ? LatencySummary.none()
              : LatencySummary.read(new RunDirectory(run.directory()).latency()));
    }
  }

  /** Reads the latency logs, and returns the groups: comparisons first, and the warmest first. */
  static List<LikeRuns> of(List<SummaryRun> runs) {
    List<String> colours = FlushMode.variants(runs);
    Map<LoadConditions, List<SummaryRun>> byLoad = new LinkedHashMap<>();
    for (SummaryRun run : runs) {
      if (!hasOnlyHolds(run)) {
        LoadConditions.of(run)
            .ifPresent(load -> byLoad.computeIfAbsent(load, _ -> new ArrayList<>()).add(run));
      }
    }
    List<ComparableRuns> all = new ArrayList<>();
    byLoad.forEach(
        (load, alike) -> twins(alike).forEach(some -> all.add(new ComparableRuns(load, some))));
    List<LikeRuns> groups = new ArrayList<>();
    all.forEach(group -> groups.add(sum(group, group.differences(all), colours)));
    groups.sort(
        Comparator.comparing(LikeRuns::cluster)
            .thenComparingInt(group -> -group.variants.size())
            .thenComparing(LikeRuns::warmth, Comparator.reverseOrder()));
    return groups;
  }

  /** In such a run, Ordeal itself keeps the broker from answering for as long as it chooses. */
  private static boolean hasOnlyHolds(SummaryRun run) {
    List<FaultRecord> faults = run.results().faults();
    return !faults.isEmpty()
        && faults.stream().allMatch(one -> one.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS));
  }

  /** Divides runs of one load by the flush modes in which their faults were run. */
  private static List<List<SummaryRun>> twins(List<SummaryRun> runs) {
    Map<List<String>, List<SummaryRun>> byModes = new LinkedHashMap<>();
    runs.stream()
        .collect(groupingBy(LikeRuns::faults, LinkedHashMap::new, toList()))
        .values()
        .forEach(
            same -> {
              List<String> modes =
                  same.stream().map(SummaryRun::flush).distinct().sorted().toList();
              byModes.computeIfAbsent(modes, _ -> new ArrayList<>()).addAll(same);
            });
    return List.copyOf(byModes.values());
  }

  private static List<String> faults(SummaryRun run) {
    return run.results().faults().stream().map(LikeRuns::name).distinct().sorted().toList();
  }

  private static String name(FaultRecord fault) {
    return fault.fault() + ":" + fault.target();
  }

  /** Names the faults that took effect, without holds; empty if there are none. */
  private static String name(FaultEpisode episode) {
    return episode.faults().stream()
        .filter(fault -> fault.tookEffect() && !fault.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS))
        .map(LikeRuns::name)
        .distinct()
        .collect(joining(" + "));
  }

  private static LikeRuns sum(
      ComparableRuns group, List<String> differences, List<String> colours) {
    List<SummaryRun> runs = group.runs;
    Map<String, List<MeasuredRun>> byMode =
        runs.stream().map(MeasuredRun::of).collect(groupingBy(one -> one.run.flush()));
    List<String> variants = colours.stream().filter(byMode::containsKey).toList();
    Function<Function<List<MeasuredRun>, ChartSeries>, List<ChartSeries>> each =
        measure ->
            variants.stream()
                .map(
                    mode ->
                        measure
                            .apply(byMode.getOrDefault(mode, List.of()))
                            .as(mode, colours.indexOf(mode)))
                .toList();
    Map<String, List<ChartSeries>> latencies = new LinkedHashMap<>();
    latencies.put(NO_FAULT, each.apply(LikeRuns::beforeFaults));
    runs.stream()
        .flatMap(run -> FaultEpisode.of(run.results()).stream())
        .map(LikeRuns::name)
        .filter(name -> !name.isEmpty())
        .distinct()
        .forEach(fault -> latencies.put(fault, each.apply(own -> under(fault, own))));
    latencies
        .values()
        .removeIf(
            all ->
                all.stream().allMatch(one -> one.chart().total() == 0 && one.outage().isEmpty()));
    return new LikeRuns(
        new GroupHeading(group.load, differences),
        runs,
        variants,
        latencies,
        each.apply(LikeRuns::exposure));
  }

  private static ChartSeries beforeFaults(List<MeasuredRun> runs) {
    return ChartSeries.of(runs.stream().map(one -> one.latencies.beforeFaults()).toList(), "");
  }

  private static ChartSeries under(String fault, List<MeasuredRun> runs) {
    List<TimeChart> charts = new ArrayList<>();
    List<WritesAfterFault> outages = new ArrayList<>();
    for (MeasuredRun measured : runs) {
      for (FaultEpisode episode : FaultEpisode.of(measured.run.results())) {
        if (name(episode).equals(fault)) {
          charts.add(episode.writes(measured.latencies));
          episode.outages().stream()
              .filter(outage -> outage.fault().tookEffect())
              .forEach(outages::add);
        }
      }
    }
    return ChartSeries.of(charts, WritesAfterFault.worst(outages));
  }

  private static ChartSeries exposure(List<MeasuredRun> runs) {
    return ChartSeries.of(
        runs.stream()
            .flatMap(one -> one.run.results().exposure().oneCopy().stream())
            .map(times -> new TimeChart(times.histogram(), times.never()))
            .toList(),
        "");
  }

  /** Returns whether a fault disk has dated messages. */
  public boolean hasExposure() {
    return exposure.stream().anyMatch(one -> one.chart().total() > 0);
  }

  /** Returns whether it has latencies, unlike simulated runs. */
  public boolean hasLatencies() {
    return latencies.values().stream()
        .flatMap(List::stream)
        .anyMatch(one -> one.chart().total() > 0);
  }

  /** Returns the medians without a fault in a line; empty unless every variant has one. */
  Optional<String> medians() {
    return Optional.ofNullable(latencies.get(NO_FAULT))
        .filter(all -> all.stream().allMatch(one -> one.chart().nanos().getTotalCount() > 1))
        .map(
            all ->
                all.stream()
                    .map(one -> one.chart().at(50) + " with " + one.label())
                    .collect(
                        joining(
                            ", ",
                            "median ",
                            " (%s)".formatted(heading.withDifferences(warmth().words)))));
  }

  /** Returns a row for each fault and a column for each variant, with their headings. */
  public List<List<String>> table() {
    List<List<String>> table = new ArrayList<>();
    table.add(SummaryWriter.headed(hasLatencies() ? "median / p99 / maximum" : "fault", variants));
    latencies.forEach(
        (fault, all) ->
            table.add(SummaryWriter.headed(fault, all.stream().map(LikeRuns::cell).toList())));
    return table;
  }

  private static String cell(ChartSeries series) {
    TimeChart chart = series.chart();
    List<String> parts = new ArrayList<>();
    if (chart.total() > 0) {
      parts.add(String.join(" / ", chart.at(50), chart.at(99), chart.at(100)));
    }
    if (!series.outage().isEmpty()) {
      parts.add("outage: " + series.outage());
    }
    return parts.isEmpty() ? "not measured" : String.join("; ", parts);
  }
}
