# What a release must show. `ordeal gate --run --system SYSTEM` makes the missing results, stage by stage,
# and stops at the first failure. `--only stage-1` or `--only 'acks-*'` runs a part.
# The stage nightly runs only on request: `--only nightly`, or `--only '*'` for everything.
name: release

# For each rule that does not set the key itself. 'tolerate' lets a run count although it has a known
# failure, or one that the baseline has too. 'hardened: false' adds no safer settings to those of a rule.
defaults: GENERATED

# Answers like those of Apache RocketMQ, or of the baseline. Without 'areas', all cases run.
conformance:
  - {name: conformance, stage: 1, except: [mqadmin, sequences, retention, leases]}
  - {name: conformance-rocksdb, stage: 2, profile: rocksdb, areas: [message, sending, pulling, selectors, offsets, topics, retry, transactions, timers, pop]}
  - {name: conformance-buffers, stage: 2, profile: buffers, areas: [message, sending, pulling, pop]}
  - {name: conformance-all, stage: nightly}

# One cluster each. Every feature must have work pending in every transition that the cluster can have.
transitions: GENERATED

# The workload acknowledgements tests what a cluster waits for before it says OK. The other rules ask for
# trials: faults that met a state which recovery must handle. Add 'trials: 3' when the gate works for you.
guarantees: GENERATED
  # With --baseline: latency, retries and outage are at most 1.5 times those of the baseline.
  # - {topology: single, flush: sync, slowdown: 1.5}
  # The same for repeated deliveries, and for the time to delivery.
  # - {topology: single, workload: application, faults: [kill], deliveries-per-message: 1.5x, wait: 2x}

# Stores that a power loss can leave of one broker.
explorations: GENERATED

# Losses that must be seen, or the faults were too weak for a pass to mean anything.
controls: GENERATED

# The defects of Apache RocketMQ that these rules can meet, and the most that each may cost one run.
# Each missing message also needs a measured fact, such as that the log still holds it.
# 'ordeal help findings ID' explains one. Delete its line when your build has fixed it.
known:
  - {finding: separated-master, messages: 200, anomalies: 200}
  - {finding: dledger-unsynced, messages: 200, anomalies: 20000}
  - {finding: truncated-synced, messages: 20}
  - {finding: reused-epoch, anomalies: 3}
  - {finding: skipped-entry, anomalies: 9}
  - {finding: failed-sync, anomalies: 200}
  - {finding: delivered-unsynced, anomalies: 50}
  - {finding: unsynced-retries, anomalies: 10}
  - {finding: pooled-retries, anomalies: 48}
  - {finding: timer-loop, anomalies: 500}
  - {finding: early-timers, anomalies: 500}
  - {finding: refused-timers, messages: 20, anomalies: 20}
  - {finding: skipped-timers, messages: 5, anomalies: 5}
  - {finding: overdue-timers, messages: 12, anomalies: 50}
  - {finding: replayed-timers, anomalies: 150}
  - {finding: dropped-timers, anomalies: 50}
  - {finding: ignored-recall, anomalies: 50}
  - {finding: dropped-pops, anomalies: 50}
  - {finding: vanished-topic, anomalies: 100}
  - {finding: stale-route, anomalies: 20}
  - {finding: unflushed-queue-file, messages: 60}
  - {finding: torn-queue-entry, messages: 32, anomalies: 20}
  - {finding: torn-message, anomalies: 10}
  - {finding: forgotten-keys, anomalies: 2000}
  - {finding: early-master, messages: 25, anomalies: 2}
  - {finding: short-queues, messages: 200, anomalies: 400}
  - {finding: other-queues, anomalies: 200}
  - {finding: revived-queue-entries, anomalies: 100}
  - {finding: lagging-master, anomalies: 50}
  - {finding: slave-ahead, anomalies: 200}

# With --baseline, the summary lists the changed lines that no test ran. To demand a share, add 'coverage: 60%'.

# None of these weakens a trial: it needs its own fail-over, and its own messages at risk.
notes: [no-fail-over, load-short, saturated, series-ended]

# The summary lists these, beside the clusters, faults and features that no result had.
omitted: GENERATED
