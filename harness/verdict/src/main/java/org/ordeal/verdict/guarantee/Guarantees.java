package org.ordeal.verdict.guarantee;

import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.IN_TURN;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;

/**
 * The guarantee of a configuration under faults, by its row in the table: see {@link AckQuorum}. A
 * verdict rests on the guarantee under what happened; that under a plan is a forecast.
 */
public final class Guarantees {

  /**
   * The time in which a plan expects a replica to get back what it has lost, in milliseconds. A
   * verdict takes the recoveries of the history instead.
   */
  public static final long TOGETHER_MILLIS = 15_000;

  private final Configuration configuration;
  private final List<Schedule.Entry> faults;
  private final List<List<String>> groups;
  final AckQuorum guarantee;

  /** Gives, for the end of a fault, the time of the recovery from it; both in milliseconds. */
  private LongUnaryOperator recovery = end -> end + TOGETHER_MILLIS;

  /** The faults that take data, each from its start to the recovery from it; made when needed. */
  private @Nullable Intervals<Schedule.Entry> forgetful;

  private Guarantees(
      Configuration configuration, List<Schedule.Entry> faults, List<List<String>> groups) {
    this.configuration = configuration;
    this.faults = faults;
    this.groups = groups;
    this.guarantee =
        AckQuorum.of(
            configuration, Math.max(1, groups.stream().mapToInt(List::size).max().orElse(1)));
  }

  /**
   * Takes the faults of a run by their real times and nodes. They count as one only if the cluster
   * did not recover between them.
   */
  static Guarantees under(RunInfo run, List<FaultRecord> faults, FaultTimeline history) {
    Guarantees table =
        new Guarantees(
            run.configuration(),
            faults.stream().map(Guarantees::happened).toList(),
            PlannedBroker.groups(run.spec().cluster().brokers()));
    TimeSpans unrecovered = history.during(Disruption.UNRECOVERED);
    table.recovery = end -> Math.max(end, unrecovered.endOf(end * 1_000_000) / 1_000_000);
    return table;
  }

  /** Returns the effects of those faults of a run under which its settings permit a loss. */
  public static Set<FaultImpact> costlyImpacts(
      RunInfo run, List<FaultRecord> faults, FaultTimeline history) {
    Guarantees table = under(run, faults, history);
    Set<FaultImpact> impacts = EnumSet.noneOf(FaultImpact.class);
    for (int number : table.guarantee().losesTo()) {
      if (faults.get(number).acted()) {
        impacts.add(table.impact(table.faults.get(number)));
      }
    }
    return impacts;
  }

  private static Schedule.Entry happened(FaultRecord fault) {
    long start = Math.max(0, fault.startNanos());
    long end = Math.max(start, fault.lastNanos());
    return new Schedule.Entry(
            start / 1_000_000,
            (end - start) / 1_000_000,
            fault.fault(),
            fault.target(),
            fault.nodes(),
            Map.of())
        .declaring(fault.acted() ? fault.traits() : FaultTraits.UNKNOWN);
  }

  /**
   * Returns the guarantee under the faults of a schedule. Targets that it leaves open are taken to
   * be different replicas.
   *
   * @param groups the broker groups, each the names of its replicas
   */
  public static Guarantee documented(
      Configuration configuration, Schedule schedule, List<List<String>> groups) {
    return new Guarantees(configuration, schedule.faults(), groups).guarantee();
  }

  /** Returns the gravest effect of the faults of a schedule on a group; see {@link #documented}. */
  public static FaultImpact worstImpact(
      Configuration configuration, Schedule schedule, List<List<String>> groups) {
    return schedule.faults().stream()
        .map(new Guarantees(configuration, schedule.faults(), groups)::impact)
        .max(Comparator.naturalOrder())
        .orElse(FaultImpact.NONE);
  }

  /** Returns whether a fault of a schedule may cost messages, whichever replicas it will hit. */
  public static boolean mayLose(Configuration configuration, Schedule schedule, int replicas) {
    AckQuorum row = AckQuorum.of(configuration, replicas);
    return schedule.faults().stream().anyMatch(fault -> !row.keeps(impactOf(fault), replicas));
  }

