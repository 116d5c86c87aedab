summary: The leader marks a transaction as ended in one entry, and delivers its message in a second one.
promise: Consumers see a message whose transaction was committed.
anomalies: [committed-missing]
from: [rocketmq#7709]
code:
  edits:
    - file: Transactions.java
      find: |
        isMarked(halfOffset) ? CompletableFuture.completedFuture(DONE) : node.append(drafts);
      replace: |
        isMarked(halfOffset)
            ? CompletableFuture.completedFuture(DONE)
            : node.append(List.of(drafts.getLast()))
                .thenCompose(
                    marked -> {
                      if (drafts.size() == 1 || !(marked instanceof AppendOutcome.Appended)) {
                        return CompletableFuture.completedFuture(marked);
                      }
                      org.ordeal.mutants.Reached.mark();
                      return node.append(List.of(drafts.getFirst()));
                    });
run:
  load: {workload: transactions}
  faults:
    schedule:
      seed: 1
      durationMillis: 14000
      faults:
        - {atMillis: 4000, durationMillis: 3000, fault: kill, target: leader, nodes: [], attributes: {}}
        - {atMillis: 9000, durationMillis: 3000, fault: kill, target: leader, nodes: [], attributes: {}}
