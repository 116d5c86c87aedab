package org.ordeal.broker.consume;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.OffsetLocks.GroupQueue;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.TopicConfig;
import tools.jackson.databind.JsonNode;

/**
 * Locks of queues for orderly consumption: 41 and 42.
 *
 * <p>A lock is a lease that its owner renews every 20 s and that ends after 60 s; the client itself
 * stops consuming 30 s after its last renewal. Apache's broker keeps locks in memory only, so that
 * after a change of leader the first client to ask gets a queue whose owner still consumes it. Here
 * each change of owner is committed to the log before it is answered (as a consumer offset of a
 * group of its own, whose value stands for the owner), and a new leader takes every lock that it
 * finds as renewed at the moment of its election: the owner goes on, and others wait until it must
 * have stopped.
 */
final class QueueLocks {
  private static final String PREFIX = SubscriptionGroups.LOCK_PREFIX;
  private static final long LEASE_NANOS = 60_000_000_000L;
  private static final long FREE = 0;
  private static final int MAX_REQUEST_BYTES = 8 << 20;

  private final BrokerContext node;

  /** Times at which locks were last renewed in this member's term; absent: at the election. */
  private final Map<GroupQueue, Long> renewed = new HashMap<>();

  /** Queues whose change of owner has no outcome yet. Until it has, nobody gets their lock. */
  private final Set<GroupQueue> changing = new HashSet<>();

  /** Size of {@link #renewed} at which it drops the locks of deleted topics and groups. */
  private int pruneAt;

  private long term = -1;
  private long electedAt;

  QueueLocks(BrokerContext node) {
    this.node = node;
  }

  void lock(Exchange exchange) throws BadRequestException {
    var body = Bodies.read(exchange.request().body());
    var group = Bodies.required(body, "consumerGroup");
    long owner = owner(Bodies.required(body, "clientId"));
    var wanted = queues(group, body);
    exchange.reserve((long) wanted.size() * TopicConfig.QUEUE_BYTES);
    node.requireLeader();
    node.confirm(
        exchange,
        () -> {
          var granted = new ArrayList<GroupQueue>();
          var taken = new ArrayList<GroupQueue>();
          decide(owner, wanted, granted, taken);
          if (taken.isEmpty()) {
            exchange.reply(answer(granted));
            return;
          }
          var _ =
              node.replica()
                  .commitOffsets(entries(taken, owner))
                  .thenAccept(
                      outcome -> {
                        endTaking(taken, outcome);
                        if (outcome instanceof AppendOutcome.Appended) {
                          granted.addAll(taken);
                          exchange.reply(answer(granted));
                        } else {
                          exchange.reply(AppendResponses.answer(outcome));
                        }
                      });
        });
  }

  /**
   * @param granted gets what the owner holds already, renewed
   * @param taken gets what is free and must be committed first
   */
  private synchronized void decide(
      long owner, List<GroupQueue> wanted, List<GroupQueue> granted, List<GroupQueue> taken) {
    var role = node.replica().role();
    long now = node.clock().nanos();
    if (role.term() != term) {
      term = role.term();
      electedAt = now;
      renewed.clear();
    }
    if (renewed.size() > pruneAt) {
      renewed.keySet().removeIf(key -> holder(key) <= FREE);
      pruneAt = 2 * renewed.size();
    }
    for (var key : wanted) {
      if (changing.contains(key)) {
        continue;
      }
      long holder = holder(key);
      if (holder == owner) {
        renewed.put(key, now);
        granted.add(key);
      } else if (holder <= FREE || now - renewed.getOrDefault(key, electedAt) > LEASE_NANOS) {
        changing.add(key);
        taken.add(key);
      }
    }
  }

  private long holder(GroupQueue key) {
    return node.replica().consumerOffset(PREFIX + key.group(), key.topic(), key.queueId());
  }

  private synchronized boolean beginRelease(GroupQueue key, long owner) {
    return holder(key) == owner && changing.add(key);
  }

  private synchronized void endTaking(List<GroupQueue> keys, AppendOutcome outcome) {
    keys.forEach(changing::remove);
    long now = node.clock().nanos();
    if (!(outcome instanceof AppendOutcome.NotStored)) {
      keys.forEach(key -> renewed.put(key, now));
    }
  }

  void unlock(Exchange exchange) throws BadRequestException {
    var body = Bodies.read(exchange.request().body());
    var group = Bodies.required(body, "consumerGroup");
    long owner = owner(Bodies.required(body, "clientId"));
    var keys = queues(group, body);
    node.requireLeader();
    var held = keys.stream().filter(key -> beginRelease(key, owner)).toList();
    if (held.isEmpty()) {
      exchange.reply(Command.success());
      return;
    }
    var _ =
        node.replica()
            .commitOffsets(entries(held, FREE))
            .thenAccept(
                outcome -> {
                  synchronized (this) {
                    held.forEach(changing::remove);
                    held.forEach(renewed::remove);
                  }
                  exchange.reply(AppendResponses.answer(outcome));
                });
  }

  private static List<ConsumerOffset> entries(List<GroupQueue> keys, long owner) {
    return keys.stream()
        .map(key -> new ConsumerOffset(PREFIX + key.group(), key.topic(), key.queueId(), owner))
        .toList();
  }

  private List<GroupQueue> queues(String group, JsonNode body) throws BadRequestException {
    if ((long) body.path("mqSet").size() * (TopicConfig.QUEUE_BYTES + group.length())
        > MAX_REQUEST_BYTES) {
      throw new BadRequestException("The request names too many queues.");
    }
    var keys = new ArrayList<GroupQueue>();
    for (var each : body.path("mqSet")) {
      keys.add(
          new GroupQueue(group, Bodies.required(each, "topic"), each.path("queueId").asInt(0)));
    }
    return keys;
  }

  private Command answer(List<GroupQueue> granted) {
    var body = Bodies.object();
    var set = body.putArray("lockOKMQSet");
    for (var key : granted) {
      set.add(node.queue(key.topic(), key.queueId()));
    }
    return Command.success(body);
  }

  /** A number that stands for a client: 63 bits of FNV-1a over its id, never 0. */
  private static long owner(String clientId) {
    long hash = 0xcbf29ce484222325L;
    for (byte each : clientId.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ (each & 0xFF)) * 0x100000001b3L;
    }
    return Math.max(1, hash & Long.MAX_VALUE);
  }
}
