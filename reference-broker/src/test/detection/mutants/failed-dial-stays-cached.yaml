summary: A connection attempt that fails before it is in the table of connections stays there, so the broker never reaches that NameServer again.
promise: A broker registers with a NameServer that is reachable again.
anomalies: [unrecovered, not-serving, vanished]
from: [pulsar#19661]
code:
  edits:
    - file: org/ordeal/remoting/RemotingClient.java
      find: |
        private volatile boolean closed;
      replace: |
        private volatile boolean closed;
        private final java.util.Set<CompletableFuture<Peer>> missedByCleanup = ConcurrentHashMap.newKeySet();
    - file: org/ordeal/remoting/RemotingClient.java
      find: |
        var future = peers.computeIfAbsent(address, this::dial);
      replace: |
        var cached = peers.get(address);
        if (cached != null && missedByCleanup.contains(cached)) {
          org.ordeal.mutants.Reached.mark();
          return cached;
        }
        var future = peers.computeIfAbsent(address, key -> {
          var attempt = dial(key);
          if (attempt.isCompletedExceptionally()) {
            missedByCleanup.add(attempt);
          }
          return attempt;
        });
        if (missedByCleanup.contains(future)) {
          return future;
        }
  proof: org.ordeal.remoting.RemotingClientTest#shouldDialAgainAfterAnImmediateFailure
