package org.ordeal.verdict.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.model.configuration.Topology;

/** One group of brokers: elections, replication, flushes, and what its brokers serve. */
final class Cluster {
  final List<Broker> brokers;

  private final World world;
  private final Truth truth;
  private final Scenario.Setup setup;
  private final Map<Broker, BrokerRole> roles = new HashMap<>();
  private final Set<Message> hidden = new HashSet<>();
  private final Set<Message> altered = new HashSet<>();

  /** The part of the leader's log that has the copies which an acknowledgement needs. */
  private final List<LogEntry> committed = new ArrayList<>();

  private Broker leader;
  private boolean led = true;
  private boolean watched = true;
  private int term = 1;
  private long electionMillis;

  Cluster(World world, Truth truth) {
    this.world = world;
    this.truth = truth;
    this.setup = world.scenario.setup();
    this.brokers =
        IntStream.range(0, setup.replicas()).mapToObj(i -> new Broker(world, "n" + i)).toList();
    this.leader = brokers.getFirst();
    reportRoles();
  }

  /** Returns the leader; while there is none, the last leader. */
  Broker leader() {
    return leader;
  }

  boolean isLed() {
    return led && leader.isConnected();
  }

  int term() {
    return term;
  }

  List<Broker> running() {
    return brokers.stream().filter(broker -> broker.up).toList();
  }

  boolean takesSends() {
    return isLed()
        && followers().size() + 1 >= setup.quorum()
        && !world.hasSinceFault(Bug.REFUSES_SENDS);
  }

  private List<Broker> followers() {
    List<Broker> followers = new ArrayList<>(brokers);
    followers.removeIf(broker -> broker == leader || !broker.isConnected());
    if (world.hasSinceFault(Bug.FOLLOWER_STOPS_COPYING)) {
      followers.remove(brokers.getLast());
    }
    return followers;
  }

  LogEntry append(String queue, Message message) {
    var entry =
        new LogEntry(
            leader.log.size(), term, queue, leader.queue(queue).size(), message, world.millis());
    leader.append(entry);
    return entry;
  }

  /** Stores a producer's message; empty if the send is refused. */
  Optional<LogEntry> send(Message message) {
    if (!takesSends()
        || (message.isTransactional() && world.hasSinceFault(Bug.REFUSES_TRANSACTIONS))) {
      return Optional.empty();
    }
    LogEntry entry = append(message.firstQueue(), message);
    if (world.triggers(Bug.INVENTS_MESSAGE)) {
      append(message.queue(), message.withValue("9999#0"));
    } else if (world.triggers(Bug.ALTERS_MESSAGE)) {
      altered.add(message);
    } else if (!Queues.isHeld(message.queue())) {
      if (world.triggers(Bug.STORES_TWICE)) {
        append(message.queue(), message);
      } else if (world.triggers(Bug.HIDES_MESSAGE)) {
        hidden.add(message);
      }
    }
    return world.triggers(Bug.STORES_REFUSED_MESSAGE) ? Optional.empty() : Optional.of(entry);
  }

  /** Returns whether the leader that wrote an entry can no longer acknowledge it. */
  boolean hasAbandoned(LogEntry entry) {
    return !isLed() || entry.term() != term;
  }

  boolean acknowledges(LogEntry entry) {
    return !hasAbandoned(entry) && entry.position() < committed.size();
  }

  /** Returns what a broker serves of a queue from an offset on. */
  List<LogEntry> read(Broker broker, String queue, int from) {
    int end = broker.end(queue);
    List<LogEntry> entries = new ArrayList<>(broker.queue(queue).subList(Math.min(from, end), end));
    entries.removeIf(entry -> hidden.contains(entry.message()));
    entries.replaceAll(
        entry -> altered.contains(entry.message()) ? entry.with(entry.message().altered()) : entry);
    if (world.has(Bug.FOLLOWER_SWAPS_MESSAGES) && broker != leader && queue.equals(Queues.PLAIN)) {
      entries.replaceAll(
          entry ->
              entry.offset() < 2 && end > 1
                  ? entry.with(broker.queue(queue).get(1 - entry.offset()).message())
                  : entry);
    }
    return entries;
  }

  /** Does the periodic work, which even a starved broker gets done. */
  void runTimers() {
    if (led && !leader.isConnected()) {
      led = false;
      electionMillis = world.millis() + world.random.nextInt(1_000, 4_000);
    }
    if (world.every(setup.flushMillis())) {
      running().forEach(Broker::flush);
    }
    if (world.every(setup.copyMillis()) && isLed()) {
      for (Broker follower : followers()) {
        follower.copyLog(leader);
        follower.copyProgress(leader);
      }
    }
    if (world.every(setup.storeMillis())) {
      running().forEach(Broker::storeProgress);
    }
    // The harness asks for the roles now and then, so clients may see a new leader first.
    if (world.every(500)) {
      reportRoles();
    }
  }

