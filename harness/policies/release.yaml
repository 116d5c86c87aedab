# What a release must have shown: `ordeal gate --run --system reference --policy harness/policies/release.yaml`.
# All keys: docs/how-to/policy.md.
name: release

promises:
  - {workload: durability, topology: dledger, flush: sync, faults: [kill], trials: 8, unavailability: 15s}
  - {workload: durability, topology: dledger, flush: sync, faults: [partition], trials: 8, unavailability: 15s}
  - {workload: durability, topology: dledger, flush: sync, faults: [power-loss], trials: 8}
  - {workload: durability, topology: single, flush: sync, faults: [power-loss], trials: 8}
  - {workload: application, topology: dledger, flush: sync, faults: [mixed], seeds: 3, trials: 8}

# Losses that must have been seen, or the harness was too weak for its passes to mean anything.
controls:
  - {workload: durability, topology: single, flush: async, faults: [power-loss], lost: 1}

# Neither weakens a trial: it needs its own fail-over, and its own messages at stake.
notes: [no-fail-over, load-short]
