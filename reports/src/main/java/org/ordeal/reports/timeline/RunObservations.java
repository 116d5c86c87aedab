package org.ordeal.reports.timeline;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.history.ClusterEvent.ProcessorTime;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.text.Plurals;

/**
 * Finds symptoms that violate no guarantee, and that an operator would still be called for: a
 * server that spins, and sends that are refused as busy. They decide no verdict. For one pass over
 * a history, by one thread.
 */
public final class RunObservations {
  private static final Pattern BUSY = Pattern.compile("(broker|system) busy");

  /** Processors that a spinning server uses at least. An idle broker uses about 0.1. */
  private static final double SPINNING = 0.6;

  /**
   * On a busy machine it gets less: at least this, and one thread waits for a processor in nearly
   * all the rest of the time.
   */
  private static final double SPINNING_IF_STARVED = 0.15;

  private static final double ALWAYS_RUNNABLE = 0.95;

  /** Time without load for which it must do so; a JVM that has just started is busy for less. */
  private static final long MIN_IDLE_MILLIS = 8_000;

  private static final int MAX_EPISODES = 3;

  private final List<FaultRecord> faults;
  private final Map<String, List<CpuSample>> servers = new TreeMap<>();

  /** By the start of the last fault before. */
  private final Map<Long, BusyEpisode> refusals = new TreeMap<>();

  private final Set<String> reasons = new TreeSet<>();

  private boolean loaded;

  /** False during the start and the warm-up, whose load is not in the history. */
  private boolean loadBegan;

  /**
   * The use of processors in the time until {@code nanos}.
   *
   * @param waited the largest share of that time in which one thread waited for a processor
   */
  private record CpuSample(
      long nanos, long millis, double processors, double waited, boolean loaded) {
    boolean busy() {
      return processors >= SPINNING
          || (processors >= SPINNING_IF_STARVED && processors + waited >= ALWAYS_RUNNABLE);
    }

    long fromNanos() {
      return nanos - millis * 1_000_000;
    }
  }

  private record BusyEpisode(long fromNanos, long sends) {}

  RunObservations(List<FaultRecord> faults) {
    this.faults =
        faults.stream()
            .filter(FaultRecord::acted)
            .sorted(Comparator.comparingLong(FaultRecord::startNanos))
            .toList();
  }

  /** Adds an operation of a client. */
  void add(Operation operation) {
    String f = operation.f();
    loadBegan |= LogOperations.writes(f);
    // Reading a whole replica is load, too.
    loaded |=
        LogOperations.writes(f)
            || f.equals(LogOperations.FINAL_READ)
            || f.equals(LogOperations.ROUND_READ);
    if (!LogOperations.writes(f) || operation.type() == OperationType.OK) {
      return;
    }
    Matcher busy = BUSY.matcher(String.valueOf(operation.error()));
    if (busy.find()) {
      reasons.add('"' + busy.group() + '"');
      refusals.merge(
          lastFault(operation.time()).map(FaultRecord::startNanos).orElse(-1L),
          new BusyEpisode(operation.time(), 1),
          (earlier, _) -> new BusyEpisode(earlier.fromNanos, earlier.sends + 1));
    }
  }

  /** Adds the sample that was taken at a time. */
  void add(long nanos, ProcessorsUsed used) {
    if (!loadBegan) {
      return;
    }
    used.processes().keySet().stream()
        .filter(RunObservations::isServer)
        .forEach(name -> servers.computeIfAbsent(name, _ -> new ArrayList<>()));
    servers.forEach(
        (name, samples) -> {
          double processors = (double) used.ranMillis(name) / Math.max(1, used.millis());
          ProcessorTime time = used.processes().get(name);
          double waited =
              time == null ? 0 : (double) time.longestMillis() / Math.max(1, used.millis());
          samples.add(new CpuSample(nanos, used.millis(), processors, waited, loaded));
        });
    loaded = false;
  }

  private static boolean isServer(String process) {
    return NodeKind.BROKER.names(process)
        || NodeKind.NAMESERVER.names(process)
        || NodeKind.CONTROLLER.names(process);
  }

  /** Returns a sentence for each symptom. */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    servers.forEach((name, samples) -> spin(name, samples).ifPresent(sentences::add));
    if (!refusals.isEmpty()) {
      sentences.add(busy());
    }
    return sentences;
  }

  /** Describes the first time in which a server was busy throughout, and long without load. */
  private Optional<String> spin(String server, List<CpuSample> samples) {
    for (int from = 0, to = 0; from < samples.size(); from = ++to) {
      while (to < samples.size() && samples.get(to).busy()) {
        to++;
      }
      List<CpuSample> busy = samples.subList(from, to);
      List<CpuSample> idle = busy.stream().filter(one -> !one.loaded).toList();
      if (idle.stream().mapToLong(CpuSample::millis).sum() >= MIN_IDLE_MILLIS) {
        double level = idle.stream().mapToDouble(CpuSample::processors).average().orElseThrow();
        // The load alone may have kept it busy before.
        int first = busy.indexOf(idle.getFirst());
        while (first > 0 && busy.get(first - 1).processors >= level / 2) {
          first--;
        }
        return Optional.of(
            String.format(
                Locale.ROOT,
                "%s stayed busy without load: it used %.1f processors%s. That lasted from %s to %s, and began %s.",
                server,
                level,
                level < SPINNING ? ", and waited for more" : "",
                seconds(busy.get(first).fromNanos()),
                seconds(busy.getLast().nanos),
                cause(busy.get(first).nanos)));
      }
    }
    return Optional.empty();
  }

  private String busy() {
    long sends = refusals.values().stream().mapToLong(BusyEpisode::sends).sum();
    String when =
        refusals.values().stream()
            .limit(MAX_EPISODES)
            .map(
                one ->
                    (refusals.size() == 1 ? "" : one.sends + " ")
                        + "from %s on, %s".formatted(seconds(one.fromNanos), cause(one.fromNanos)))
            .collect(joining("; "));
    return "Brokers answered %s with %s: %s%s."
        .formatted(
            Plurals.counted(sends, "send"),
            String.join(" or ", reasons),
            when,
            refusals.size() > MAX_EPISODES ? "; more after later faults" : "");
  }

  private Optional<FaultRecord> lastFault(long nanos) {
    return faults.reversed().stream().filter(fault -> fault.startNanos() <= nanos).findFirst();
  }

  private String cause(long nanos) {
    return lastFault(nanos)
        .map(
            fault ->
                "%s the fault %s of %s (at %s)"
                    .formatted(
                        nanos <= fault.healingNanos() ? "during" : "after",
                        fault.fault(),
                        String.join(", ", fault.nodes()),
                        seconds(fault.effectNanos())))
        .orElse("before any fault");
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }
}
