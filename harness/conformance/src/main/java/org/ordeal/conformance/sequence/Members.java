package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Consumers that join and leave groups, and lock queues. Locks may end with a restart, or with
 * their topic.
 */
final class Members extends ModelPart {

  private static final List<String> CLIENTS = List.of("c@1", "c@10", "c@2");

  /** Time for which a lock or a membership is certain; the broker's leases are longer. */
  private static final long LEASE_MILLIS = 45_000;

  private final Topics topics;
  private final Set<GroupMember> members = new HashSet<>();
  private final Map<QueueLock, String> owners = new HashMap<>();
  private List<String> groups = List.of();
  private long sinceMillis;
  private int deletions;

  private record GroupMember(String group, String client) {}

  private record QueueLock(String group, MessageQueue queue) {}

  Members(Session session, RandomSource random, Topics topics) {
    super(session, random);
    this.topics = topics;
  }

  @Override
  List<ModelStep> operations() {
    return List.of(() -> several(this::joinOrLeave), () -> several(this::lockOrUnlock));
  }

  private boolean certain() {
    return Session.now() - sinceMillis < LEASE_MILLIS
        && deletions == topics.deletions()
        && !session.disturbed(sinceMillis, Session.now());
  }

  private void several(ModelStep step) throws InterruptedException {
    if (!certain()) {
      sinceMillis = Session.now();
      String name = session.transport().resolve("$group") + "-m" + random.hex(8);
      deletions = topics.deletions();
      groups = List.of(name, name + "0");
      members.clear();
      owners.clear();
    }
    for (int i = 0; i < 4; i++) {
      step.run();
    }
  }

  private void joinOrLeave() throws InterruptedException {
    String client = random.among(CLIENTS);
    String group = random.among(groups);
    if (random.oneIn(5)) {
      session.transport().disconnect(client);
      members.removeIf(each -> each.client().equals(client));
    } else if (random.oneIn(3)) {
      session
          .request("unregister")
          .from(client)
          .with("clientID", client)
          .with("consumerGroup", group)
          .ask();
      members.remove(new GroupMember(group, client));
    } else {
      members.add(new GroupMember(group, client));
      List<?> joined =
          groups.stream()
              .filter(each -> members.contains(new GroupMember(each, client)))
              .map(Members::consumer)
              .toList();
      session
          .request("heartbeat")
          .from(client)
          .with("body", Map.of("clientID", client, "consumerDataSet", joined))
          .ask();
    }
    for (String each : groups) {
      awaitMembers(each);
    }
  }

  private static Map<String, ?> consumer(String group) {
    return Map.of(
        "groupName",
        group,
        "consumeType",
        "CONSUME_PASSIVELY",
        "messageModel",
        "CLUSTERING",
        "consumeFromWhere",
        "CONSUME_FROM_LAST_OFFSET");
  }

  private void awaitMembers(String group) throws InterruptedException {
    List<String> wanted =
        CLIENTS.stream().filter(each -> members.contains(new GroupMember(group, each))).toList();
    session.await(
        () ->
            session
                    .request("members")
                    .with("consumerGroup", group)
                    .or(1)
                    .ask()
                    .find("body.consumerIdList\\[.*")
                    .equals(wanted)
                || session.disturbed(sinceMillis, Session.now()),
        () -> "the members of %s are not %s".formatted(group, wanted));
  }

  private void lockOrUnlock() throws InterruptedException {
    String client = random.among(CLIENTS);
    String group = random.among(groups);
    List<MessageQueue> queues =
        topics.generate().queues.stream().filter(_ -> !random.oneIn(4)).toList();
    Map<String, ?> body =
        Map.of(
            "consumerGroup",
            group,
            "clientId",
            "lock-" + client,
            "mqSet",
            queues.stream()
                .map(
                    each ->
                        Map.of(
                            "topic", each.topic(), "brokerName", "$broker", "queueId", each.id()))
                .toList());
    if (random.oneIn(3)) {
      session.request("unlock").with("body", body).ask();
      queues.forEach(each -> owners.remove(new QueueLock(group, each), client));
      return;
    }
    List<String> granted = session.request("lock").with("body", body).ask().find(".*\\.queueId");
    List<String> free =
        queues.stream()
            .filter(
                each ->
                    owners.computeIfAbsent(new QueueLock(group, each), _ -> client).equals(client))
            .map(each -> Integer.toString(each.id()))
            .sorted()
            .toList();
    if (certain()) {
      requireEqual("Queues locked by " + body, free, granted);
    }
  }
}