  /** Returns one cell of the table, for a group of the usual size. */
  public static Guarantee of(Configuration configuration, FaultImpact fault) {
    AckQuorum row = AckQuorum.of(configuration, configuration.topology().defaultNodes());
    int hit =
        switch (fault) {
          case KILL_ALL -> row.inProcess();
          case DISK_ERROR_MANY, POWER_MANY, DISK_LOST_MANY -> row.replicas();
          default -> 1;
        };
    List<String> phrases = fault == FaultImpact.NONE ? List.of() : List.of(fault.describe());
    return guarantee(configuration, row.keeps(fault, hit), phrases);
  }

  /**
   * Returns a guarantee whose sentence claims nothing of SYNC_FLUSH, for a run that cannot test it.
   */
  public static Guarantee withoutSyncFlush(Guarantee given) {
    String message = given.message().replace(" with " + Flush.SYNC.property(), "");
    return new Guarantee(given.keeps(), given.waived(), given.losesTo(), message);
  }

  /** Returns the guarantee that {@code --require} asks for. */
  public static Guarantee required(Requirement require, Guarantee documented) {
    return switch (require) {
      case DOCUMENTED -> documented;
      case KEEPS ->
          documented.keeps()
              ? documented
              : new Guarantee(
                  true,
                  false,
                  documented.losesTo(),
                  "Required by --require keeps: no acknowledged message may be lost. (Documented: "
                      + documented.message()
                      + ")");
      case NONE ->
          new Guarantee(
              false,
              true,
              documented.losesTo(),
              "Waived by --require none: losses are waived. (Documented: "
                  + documented.message()
                  + ")");
    };
  }

  /** Returns the guarantee under all faults: that under the worst. */
  Guarantee guarantee() {
    Set<Integer> losesTo = new TreeSet<>();
    Set<FaultImpact> costly = EnumSet.noneOf(FaultImpact.class);
    Set<FaultImpact> survived = EnumSet.noneOf(FaultImpact.class);
    Set<String> others = new TreeSet<>();
    for (int number = 0; number < faults.size(); number++) {
      Schedule.Entry fault = faults.get(number);
      FaultImpact impact = impact(fault);
      if (!guarantee.keeps(impact, forgetting(fault))) {
        losesTo.add(number);
        costly.add(impact);
      } else if (impact.compareTo(FaultImpact.FAIL_OVER) > 0) {
        survived.add(impact);
      } else {
        others.add(fault.fault() + (missesBrokers(fault) ? " of " + fault.target() : ""));
      }
    }
    Stream<String> under =
        costly.isEmpty()
            ? Stream.concat(survived.stream().map(FaultImpact::describe), others.stream())
            : costly.stream().map(FaultImpact::describe);
    Guarantee worstCase = guarantee(configuration, costly.isEmpty(), under.toList());
    return new Guarantee(worstCase.keeps(), false, losesTo, worstCase.message());
  }

  /** Returns whether the fault at a position may cost messages by a cause. */
  boolean mayLose(int number, LossCause cause) {
    Schedule.Entry fault = faults.get(number);
    return cause == LossCause.UNREPLICATED
        ? guarantee.election() == AckQuorum.Election.ANY
        : !guarantee.outlasts(impact(fault), forgetting(fault));
  }

  /** Returns the effect of a fault on the worst-hit group. */
  private FaultImpact impact(Schedule.Entry fault) {
    if (missesBrokers(fault)) {
      return hitsControllers(fault) ? FaultImpact.FAIL_OVER : FaultImpact.NONE;
    }
    boolean inTurn = fault.traits().has(IN_TURN);
    boolean many = (!inTurn && most(List.of(fault), false) > 1) || forgetting(fault) > 1;
    return many ? ofMany(impactOf(fault)) : impactOf(fault);
  }

  /** Returns how many replicas of one group lose data by a fault and by those together with it. */
  private int forgetting(Schedule.Entry fault) {
    if (!forgets(fault) || (fault.traits().has(IN_TURN) && !fault.traits().destroys())) {
      return 1;
    }
    // What another has synced is safe from its power loss, but not from the loss of its disk.
    boolean lost = impactOf(fault) == FaultImpact.DISK_LOST;
    return most(
        forgetful().overlapping(fault.atMillis(), recoveredMillis(fault)).stream()
            .filter(other -> !lost || impactOf(other) == FaultImpact.DISK_LOST)
            .toList(),
        true);
  }

