summary: An append that ends with an error does not give back its share of the limit on appends in flight, so after enough errors the broker is busy for ever.
promise: A leader with nothing in flight takes messages.
anomalies: [not-serving, unrecovered]
from: [pulsar#23921]
code:
  edits:
    - file: org/ordeal/replication/PendingAppends.java
      find: |
        if (pending.remove(append)) {
      replace: |
        if (pending.remove(append)) {
          if (!(append.outcome().join() instanceof AppendOutcome.Appended)) {
            org.ordeal.mutants.Reached.mark();
            return;
          }
  proof: org.ordeal.replication.PendingAppendsTest#shouldNotCountFailedAppendsAsInFlight
