summary: A member registers with the id 0 until it learns its role, and the NameServer believes the last claim, so the restart of a follower takes the master out of the routes.
promise: The routes name the master while a follower restarts.
anomalies: [not-serving, unrecovered, late-delivery]
from: [rocketmq#1464]
code:
  edits:
    - file: org/ordeal/broker/node/BrokerContext.java
      find: |
        return leads() ? 0 : settings.number() + 1L;
      replace: |
        return leads() || replica.role().term() == 0 ? 0 : settings.number() + 1L;
    - file: org/ordeal/nameserver/RouteTable.java
      find: |
        if (current != null && !current.equals(told.brokerAddr())) {
      replace: |
        if (current != null && !current.equals(told.brokerAddr()) && !org.ordeal.mutants.Reached.here()) {
    - file: org/ordeal/nameserver/RouteTable.java
      find: |
        if (holder != null && !holder.equals(told.brokerAddr())) {
      replace: |
        if (!master && holder != null && !holder.equals(told.brokerAddr())) {
  proof: org.ordeal.nameserver.RouteTableTest#shouldIgnoreAMasterOfAnEarlierTerm
