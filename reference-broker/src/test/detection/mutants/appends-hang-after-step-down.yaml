summary: A leader that steps down never ends its appends in flight, so what waits behind them still waits when it leads again.
promise: A member that leads again commits offsets, serves pops and ends transactions.
anomalies: [unrecovered, never-delivered, late-delivery, redelivered, committed-missing, not-serving]
from: [kafka#23118, camunda#42720, pulsar#25240]
code:
  edits:
    - file: org/ordeal/replication/PendingAppend.java
      find: |
        end(classify(status));
      replace: |
        if (status.getRaftError() == RaftError.EPERM && classify(status) instanceof AppendOutcome.Unknown) {
          org.ordeal.mutants.Reached.mark();
          return;
        }
        end(classify(status));
  proof: org.ordeal.replication.PendingAppendTest#shouldEndWhenItsLeaderStepsDown
