summary: After its first election a member registers again only if its topics have changed, so a new leader stays a slave in the routes.
promise: After a fail-over the routes name the new master.
anomalies: [unrecovered, not-serving]
from: [rocketmq#3381]
code:
  edits:
    - file: org/ordeal/broker/Registrar.java
      find: |
        var request = now.equals(listener.told) && !old ? question() : registration(now);
      replace: |
        var last = listener.told;
        boolean same = last != null && last.term() > 0 && last.counter() == now.counter() && last.timestamp() == now.timestamp();
        if (same && last.brokerId() != now.brokerId()) {
          org.ordeal.mutants.Reached.mark();
        }
        var request =
            same
                ? question().withBody(Bodies.write(node.version(node.replica().topicVersion()).put("stateVersion", last.term())))
                : now.equals(last) && !old ? question() : registration(now);
  proof: org.ordeal.broker.NewTermTest#shouldNotDeliverAgainWhatAnotherLeaderHasDelivered
