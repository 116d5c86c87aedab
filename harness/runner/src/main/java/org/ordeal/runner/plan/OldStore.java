package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.EXPIRES_LOG;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.StoreChoice;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.workloads.ApplicationWorkload;
import org.ordeal.workloads.Workloads;

/**
 * The settings of the store that a run's seed generates from the {@link StoreChoice}s of its
 * system. They are no part of the specification, so runs that differ in them test one
 * configuration.
 *
 * <p>Messages of the load do not expire, which could hide a loss. Instead the logs begin with files
 * of other messages, which are made older than the retention time: a broker that deletes one file
 * too many loses messages of the load.
 *
 * @param properties empty where nothing is generated
 * @param required whether the workload needs an old store. Its few properties then replace the
 *     user's, and the load waits until files have expired
 */
public record OldStore(Map<String, String> properties, boolean required) {

  /** Holds the longest message that a client can send by default. */
  private static final int SMALL_FILE_BYTES = 5 << 20;

  /** A modest load fills such a file in a few seconds. */
  private static final int ROLLING_FILE_BYTES = 256 << 10;

  /** A heavier load would fill small files faster than a real store ever rolls. */
  private static final int MAX_PER_SECOND = 2 * RunPlan.MODEST_RATE;

  private static final int MAX_MESSAGE_BYTES = 4096;

  private static final List<String> EXPIRY_KEYS =
      List.of(
          HarnessSetting.COMMIT_LOG_FILES.key(),
          HarnessSetting.DELETES_FOR_ROOM.key(),
          "deleteWhen");

  /** In a shorter run no file would expire. */
  private static final long MIN_MILLIS = 30_000;

  /**
   * Generates the settings. There are none for a short or heavy load, if the user has set the store
   * up, or under a fault that damages each file of the log: with many files that would waive every
   * loss. A schedule that waits for files to roll or expire always gets small files.
   */
  static OldStore of(RunSpec request, Schedule schedule) {
    List<StoreChoice> choices = Systems.traits(request.system()).storeChoices();
    Map<String, String> given = request.cluster().properties();
    LoadSpec load = request.load();
    Map<String, String> generated = new TreeMap<>();
    boolean expires = schedule.faults().stream().anyMatch(one -> one.traits().has(EXPIRES_LOG));
    if (expires || mustRoll(load, schedule)) {
      // The first alternatives are the smallest files, and the default kind of store.
      choices.forEach(choice -> generated.putAll(choice.alternatives().getFirst()));
      if (!expires && !schedule.preconditions(Precondition.FILE_ROLLED)) {
        return new OldStore(generated, false);
      }
      // A queue that fills a file is synced for that reason, and no longer by its dirty pages.
      generated.remove("mappedFileSizeConsumeQueue");
      int bytes =
          Math.max(
              ROLLING_FILE_BYTES, 8 * Objects.requireNonNullElse(load.shape().messageBytes(), 0));
      generated.put(HarnessSetting.COMMIT_LOG_FILES.key(), String.valueOf(bytes));
      return new OldStore(generated, false);
    }
    boolean required =
        Workloads.all().stream()
            .anyMatch(one -> one.name().equals(load.workload()) && one.needsOldStore());
    if (load.full()
        || load.program() != null
        || load.measuresSpeed()
        || (!required && (!request.cluster().tuned() || schedule.durationMillis() < MIN_MILLIS))
        || Objects.requireNonNullElse(load.rate(), 0) > MAX_PER_SECOND
        || Objects.requireNonNullElse(load.shape().messageBytes(), 0) > MAX_MESSAGE_BYTES
        || schedule.faults().stream()
            .anyMatch(fault -> fault.traits().has(DAMAGES_FILES, ROLLS_BACK_FILES))
        || given.containsKey(Configuration.RESERVED_HOURS)
        || (required ? EXPIRY_KEYS : keys(choices)).stream().anyMatch(given::containsKey)) {
      return new OldStore(generated, false);
    }
    SeededRandom random = new SeededRandom(request.seed()).split("store");
    for (StoreChoice choice : choices) {
      if (choice.topologies().contains(request.cluster().topology())) {
        Map<String, String> picked = random.pick(choice.alternatives());
        // The simulation does not see what RocksDB writes.
        if (!request.cluster().simulated() || !StoreChoice.usesRocksDb(picked)) {
          generated.putAll(picked);
        }
      }
    }
    if (required && !generated.isEmpty()) {
      generated.keySet().retainAll(EXPIRY_KEYS);
      return forUser(request, generated);
    }
    return new OldStore(generated, false);
  }

