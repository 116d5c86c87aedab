package org.ordeal.live.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Promise;
import org.ordeal.verdict.promise.Promises;

/**
 * The promise of a live cluster, read from the configuration of its brokers. Where groups or
 * brokers differ, the weakest counts.
 *
 * @param masters every broker that may acknowledge messages, weakest flush mode first
 * @param groups the names of the brokers, by group
 * @param names {@code groups} plus the names of brokers that joined later
 */
record LivePromise(
    List<Master> masters, Map<String, List<String>> groups, Map<String, List<String>> names) {

  /** An audit speaks to a cluster as to Apache's, and holds it to Apache's promises. */
  static final SystemTraits SYSTEM = SystemTraits.apache("a running RocketMQ cluster", "");

  /** Apache's default of {@code fileReservedTime}, in hours. */
  static final int RESERVED_HOURS = 72;

  LivePromise {
    masters = List.copyOf(masters);
    groups = Map.copyOf(groups);
    names = Map.copyOf(names);
    assert !masters.isEmpty();
  }

  /** The configuration of a broker, which promises something for the messages of its group. */
  record Master(String group, Configuration configuration) {}

  /**
   * Reads the promise from the brokers' settings.
   *
   * @param look at a cluster that is whole
   * @param controllers configuration of the controllers, empty where there are none
   */
  static LivePromise of(ClusterSnapshot look, Properties controllers) {
    List<Master> masters = new ArrayList<>();
    List<Master> slaves = new ArrayList<>();
    Map<String, List<String>> groups = new LinkedHashMap<>();
    for (ClusterSnapshot.Broker broker : look.brokers()) {
      ClusterSnapshot.Answer answer = broker.answer();
      if (answer == null) {
        continue;
      }
      groups.computeIfAbsent(broker.group(), any -> new ArrayList<>()).add(broker.name());
      Map<String, String> settings = new TreeMap<>(strings(controllers));
      settings.putAll(strings(answer.settings()));
      Topology topology = topology(look.of(broker.group()));
      if (topology == Topology.SYNC_MASTER) {
        settings.putIfAbsent("inSyncReplicas", "2"); // 4.9 has no such key, and always waits.
      }
      Configuration configuration = Configuration.of(topology, settings);
      (configuration.mayLead() ? masters : slaves).add(new Master(broker.group(), configuration));
    }
    if (masters.isEmpty()) {
      masters.addAll(slaves); // none answers
    }
    masters.sort(Comparator.comparing(master -> master.configuration().sync()));
    return new LivePromise(masters, groups, groups);
  }

  /** Returns the same promise for groups whose brokers have had these names too. */
  LivePromise withNames(Map<String, List<String>> later) {
    Map<String, List<String>> all = new TreeMap<>(names);
    later.forEach(
        (group, brokers) ->
            all.merge(
                group,
                brokers,
                (some, more) -> Stream.concat(some.stream(), more.stream()).distinct().toList()));
    return new LivePromise(masters, groups, all);
  }

  private static Topology topology(List<ClusterSnapshot.Broker> group) {
    return Configuration.topologyOf(
        group.stream()
            .map(ClusterSnapshot.Broker::answer)
            .filter(Objects::nonNull)
            .map(answer -> strings(answer.settings()))
            .toList(),
        group.size() == 1);
  }

  private static Map<String, String> strings(Properties properties) {
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, properties::getProperty));
  }

  /** Returns how long each group keeps messages: the least {@code fileReservedTime} of a master. */
  Map<String, Duration> reservedByGroup() {
    Map<String, Duration> reserved = new TreeMap<>();
    for (Master master : masters) {
      reserved.merge(
          master.group(),
          Duration.ofHours(master.configuration().number("fileReservedTime", RESERVED_HOURS)),
          BinaryOperator.minBy(Comparator.naturalOrder()));
    }
    return reserved;
  }

  /** Returns how long all groups keep messages. */
  Duration reserved() {
    return Collections.min(reservedByGroup().values());
  }

  /**
   * Returns the longest time for which a master that a fault hit leaves a message unsynced, if that
   * is unusually long.
   */
  Optional<Duration> longerFlushInterval(FaultRecord fault) {
    return masters.stream()
        .filter(master -> !hitting(master.group(), List.of(fault)).isEmpty())
        .flatMap(master -> SYSTEM.longerFlushInterval(master.configuration()).stream())
        .max(Comparator.naturalOrder());
  }

  /** Returns the configuration that decides what is promised, for documents. */
  Configuration weakest() {
    return masters.getFirst().configuration();
  }

  /**
   * Returns the promise under what happened to the cluster: a fault may cost messages where the
   * configuration of a group that it hit says so.
   *
   * @param faults in order of their beginning
   */
  Promise under(List<FaultRecord> faults) {
    Set<Integer> losesTo = new TreeSet<>();
    List<Promise> promises = new ArrayList<>();
    for (Master master : masters) {
      List<Integer> hitting = hitting(master.group(), faults);
      Promise promise = promise(master, hitting.stream().map(faults::get).toList());
      promise.losesTo().forEach(position -> losesTo.add(hitting.get(position)));
      promises.add(promise);
    }
    return promises.stream()
        .filter(promise -> !promise.keeps())
        .max(Comparator.comparingInt(promise -> promise.losesTo().size()))
        .map(weakest -> new Promise(false, false, losesTo, weakest.sentence()))
        .orElseGet(
            () ->
                promises.get(
                    masters.indexOf(
                        Collections.max(
                            masters,
                            Comparator.comparingInt(m -> hitting(m.group(), faults).size())))));
  }

  /** Returns until when a promise lets faults cost messages, in nanoseconds; 0 for never. */
  static long atRiskBefore(Promise promise, List<FaultRecord> faults) {
    return promise.losesTo().stream()
        .filter(_ -> !promise.keeps())
        .map(faults::get)
        .map(FaultRecord::endNanos)
        .mapToLong(end -> end == null ? Long.MAX_VALUE : end + FaultTimeline.SETTLING.toNanos())
        .max()
        .orElse(0);
  }

  /** Returns the positions of the faults that may have hit a group. */
  List<Integer> hitting(String name, List<FaultRecord> faults) {
    List<String> others =
        names.values().stream()
            .flatMap(List::stream)
            .filter(broker -> !names.getOrDefault(name, List.of()).contains(broker))
            .toList();
    return IntStream.range(0, faults.size())
        .filter(i -> faults.get(i).nodes().isEmpty() || !others.containsAll(faults.get(i).nodes()))
        .boxed()
        .toList();
  }

  private Promise promise(Master master, List<FaultRecord> faults) {
    // The table of promises knows nodes by the names that the harness would give them.
    Map<String, String> plain = new LinkedHashMap<>();
    groups
        .getOrDefault(master.group(), List.of())
        .forEach(broker -> plain.put(broker, NodeKind.BROKER.node(plain.size())));
    List<Schedule.Entry> entries = new ArrayList<>();
    for (FaultRecord fault : faults) {
      Long end = fault.endNanos();
      // A broker that came back under another name is among the nodes by its first one too.
      boolean known =
          fault.nodes().stream().anyMatch(plain::containsKey)
              && fault.nodes().stream()
                  .allMatch(
                      node -> names.values().stream().anyMatch(group -> group.contains(node)));
      entries.add(
          new Schedule.Entry(
                  fault.startNanos() / 1_000_000,
                  end == null ? 0 : (end - fault.startNanos()) / 1_000_000,
                  fault.fault(),
                  fault.target(),
                  // A node with an unknown name may be any of the brokers.
                  known
                      ? fault.nodes().stream().filter(plain::containsKey).map(plain::get).toList()
                      : List.of(),
                  fault.attributes())
              .declaring(fault.traits()));
    }
    return Promises.documented(
        master.configuration(), new Schedule(0, 0, entries), List.of(List.copyOf(plain.values())));
  }
}
