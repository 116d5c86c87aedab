package org.ordeal.runner.plan;

import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;

/**
 * Short sequences of faults that are known to break replicated logs. Most bugs of replication need
 * two faults at once, which faults that are drawn one by one hardly ever give. Under each of them,
 * a group that syncs on a majority must keep every message. The first seeds draw the first
 * patterns, so those differ most.
 */
enum FaultPattern {
  /** The leader is cut off until the others have elected. */
  ISOLATED_LEADER(2),
  /**
   * A member is rebuilt from the others. It leads, hands over to a stalled member, and leads again.
   */
  REBUILT_LEADER(3),
  /** All disks run out of space, and no broker is restarted afterwards. */
  FULL_DISKS(1),
  /**
   * Syncs hang for almost as long as a client waits, which a broker may take for success. Then all
   * brokers lose power, and parts of unsynced pages survive.
   */
  TORN_WRITES(1),
  /** All brokers restart while the old leader has entries that were never committed. */
  UNCOMMITTED_TAIL(2),
  /** All brokers are stopped cleanly while slow syncs keep entries between log and queue. */
  STOP_IN_FLIGHT(1),
  /** A follower that lags comes back as the leader dies, and is the first to ask for votes. */
  LAGGING_CANDIDATE(3),
  /** Syncs fail, and the machines are rebooted. One sound disk would hide an ignored error. */
  FAILED_SYNC(1),
  /** The followers lose unsynced data and hold an election while the leader is stopped. */
  FORGETFUL_FOLLOWERS(2),
  /** Of the two members that have the newest entries, one dies and the other loses its disk. */
  EMPTIED_VOTER(3),
  /** Brokers start before the NameServers do, as after an outage of a whole site. */
  BROKERS_FIRST(1),
  /** All brokers lose power as one of them creates a file. */
  CRASH_AT_CREATION(1),
  /** The leader is cut off while many of its entries are on their way. */
  CUT_IN_FLIGHT(2),
  /** All brokers lose power, and everything that was not synced. */
  POWER_LOSS(1),
  /** The leader refuses writes for a while, also its own. */
  GUARDED_DISK(1),
  /** Leaders stall one after the other, so that a process leads for a second time. */
  FLAPPING_LEADER(3),
  /** The leadership is handed on until a process leads for a second time. */
  RETURNING_LEADER(3),
  /** The leader dies. */
  KILLED_LEADER(1);

  /**
   * One fault of a pattern.
   *
   * @param fault as on the command line
   * @param delayMillis time since the start of the step before
   * @param millis how long it is in force
   * @param follows whether the delay counts from the healing of the step before instead
   * @param nodes those that it hits; empty where its target decides
   */
  record Step(String fault, long delayMillis, long millis, boolean follows, List<String> nodes) {
    Step(String fault, long delayMillis, long millis, boolean follows) {
      this(fault, delayMillis, millis, follows, List.of());
    }

    Step(String fault, long delayMillis, long millis) {
      this(fault, delayMillis, millis, false);
    }

    FaultRequest request() {
      return FaultRequest.parse(List.of(fault)).getFirst();
    }
  }

  private final int leastBrokers;

  FaultPattern(int leastBrokers) {
    this.leastBrokers = leastBrokers;
  }

  /** Returns whether the pattern applies to a group. No broker starts without its controllers. */
  boolean fits(int brokers, Topology topology) {
    return brokers >= leastBrokers && (this != BROKERS_FIRST || topology != Topology.CONTROLLER);
  }

  /** Draws the steps for the members of a group, in rounds: the cluster recovers before each. */
  List<List<Step>> rounds(RandomGenerator random, List<String> members) {
    long away = random.nextLong(5_000, 8_000);
    long down = random.nextLong(500, 2_000);
    long soon = random.nextLong(50, 300);
    return switch (this) {
      case ISOLATED_LEADER -> round(new Step("partition:leader", 0, away));
      case KILLED_LEADER -> round(new Step("kill:leader", 0, 1_000 + down));
      case POWER_LOSS -> round(new Step("power-loss:all", 0, down));
      case FORGETFUL_FOLLOWERS ->
          round(
              new Step("pause:leader", 0, 3_000 + away), new Step("power-loss:others", soon, 500));
      case UNCOMMITTED_TAIL ->
          round(new Step("partition:leader", 0, away), new Step("kill:all", away / 2, down));
      case STOP_IN_FLIGHT ->
          round(
              new Step("slow-fsync:all@latency_ms=80", 0, 2_500),
              new Step("restart:all", 1_000 + soon, 0));
      case BROKERS_FIRST ->
          round(new Step("kill:nameservers", 0, 2_000 + away), new Step("kill:all", soon, down));
      case LAGGING_CANDIDATE ->
          round(
              new Step("pause:follower", 0, 4_000),
              new Step("kill:leader", 3_500, away),
              new Step("pause:others", 0, 1_000 + down));
      case FAILED_SYNC -> round(new Step("disk-error:all", 0, 1_000 + down));
      // Until a periodic write: a broker may see the lack of space before a message needs any.
      case FULL_DISKS -> round(new Step("disk-full:all", 0, 11_000));
      case GUARDED_DISK -> round(new Step("disk-nearly-full:leader", 0, away));
      case TORN_WRITES ->
          round(new Step("power-loss:all@keep=0.5@torn=1@last_sync_ms=2500", 0, down));
      case CUT_IN_FLIGHT ->
          round(
              new Step("latency:leader@latency_ms=150@jitter_ms=20", 0, 3_500),
              new Step("partition:leader", 1_500 + soon, away / 2));
      case FLAPPING_LEADER ->
          Collections.nCopies(3, List.of(new Step("pause:leader", 0, away / 2)));
      case REBUILT_LEADER -> {
        int at = random.nextInt(members.size());
        List<String> one = List.of(members.get(at));
        List<String> next = List.of(members.get((at + 1) % members.size()));
        yield List.of(
            List.of(new Step("disk-loss:one", 0, 500, false, one)),
            List.of(
                new Step("transfer:follower", 0, 0, false, one),
                new Step("transfer:follower@stall_ms=3000", 900, 0, true, next),
                new Step("transfer:follower", 900, 0, true, one)));
      }
      case RETURNING_LEADER -> {
        Step again = new Step("transfer:follower", 900, 0, true);
        yield round(new Step("transfer:follower", 0, 0), again, again);
      }
      case EMPTIED_VOTER ->
          round(
              new Step("kill:follower", 0, 4_500),
              new Step("kill:leader", 2_500, 2_000 + away),
              new Step("disk-loss:another", soon, 500));
      case CRASH_AT_CREATION -> {
        String moment = random.nextBoolean() ? "before" : "after";
        yield round(new Step("power-loss:all@keep=0.5@operation=create@moment=" + moment, 0, down));
      }
    };
  }

  private static List<List<Step>> round(Step... steps) {
    return List.of(List.of(steps));
  }
}
