package org.ordeal.verdict.promise;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Promise;

/** The table of promises: topology x flush mode x fault. */
public final class Promises {

  /**
   * Power losses and disk errors of several nodes this close together count as one: within this
   * time, a restart and the background flush (500 ms in RocketMQ, 10 ms in DLedger) may not have
   * restored the data of the first loss. Milliseconds.
   */
  static final long TOGETHER_MILLIS = 15_000;

  /** Impacts that lose data: replicas hit at about the same time cannot repair each other. */
  private static final Set<FaultImpact> FORGETTING =
      Set.of(FaultImpact.POWER_ONE, FaultImpact.DISK_ERROR, FaultImpact.DISK_LOST);

  private Promises() {}

  /**
   * Returns the promise of a configuration under the faults of a schedule: that of its worst fault.
   *
   * @param groups the broker groups, each the names of its replicas
   */
  public static Promise documented(
      Configuration configuration, Schedule schedule, List<List<String>> groups) {
    List<FaultImpact> impacts = impacts(configuration, schedule, groups);
    Set<FaultImpact> faults = EnumSet.noneOf(FaultImpact.class);
    faults.addAll(impacts);
    faults.remove(FaultImpact.NONE);
    Set<FaultImpact> costly = EnumSet.noneOf(FaultImpact.class);
    faults.stream().filter(s -> !of(configuration, s).keeps()).forEach(costly::add);
    Set<String> under = new LinkedHashSet<>();
    (costly.isEmpty() ? faults : costly)
        .stream().sorted().map(FaultImpact::words).forEach(under::add);
    if (costly.isEmpty()) {
      // The promise covers faults that change no stored data, too: they are named one by one.
      under.remove(FaultImpact.FAIL_OVER.words());
      schedule.faults().stream()
          .filter(entry -> missesBrokers(entry) || impactOf(entry) == FaultImpact.FAIL_OVER)
          .map(entry -> entry.fault() + (missesBrokers(entry) ? " of " + entry.target() : ""))
          .sorted()
          .forEach(under::add);
    }
    Promise promise = promise(configuration, costly.isEmpty(), circumstances(List.copyOf(under)));
    Set<Integer> losesTo =
        IntStream.range(0, impacts.size())
            .filter(number -> costly.contains(impacts.get(number)))
            .boxed()
            .collect(Collectors.toSet());
    return new Promise(promise.keeps(), false, losesTo, promise.sentence());
  }

  private static String and(List<String> words) {
    return words.size() == 1
        ? words.getFirst()
        : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
  }

  /** Returns the promise that {@code --require} asks for. */
  public static Promise required(Requirement require, Promise documented) {
    return switch (require) {
      case DOCUMENTED -> documented;
      case KEEPS ->
          documented.keeps()
              ? documented
              : new Promise(
                  true,
                  false,
                  documented.losesTo(),
                  "Required by --require keeps: no acknowledged message may be lost. (Documented: "
                      + documented.sentence()
                      + ")");
      case NONE ->
          new Promise(
              false,
              true,
              documented.losesTo(),
              "Waived by --require none: losses are permitted. (Documented: "
                  + documented.sentence()
                  + ")");
    };
  }

  /** Returns one cell of the table. */
  public static Promise of(Configuration configuration, FaultImpact fault) {
    FaultImpact effective = effective(configuration, fault);
    boolean keeps =
        switch (configuration.topology()) {
          case SINGLE -> single(configuration, effective);
          case DLEDGER -> dledger(configuration, effective);
          case ASYNC_MASTER -> asyncMaster(configuration, effective);
          case SYNC_MASTER ->
              configuration.waitsForSlave()
                  ? syncMaster(configuration, effective)
                  : asyncMaster(configuration, effective);
          case CONTROLLER -> controller(configuration, effective);
        };
    return promise(
        configuration,
        keeps,
        circumstances(fault == FaultImpact.NONE ? List.of() : List.of(fault.words())));
  }

  private static String circumstances(List<String> impacts) {
    return impacts.isEmpty() ? "while no fault affects a broker" : "under " + and(impacts);
  }