  void tick() {
    if (isLed()) {
      replicate();
    } else if (world.millis() >= electionMillis) {
      successor().ifPresent(this::promote);
    }
  }

  private void replicate() {
    int quorum = world.has(Bug.ACKS_BEFORE_REPLICATION) ? 1 : setup.quorum();
    List<Broker> followers = followers();
    int[] lengths = new int[followers.size()];
    for (int i = 0; i < lengths.length; i++) {
      if (world.oneIn(quorum > 1 ? 2 : 8)) {
        followers.get(i).copyLog(leader);
      }
      lengths[i] = followers.get(i).common(leader.log);
    }
    // A controller's master waits for all replicas that are in sync, any other for the fastest.
    OptionalInt copied =
        setup.topology() == Topology.CONTROLLER
            ? IntStream.of(lengths).min()
            : IntStream.of(lengths).max();
    commit(quorum > 1 ? copied.orElse(0) : leader.log.size());
    // Apache fills its queues after the acknowledgement.
    if (!setup.apache() || !world.oneIn(4)) {
      leader.indexed = committed.size();
    }
  }

  private void commit(int length) {
    if (length > committed.size()) {
      if (setup.sync() && !world.has(Bug.ACKS_BEFORE_FLUSH)) {
        running().forEach(Broker::flush);
      }
      committed.addAll(leader.log.subList(committed.size(), length));
    }
  }

  private Optional<Broker> successor() {
    List<Broker> candidates = brokers.stream().filter(Broker::isConnected).toList();
    if (!setup.topology().elects() || world.has(Bug.WAITS_FOR_FORMER_LEADER)) {
      return Optional.of(leader).filter(Broker::isConnected);
    }
    if (candidates.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        setup.electsAnyReplica()
            ? candidates.get(world.random.nextInt(candidates.size()))
            : mostComplete());
  }

  private Broker mostComplete() {
    return brokers.stream()
        .filter(Broker::isConnected)
        .max(
            Comparator.<Broker>comparingInt(one -> one.log.isEmpty() ? 0 : one.log.getLast().term())
                .thenComparingInt(one -> one.log.size()))
        .orElseThrow();
  }

  private void promote(Broker successor) {
    int own = successor.common(committed);
    if (!setup.electsAnyReplica()) {
      successor.copyLog(mostComplete()); // A fixed master fetches what only its slave has.
    }
    int promised = setup.quorum() > 1 ? successor.common(committed) : own;
    truth.takenByFault(committed.subList(promised, committed.size()));
    leader = successor;
    led = true;
    term++;
    if (world.has(Bug.RECOVERY_CUTS_LOG) && term == 2) {
      cutLog(leader);
    }
    followers().forEach(follower -> follower.copyLog(leader));
    committed.clear();
    commit(leader.log.size());
    leader.indexed = committed.size();
  }

  /** Throws away the end of a log, from the second last message of one queue on. */
  void cutLog(Broker broker) {
    List<LogEntry> queue = broker.queue(Queues.PLAIN);
    broker.truncate(queue.size() < 2 ? 0 : queue.get(queue.size() - 2).position());
  }

  /** Records the roles that have changed, and with a new leader what the logs hold. */
  void reportRoles() {
    for (Broker broker : brokers) {
      if (broker == leader && broker.up && !led && !setup.topology().elects()) {
        continue; // A fixed master that starts has no other role.
      }
      boolean leads = broker.isolated || (broker == leader && led);
      BrokerRole role =
          !broker.up ? BrokerRole.DOWN : leads ? BrokerRole.LEADER : BrokerRole.FOLLOWER;
      if (watched && roles.put(broker, role) != role) {
        OptionalLong told =
            broker.up && !setup.apache() && setup.topology().elects()
                ? OptionalLong.of(term)
                : OptionalLong.empty();
        world.write(new ClusterEvent.RoleChanged(broker.name, Queues.BROKER_GROUP, role, told));
        if (role == BrokerRole.LEADER && term > 1) {
          reportLogs();
        }
      }
    }
  }

  /** Ends the records of roles and logs, as a real run does with its load. */
  void endWatch() {
    reportLogs();
    watched = false;
  }

  void reportLogs() {
    running().forEach(broker -> broker.reportLog(false, List.of()));
  }
}
