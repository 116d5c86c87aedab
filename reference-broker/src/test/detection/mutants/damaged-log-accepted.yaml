summary: A member cuts its log at a damaged record that it had acknowledged, and goes on voting.
promise: Damage to one member's disk loses nothing that the others have.
anomalies: [lost, truncated, unreadable]
from: [nats-server#7549]
code:
  edits:
    - file: LogRecovery.java
      find: if (onDamage == CommitLog.OnDamage.REFUSE) {
      replace: |
        org.ordeal.mutants.Reached.mark();
        if (onDamage == null) {
    - file: LogRecovery.java
      find: while (keepsGaps &&
      replace: while (options.peers() == null &&
    # Else the members would wait for the one that still has the entries.
    - file: BrokerSettings.java
      find: '"ordealPeerWaitSeconds", 30,'
      replace: '"ordealPeerWaitSeconds", 0,'
run:
  load: {workload: durability}
  requirement: keeps
  faults:
    schedule:
      seed: 1
      durationMillis: 16000
      faults:
        - {atMillis: 2000, durationMillis: 6000, fault: pause, target: leader, nodes: [], attributes: {}}
        - {atMillis: 6500, durationMillis: 6000, fault: kill, target: new-leader, nodes: [], attributes: {}}
        - {atMillis: 6700, durationMillis: 500, fault: bit-flip, target: others, nodes: [], attributes: {bits: "8"}}