  private static Promise promise(Configuration configuration, boolean keeps, String when) {
    String name =
        "%s with %s%s"
            .formatted(
                configuration.topology(),
                configuration.flush().property(),
                replication(configuration));
    return new Promise(
        keeps,
        keeps
            ? "%s keeps every acknowledged message %s.".formatted(name, when)
            : "%s may lose acknowledged messages %s.".formatted(name, when));
  }

  /** Names the settings that decide how many brokers have a message when it is acknowledged. */
  private static String replication(Configuration configuration) {
    return switch (configuration.topology()) {
      case SYNC_MASTER ->
          configuration.waitsForSlave() || configuration.number("inSyncReplicas", 1) < 2
              ? " and inSyncReplicas=" + configuration.number("inSyncReplicas", 1)
              : " and a master that goes on without slaves";
      case CONTROLLER ->
          configuration.electsComplete()
              ? " and allAckInSyncStateSet=true"
              : configuration.on("allAckInSyncStateSet")
                  ? " and enableElectUncleanMaster=true"
                  : " and allAckInSyncStateSet=false";
      case SINGLE, DLEDGER, ASYNC_MASTER -> "";
    };
  }

  private static boolean single(Configuration configuration, FaultImpact fault) {
    return switch (fault) {
      case NONE, FAIL_OVER, KILL_ONE, KILL_ALL -> true;
      case DISK_ERROR, DISK_ERROR_MANY, POWER_ONE, POWER_MANY -> configuration.sync();
      case DISK_CORRUPT, DISK_LOST, DISK_LOST_MANY -> false;
    };
  }

  private static boolean dledger(Configuration configuration, FaultImpact fault) {
    return switch (fault) {
      case NONE, FAIL_OVER, KILL_ONE, KILL_ALL -> true;
      case DISK_ERROR, DISK_ERROR_MANY, POWER_ONE, POWER_MANY, DISK_LOST -> configuration.sync();
      // A replica that rolls back what it acknowledged may vote for one that never had it.
      case DISK_CORRUPT, DISK_LOST_MANY -> false;
    };
  }

  private static boolean asyncMaster(Configuration configuration, FaultImpact fault) {
    return switch (fault) {
      case NONE, FAIL_OVER, KILL_ONE, KILL_ALL -> true; // the master comes back with its page cache
      case DISK_ERROR, DISK_ERROR_MANY, POWER_ONE, POWER_MANY -> configuration.sync();
      case DISK_CORRUPT, DISK_LOST, DISK_LOST_MANY -> false;
    };
  }

  private static boolean syncMaster(Configuration configuration, FaultImpact fault) {
    return switch (fault) {
      case NONE, FAIL_OVER, KILL_ONE, KILL_ALL, DISK_LOST -> true;
      case DISK_ERROR, POWER_ONE -> true; // the other has it in memory, where it is not hit too
      case DISK_ERROR_MANY, POWER_MANY -> configuration.sync();
      case DISK_CORRUPT, DISK_LOST_MANY -> false;
    };
  }

  /**
   * A controller group promises what sync-master does for the replicas that are in sync. Where
   * these may shrink to the master alone, what only a disk has is as safe as that disk.
   */
  private static boolean controller(Configuration configuration, FaultImpact fault) {
    if (!configuration.electsComplete()) {
      return fault == FaultImpact.NONE;
    }
    return configuration.number("minInSyncReplicas", 1) > 1
        ? syncMaster(configuration, fault)
        : asyncMaster(configuration, fault);
  }

  /** Treats a kill as a power loss if messages wait in the memory of the process. */
  private static FaultImpact effective(Configuration configuration, FaultImpact fault) {
    if (!configuration.forgetsWhenKilled()) {
      return fault;
    }
    return switch (fault) {
      case KILL_ONE -> FaultImpact.POWER_ONE;
      case KILL_ALL -> configuration.slavesPool() ? FaultImpact.POWER_MANY : FaultImpact.POWER_ONE;
      default -> fault;
    };
  }

