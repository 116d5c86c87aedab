# What a release of the reference broker must show: the first policy, with more trials and mixed faults.
# `ordeal gate --run --system reference --policy harness/policies/release.yaml`; all keys: docs/how-to/policy.md.
name: release

defaults: {stage: 2, workload: durability, topology: dledger, flush: sync}

transitions:
  - {name: dledger}
  - {name: single, topology: single}

guarantees:
  - {name: acks-dledger-sync, stage: 1, workload: acknowledgements}
  - {name: acks-dledger-async, workload: acknowledgements, flush: async}
  - {name: acks-single-sync, workload: acknowledgements, topology: single}
  - {name: acks-single-async, workload: acknowledgements, topology: single, flush: async}
  - {name: kills, faults: [kill-ahead], trials: 8, unavailability: 15s}
  - {name: partitions, faults: [cut-off-ahead], trials: 8, unavailability: 15s}
  - {name: power-losses, faults: [power-loss], trials: 8}
  - {name: stalls, faults: [disk-stall], trials: 3}
  - {name: damaged-replicas, faults: ["bit-flip:majority"], keeps: true, trials: 3}
  - {name: full-disks, faults: ["disk-full:all"], trials: 3}
  - {name: recovery, topology: single, faults: [quiet-queue], trials: 8}
  - {name: linearizable-sync, workload: log, faults: [kill-ahead, cut-off-ahead], trials: 3}
  - {name: linearizable-async, workload: log, flush: async, faults: [kill-ahead, cut-off-ahead], trials: 3}
  - {name: mixed, stage: 3, workload: application, faults: [mixed], seeds: 3, trials: 8}

explorations:
  - {name: crash-images, stage: 1, topology: single, images: 1000}

conformance:
  - {name: conformance, stage: 1}

# Losses that must have been seen, or the harness was too weak for its passes to mean anything.
controls:
  - {name: loss-by-disk, topology: single, flush: async, faults: [power-loss], lost: 1}

# Neither weakens a trial: it needs its own fail-over, and its own messages at risk.
notes: [no-fail-over, load-short]