  private Intervals<Schedule.Entry> forgetful() {
    if (forgetful == null) {
      forgetful =
          new Intervals<>(
              faults.stream().filter(this::forgets).toList(),
              Schedule.Entry::atMillis,
              this::recoveredMillis);
    }
    return forgetful;
  }

  private long recoveredMillis(Schedule.Entry fault) {
    return recovery.applyAsLong(fault.atMillis() + fault.durationMillis());
  }

  private boolean forgets(Schedule.Entry fault) {
    return !missesBrokers(fault)
        && switch (impactOf(fault)) {
          case POWER_ONE, DISK_ERROR, DISK_LOST -> true;
          case KILL_ONE -> guarantee.inProcess() > 0;
          default -> false;
        };
  }

  /**
   * Returns how many replicas of one group the faults hit, at most.
   *
   * @param forgetting whether to count only those that lose data by it
   */
  private int most(List<Schedule.Entry> some, boolean forgetting) {
    int max = 0;
    for (List<String> group : groups) {
      Set<String> named = new HashSet<>();
      int open = 0;
      for (Schedule.Entry fault : some) {
        boolean killed = forgetting && impactOf(fault) == FaultImpact.KILL_ONE;
        int exposed = killed ? guarantee.inProcess() : group.size();
        group.stream().limit(exposed).filter(fault.nodes()::contains).forEach(named::add);
        open += fault.nodes().isEmpty() ? Math.min(exposed, hits(fault.target(), group.size())) : 0;
      }
      max = Math.max(max, Math.min(group.size(), named.size() + open));
    }
    return max;
  }

  private static int hits(FaultTarget target, int size) {
    return switch (target) {
      case ALL, LAST_GROUP -> size;
      case MAJORITY -> size / 2 + 1;
      case OTHERS -> Math.max(1, size - 1);
      case MINORITY -> Math.max(1, (size - 1) / 2);
      default -> 1;
    };
  }

  /** Returns whether two planned faults are so near each other that they count as one. */
  public static boolean together(Schedule.Entry one, Schedule.Entry other) {
    return one.atMillis() <= other.endMillis() + TOGETHER_MILLIS
        && other.atMillis() <= one.endMillis() + TOGETHER_MILLIS;
  }

  private static Guarantee guarantee(
      Configuration configuration, boolean keeps, List<String> impacts) {
    String when =
        (impacts.isEmpty() ? "" : "under ")
            + Plurals.listed(impacts, "and", "while no fault affects a broker");
    String name =
        "%s with %s%s"
            .formatted(
                configuration.topology(),
                configuration.flush().property(),
                replication(configuration));
    return new Guarantee(
        keeps,
        keeps
            ? "%s must keep every acknowledged message %s.".formatted(name, when)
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
    if (traits.has(LOSES_DISK)) {
      return FaultImpact.DISK_LOST;
    }
    if (traits.has(DAMAGES_FILES, ROLLS_BACK_FILES)) {
      return FaultImpact.DISK_CORRUPT;
    }
    if (traits.dropsUnsynced()) {
      return traits.has(DROPS_UNSYNCED) ? FaultImpact.POWER_ONE : FaultImpact.DISK_ERROR;
    }
    // Every fault can cause a fail-over. Waivers handles further effects of undeclared faults.
    return traits.has(ENDS_PROCESS) ? FaultImpact.KILL_ONE : FaultImpact.FAIL_OVER;
  }

  /** Returns whether a fault hits no broker. */
  private static boolean missesBrokers(Schedule.Entry entry) {
    return !entry.target().hitsBrokers()
        || (!entry.nodes().isEmpty() && entry.nodes().stream().allMatch(NodeKind::isNoBroker));
  }

  /** Returns whether an entry hits controllers, or the name servers that they run in. */
  private boolean hitsControllers(Schedule.Entry entry) {
    if (configuration.topology() != Topology.CONTROLLER) {
      return false;
    }
    boolean embedded = !Configuration.standaloneControllers(configuration.properties());
    return entry.target() == FaultTarget.CONTROLLER_LEADER
        || (embedded && entry.target().roles().contains(Schedule.Role.NAMESERVER))
        || (embedded && entry.nodes().stream().anyMatch(NodeKind.NAMESERVER::names))
        || entry.nodes().stream().anyMatch(NodeKind.CONTROLLER::names);
  }
}