  /** Returns the effect of each fault of a schedule on the worst-hit group, in order. */
  private static List<FaultImpact> impacts(
      Configuration configuration, Schedule schedule, List<List<String>> groups) {
    boolean elected = configuration.topology() == Topology.CONTROLLER;
    List<FaultImpact> impacts = new ArrayList<>();
    for (int i = 0; i < schedule.faults().size(); i++) {
      Schedule.Entry entry = schedule.faults().get(i);
      if (!missesBrokers(entry)) {
        impacts.add(impact(configuration, i, schedule, groups));
      } else {
        impacts.add(
            elected && hitsControllers(configuration, entry)
                ? FaultImpact.FAIL_OVER
                : FaultImpact.NONE);
      }
    }
    return impacts;
  }

  private static FaultImpact impact(
      Configuration configuration, int number, Schedule schedule, List<List<String>> groups) {
    Schedule.Entry entry = schedule.faults().get(number);
    FaultImpact alone = impactOf(entry);
    // Replicas that lose data in quick succession cannot repair each other either.
    boolean inTurn = entry.traits().has(Trait.IN_TURN) && !entry.traits().destroys();
    int most = inTurn ? 1 : hits(entry, groups);
    if (forgets(configuration, alone)) {
      for (int i = 0; i < schedule.faults().size(); i++) {
        Schedule.Entry other = schedule.faults().get(i);
        // What another has synced is safe from its power loss, but not from that of its disk.
        boolean adds =
            alone == FaultImpact.DISK_LOST
                ? impactOf(other) == FaultImpact.DISK_LOST
                : forgets(configuration, impactOf(other));
        if (i != number && !missesBrokers(other) && adds && together(entry, other)) {
          int forgetting = forgetting(configuration, entry, other, groups);
          if (forgetting > 1
              && alone == FaultImpact.KILL_ONE
              && configuration.topology() == Topology.SYNC_MASTER) {
            return FaultImpact.POWER_MANY; // KILL_ALL would rely on the slave's page cache.
          }
          most = Math.max(most, forgetting);
        }
      }
    }
    return most > 1 ? ofMany(alone) : alone;
  }

  /** Returns whether this impact makes any replica lose data. */
  private static boolean forgets(Configuration configuration, FaultImpact fault) {
    return FORGETTING.contains(effective(configuration, fault));
  }

  /** Returns the impact of a fault that hits several replicas at about the same time. */
  private static FaultImpact ofMany(FaultImpact one) {
    return switch (one) {
      case KILL_ONE -> FaultImpact.KILL_ALL;
      case DISK_ERROR -> FaultImpact.DISK_ERROR_MANY;
      case POWER_ONE -> FaultImpact.POWER_MANY;
      case DISK_LOST -> FaultImpact.DISK_LOST_MANY;
      default -> one;
    };
  }

  /** Returns the impact of an entry on a replica, where it hits only one. */
  private static FaultImpact impactOf(Schedule.Entry entry) {
    FaultTraits traits = entry.traits();
    if (traits.has(Trait.LOSES_DISK)) {
      return FaultImpact.DISK_LOST;
    }
    if (traits.has(Trait.DAMAGES_FILES, Trait.ROLLS_BACK_FILES)) {
      return FaultImpact.DISK_CORRUPT;
    }
    if (traits.dropsUnsynced()) {
      return traits.has(Trait.DROPS_UNSYNCED) ? FaultImpact.POWER_ONE : FaultImpact.DISK_ERROR;
    }
    // Every fault can cause a fail-over. Excuses handles further effects of undeclared faults.
    return traits.has(Trait.ENDS_PROCESS) ? FaultImpact.KILL_ONE : FaultImpact.FAIL_OVER;
  }

  /** Returns whether a fault hits clients alone. */
  static boolean missesServers(FaultTarget target, Collection<String> nodes) {
    return target.kind() == NodeKind.CLIENT
        || (!nodes.isEmpty() && nodes.stream().allMatch(NodeKind.CLIENT::names));
  }

