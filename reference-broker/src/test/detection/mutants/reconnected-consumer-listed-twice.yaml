summary: A consumer that has reconnected is listed twice while the broker still has its old connection, so a share of the queues goes to nobody.
promise: The members of a group consume all its queues.
anomalies: [never-delivered, wait, unrecovered]
from: [rocketmq#7870, rocketmq#1547]
code:
  edits:
    - file: org/ordeal/broker/node/Clients.java
      find: |
        .removeIf(each -> each.id().equals(client.id()) && !each.peer().equals(client.peer()));
      replace: |
        .removeIf(each -> each.id().equals(client.id()) && !each.peer().isOpen());
    - file: org/ordeal/broker/consume/ClientHandler.java
      find: |
        members.stream().map(Clients.Client::id).distinct().forEach(list::add);
      replace: |
        members.stream().map(Clients.Client::id).forEach(list::add);
        if (members.stream().map(Clients.Client::id).distinct().count() < members.size()) {
          org.ordeal.mutants.Reached.mark();
        }