  /** Adds small files, unless they would hide a difference between brokers. */
  private static OldStore forUser(RunSpec request, Map<String, String> generated) {
    String key = HarnessSetting.COMMIT_LOG_FILES.key();
    Configuration own =
        Configuration.of(request.cluster().topology(), request.cluster().settings());
    generated.put(key, String.valueOf(Math.min(SMALL_FILE_BYTES, own.number(key, 1 << 30))));
    long variants =
        request.cluster().files().entrySet().stream()
            .filter(file -> NodeKind.BROKER.names(file.getKey()))
            .map(
                file -> generated.keySet().stream().map(file.getValue().properties()::get).toList())
            .distinct()
            .count();

    return variants > 1 ? new OldStore(Map.of(), false) : new OldStore(generated, true);
  }

  /**
   * Returns the repetition of a run with that run's store. Where the seed would now choose another,
   * as for a shorter schedule, the settings become properties.
   */
  public static RunSpec asIn(RunInfo run, RunSpec repetition, Schedule schedule) {
    Map<String, String> recorded = new TreeMap<>(run.setup().brokerSettings());
    recorded.keySet().retainAll(keys(Systems.traits(repetition.system()).storeChoices()));
    Map<String, String> generated = of(repetition, schedule).properties;
    HarnessSetting files = HarnessSetting.COMMIT_LOG_FILES;
    if (!repetition.cluster().files().isEmpty()
        || recorded.equals(generated.isEmpty() ? Map.of(files.key(), files.value()) : generated)) {
      return repetition;
    }
    recorded.putAll(repetition.cluster().properties());
    return repetition.withCluster(repetition.cluster().withProperties(recorded));
  }

  /** Returns whether a run is a test of certain states, whose store the seed must not decide. */
  private static boolean mustRoll(LoadSpec load, Schedule schedule) {
    return load.workload().equals(ApplicationWorkload.NAME)
        ? schedule.preconditions(Precondition.values())
            || schedule.faults().stream()
                .anyMatch(one -> one.attributes().containsKey(RestartFault.FROM))
        : schedule.preconditions(Precondition.FILE_ROLLED, Precondition.QUIET_QUEUE);
  }

  /** Returns a run whose servers have the required properties, whatever their files say. */
  RunSpec imposedOn(RunSpec run) {
    Map<String, String> all = new TreeMap<>(required ? properties : Map.of());
    all.putAll(run.cluster().properties());
    return run.withCluster(run.cluster().withProperties(all));
  }

  static List<String> keys(List<StoreChoice> choices) {
    return choices.stream()
        .flatMap(choice -> choice.alternatives().stream())
        .flatMap(set -> set.keySet().stream())
        .toList();
  }

  /**
   * Returns the bytes of old messages with which each log begins: two files and a little, or 0.
   *
   * @param brokers their settings, in which the user's size of a file replaces the generated one
   */
  public long pastBytes(Configuration brokers) {
    String key = HarnessSetting.COMMIT_LOG_FILES.key();
    long file = properties.containsKey(key) ? brokers.number(key, 0) : 0;
    return file > SMALL_FILE_BYTES || file <= ROLLING_FILE_BYTES ? 0 : file * 2 + file / 10;
  }
}
