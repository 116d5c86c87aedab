summary: A member that has lost contact with its leader registers with the id -1, so the NameServer takes it for an acting master and makes all routes read-only until the topics or the term change.
promise: The topics of a group with a working master have writable routes.
anomalies: [unrecovered, not-serving]
from: [rocketmq#7626, rocketmq#7600]
code:
  edits:
    - file: org/ordeal/broker/node/BrokerContext.java
      find: |
        return leads() ? 0 : settings.number() + 1L;
      replace: |
        if (replica.role().role() == org.ordeal.replication.api.RoleView.Role.CANDIDATE) {
          return -1;
        }
        return leads() ? 0 : settings.number() + 1L;
    - file: org/ordeal/nameserver/RouteTable.java
      find: |
        if (master || isPrimeSlave(group, told)) {
      replace: |
        if (told.brokerId() < 0) {
          org.ordeal.mutants.Reached.mark();
          group.topics.replaceAll((_, queues) -> queues.withPerm(queues.perm() & ~TopicQueues.PERM_WRITE));
        }
        if (master || isPrimeSlave(group, told)) {
  proof: org.ordeal.nameserver.RouteTableTest#shouldStayWritableWhenACandidateRegisters
