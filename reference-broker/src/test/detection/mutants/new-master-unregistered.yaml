summary: The NameServer removes an expired broker by its id, so a former master takes its successor out of the routes until the next full registration.
promise: The route of a topic names the master that is registered and alive.
anomalies: [unrecovered, vanished]
from: [rocketmq#5374]
code:
  edits:
    - file: RouteTable.java
      find: group.addresses.values().removeIf(registration.brokerAddr()::equals);
      replace: |
        var removed = group.addresses.remove(registration.brokerId());
        if (removed != null && !removed.equals(registration.brokerAddr())) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.nameserver.RouteTableTest#shouldKeepTheNewMasterWhenTheOldOneExpires