  private static boolean missesBrokers(Schedule.Entry entry) {
    return missesBrokers(entry.target(), entry.nodes());
  }

  /** Returns whether a fault hits clients, name servers and controllers alone. */
  static boolean missesBrokers(FaultTarget target, Collection<String> nodes) {
    return !target.hitsBrokers()
        || (!nodes.isEmpty() && nodes.stream().allMatch(NodeKind::isNoBroker));
  }

  /** Returns whether an entry hits controllers, or the name servers that they run in. */
  private static boolean hitsControllers(Configuration configuration, Schedule.Entry entry) {
    boolean embedded = !Configuration.standaloneControllers(configuration.properties());
    return entry.target() == FaultTarget.CONTROLLER_LEADER
        || (embedded && entry.target().roles().contains(Schedule.Role.NAMESERVER))
        || (embedded && entry.nodes().stream().anyMatch(NodeKind.NAMESERVER::names))
        || anyController(entry.nodes());
  }

  /** Returns whether any of the nodes is a standalone controller. */
  static boolean anyController(Collection<String> nodes) {
    return nodes.stream().anyMatch(NodeKind.CONTROLLER::names);
  }

  /** Returns whether two faults are so near each other that they count as one. */
  public static boolean together(Schedule.Entry one, Schedule.Entry other) {
    return Math.abs(one.atMillis() - other.atMillis())
        <= TOGETHER_MILLIS + Math.max(one.durationMillis(), other.durationMillis());
  }

  /** Returns how many replicas of one group can lose data through two faults. */
  private static int forgetting(
      Configuration configuration, Schedule.Entry a, Schedule.Entry b, List<List<String>> groups) {
    Optional<List<String>> byA = nodesLosingData(configuration, a, groups);
    Optional<List<String>> byB = nodesLosingData(configuration, b, groups);
    if (byA.filter(List::isEmpty).isPresent() || byB.filter(List::isEmpty).isPresent()) {
      return 1;
    }
    if (byA.isEmpty() || byB.isEmpty()) {
      return 2; // the targets are not known in advance: they may be two different replicas
    }
    Set<String> nodes = new HashSet<>(byA.get());
    nodes.addAll(byB.get());
    return groups.stream().mapToInt(g -> inBoth(g, nodes)).max().orElse(nodes.size());
  }

  /**
   * Returns the nodes that lose data through a fault, if they are known in advance. In {@code
   * sync-master} the first node of a group is always its master, and only the master loses data
   * when it is killed.
   */
  private static Optional<List<String>> nodesLosingData(
      Configuration configuration, Schedule.Entry entry, List<List<String>> groups) {
    boolean named = !entry.nodes().isEmpty();
    if (configuration.topology() == Topology.SYNC_MASTER) {
      List<String> masters = groups.stream().map(List::getFirst).toList();
      if (impactOf(entry) == FaultImpact.KILL_ONE) {
        return Optional.of(
            masters.stream()
                .filter(
                    master ->
                        named
                            ? entry.nodes().contains(master)
                            : entry.target() != FaultTarget.FOLLOWER)
                .toList());
      }
      if (!named && entry.target() == FaultTarget.LEADER) {
        return Optional.of(masters);
      }
    }
    return named ? Optional.of(entry.nodes()) : Optional.empty();
  }

  /** Returns how many replicas of one group an entry hits at once, at most. */
  private static int hits(Schedule.Entry entry, List<List<String>> groups) {
    if (!entry.nodes().isEmpty()) {
      return groups.stream().mapToInt(g -> inBoth(g, entry.nodes())).max().orElse(1);
    }
    int size = groups.stream().mapToInt(List::size).max().orElse(1);
    return switch (entry.target()) {
      case ALL -> size;
      case MAJORITY -> size / 2 + 1;
      case OTHERS -> Math.max(1, size - 1);
      case MINORITY -> Math.max(1, (size - 1) / 2);
      default -> 1;
    };
  }

  private static int inBoth(List<String> group, Collection<String> nodes) {
    return (int) group.stream().filter(nodes::contains).count();
  }
}
