summary: The NameServer removes the topics of a whole group when any member leaves, so after the loss of a follower there are no routes until the master's next full registration.
promise: The routes name the master while a follower restarts.
anomalies: [vanished, not-serving, unrecovered, late-delivery, not-linearizable]
from: [rocketmq#11043]
code:
  edits:
    - file: RouteTable.java
      find: |-
        group.addresses.values().removeIf(registration.brokerAddr()::equals);
      replace: |
        group.addresses.values().removeIf(registration.brokerAddr()::equals);
        if (!group.addresses.isEmpty() && !group.topics.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
        }
        group.topics.clear();
  proof: org.ordeal.nameserver.RouteTableTest#shouldKeepTheRoutesWhenAFollowerLeaves
