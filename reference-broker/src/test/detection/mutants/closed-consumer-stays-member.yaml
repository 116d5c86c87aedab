summary: A consumer whose connection closes without a goodbye stays in its group until it expires after two minutes, and its queues go to nobody.
promise: The queues of a consumer that has died go to the others at once.
anomalies: [late-delivery, never-delivered]
from: [rocketmq#11039]
code:
  edits:
    - file: org/ordeal/broker/node/Clients.java
      find: |
        public void disconnected(Peer peer) {
      replace: |
        public synchronized void disconnected(Peer peer) {
          removeProducers(client -> client.peer().equals(peer));
          if (!groupNames(group -> group.clients.containsKey(peer)).isEmpty()) {
            org.ordeal.mutants.Reached.mark();
          }
        }
        private void forget(Peer peer) {
    - file: org/ordeal/broker/node/Clients.java
      find: |
        silent.forEach(client -> disconnected(client.peer()));
      replace: |
        silent.forEach(client -> forget(client.peer()));
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldForgetAConsumerWhoseConnectionHasClosed
