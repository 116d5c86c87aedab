package org.ordeal.broker.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.remoting.Peer;
import org.ordeal.remoting.TableBudget;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.Language;
import org.ordeal.remoting.protocol.RequestCode;

/**
 * The producers and consumers that are connected, as their heartbeats tell.
 *
 * <p>Not replicated: clients send heartbeats to each member, so each knows them. Thread-safe; who
 * must be told of a change is told over the network outside of any lock.
 */
public final class Clients {
  /** Silent for longer than this, a client is forgotten. */
  private static final long EXPIRY_NANOS = 120_000_000_000L;

  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;
  private static final int ENTRY_BYTES = 400;

  /** A subscription as a consumer tells it. */
  public record Subscription(String topic, String expression, String type, long version) {}

  /** One client of a group. */
  public record Client(String id, Peer peer, Language language, int version, long lastHeard) {}

  /** Way in which a consumer group consumes. */
  public record ConsumeMode(String type, String model, String fromWhere) {}

  /** A consumer group at one moment. */
  public record GroupView(
      ConsumeMode mode, List<Client> clients, List<Subscription> subscriptions) {}

  private static final class Group {
    ConsumeMode mode =
        new ConsumeMode("CONSUME_PASSIVELY", "CLUSTERING", "CONSUME_FROM_LAST_OFFSET");
    final Map<Peer, Client> clients = new HashMap<>();
    Map<String, Subscription> subscriptions = new TreeMap<>();
  }

  private final Map<String, Group> consumers = new TreeMap<>();
  private final Map<String, Map<Peer, Client>> producers = new TreeMap<>();

  private final TableBudget budget =
      new TableBudget("clients and subscriptions", MAX_BYTES, this::totalBytes);

  private static long bytes(String group, @Nullable Client client) {
    return client == null ? 0 : ENTRY_BYTES + 2L * (group.length() + client.id.length());
  }

  private static long bytes(ConsumeMode mode, Map<String, Subscription> subscriptions) {
    return 4L * (mode.toString().length() + subscriptions.toString().length());
  }

  private long totalBytes() {
    var sum = new LongAdder();
    producers.forEach((name, all) -> all.values().forEach(one -> sum.add(bytes(name, one))));
    consumers.forEach((name, all) -> all.clients.values().forEach(c -> sum.add(bytes(name, c))));
    consumers.values().forEach(group -> sum.add(bytes(group.mode, group.subscriptions)));
    return sum.sum();
  }

  /** Notes a producer's heartbeat. */
  public synchronized void producer(String group, Client client) throws BadRequestException {
    budget.reserve(
        bytes(group, client)
            - bytes(group, producers.getOrDefault(group, Map.of()).get(client.peer())));
    producers.computeIfAbsent(group, _ -> new HashMap<>()).put(client.peer(), client);
  }

  /**
   * Notes a consumer's heartbeat.
   *
   * @param membersTold whether the group's clients are told when something has changed
   */
  public void consumer(
      String group,
      Client client,
      ConsumeMode mode,
      List<Subscription> subscriptions,
      boolean membersTold)
      throws BadRequestException {
    List<Peer> tell;
    synchronized (this) {
      var entry = consumers.getOrDefault(group, new Group());
      var table = new TreeMap<String, Subscription>();
      for (var each : subscriptions) {
        var old = entry.subscriptions.get(each.topic());
        table.put(each.topic(), old != null && old.version() > each.version() ? old : each);
      }
      budget.reserve(
          bytes(group, client)
              - bytes(group, entry.clients.get(client.peer()))
              + bytes(mode, table)
              - bytes(entry.mode, entry.subscriptions));
      consumers.put(group, entry);
      // A client that has reconnected must not be counted twice.
      entry
          .clients
          .values()
          .removeIf(each -> each.id().equals(client.id()) && !each.peer().equals(client.peer()));
      boolean changed = entry.clients.put(client.peer(), client) == null;
      entry.mode = mode;

      changed |= !table.keySet().equals(entry.subscriptions.keySet());
      entry.subscriptions = table;
      tell = changed && membersTold ? List.copyOf(entry.clients.keySet()) : List.of();
    }
    notify(group, tell);
  }

  public synchronized void unregisterProducer(String group, Peer peer) {
    var entry = producers.get(group);
    if (entry != null && entry.remove(peer) != null && entry.isEmpty()) {
      producers.remove(group);
    }
  }

  public void unregisterConsumer(String group, Peer peer) {
    List<Peer> tell = List.of();
    synchronized (this) {
      var entry = consumers.get(group);
      if (entry != null && entry.clients.remove(peer) != null) {
        tell = List.copyOf(entry.clients.keySet());
        if (entry.clients.isEmpty()) {
          consumers.remove(group);
        }
      }
    }
    notify(group, tell);
  }

  /** Forgets all that came over a connection. */
  public void disconnected(Peer peer) {
    List<String> consuming;
    synchronized (this) {
      removeProducers(client -> client.peer().equals(peer));
      consuming = groupNames(group -> group.clients.containsKey(peer));
    }
    consuming.forEach(group -> unregisterConsumer(group, peer));
  }

  /**
   * Forgets clients that have been silent for too long; {@code now} is monotonic, in nanoseconds.
   */
  public void expire(long now) {
    Predicate<Client> expired = client -> now - client.lastHeard() > EXPIRY_NANOS;
    List<Client> silent;
    synchronized (this) {
      removeProducers(expired);
      silent =
          consumers.values().stream()
              .flatMap(group -> group.clients.values().stream())
              .filter(expired)
              .toList();
    }
    silent.forEach(client -> disconnected(client.peer()));
  }

  private void removeProducers(Predicate<Client> gone) {
    producers.values().forEach(group -> group.values().removeIf(gone));
    producers.values().removeIf(Map::isEmpty);
  }

  private List<String> groupNames(Predicate<Group> wanted) {
    return consumers.entrySet().stream()
        .filter(each -> wanted.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static void notify(String group, List<Peer> peers) {
    for (var peer : peers) {
      peer.tell(
          Command.request(RequestCode.NOTIFY_CONSUMER_IDS_CHANGED, Map.of("consumerGroup", group)));
    }
  }

  public synchronized Optional<Subscription> subscription(String group, String topic) {
    return Optional.ofNullable(consumers.get(group)).map(entry -> entry.subscriptions.get(topic));
  }

  public synchronized Optional<GroupView> consumerGroup(String group) {
    var entry = consumers.get(group);
    return entry == null
        ? Optional.empty()
        : Optional.of(
            new GroupView(
                entry.mode,
                List.copyOf(entry.clients.values()),
                List.copyOf(entry.subscriptions.values())));
  }

  public synchronized List<Client> consumers(String group) {
    var entry = consumers.get(group);
    return entry == null ? List.of() : List.copyOf(entry.clients.values());
  }

  public synchronized List<Client> producerGroup(String group) {
    var entry = producers.get(group);
    return entry == null ? List.of() : List.copyOf(entry.values());
  }

  /** Finds a producer by its client id, in whichever group. */
  public synchronized Optional<Client> producer(String id) {
    return producers.values().stream()
        .flatMap(group -> group.values().stream())
        .filter(client -> client.id().equals(id))
        .findFirst();
  }

  public synchronized Map<String, List<Client>> producerGroups() {
    var all = new TreeMap<String, List<Client>>();
    producers.forEach((name, clients) -> all.put(name, List.copyOf(clients.values())));
    return all;
  }

  /** Consumer groups that subscribe to a topic now. */
  public synchronized List<String> groupsOf(String topic) {
    return groupNames(group -> group.subscriptions.containsKey(topic));
  }
}
