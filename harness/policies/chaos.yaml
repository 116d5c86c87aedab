# The policy of `mvn verify -Pchaos`: docs/how-to/chaos.md. All keys: docs/how-to/policy.md.
name: chaos

# One NameServer and a DLedger group of three brokers: in containers, or else as processes.
defaults: {topology: dledger, nameservers: 1, runtime: [container, process]}

# These runs check linearizability and durability, and measure exposure.
# 'disk-link' stalls the leader's disk through Toxiproxy; 'kill' is kill -9 of the leader.
guarantees:
  - name: sync
    flush: sync
    workload: linearizability
    rate: 50
    faults: [partition, disk-link, kill]
    knossos: true
  - name: async
    flush: async
    workload: linearizability
    rate: 50
    faults: [partition, disk-link, kill]
    knossos: true

  # The page puts only runs with equal load and faults side by side: this one and the control.
  - name: sync-power-loss
    flush: sync
    workload: linearizability
    rate: 50
    faults: ['power-loss:all']
    knossos: true

  # The latency of warm brokers, without proxies and fault disks.
  - {name: latency-sync, flush: sync, warm-up: 40s, rate: 100, clients: 1, runtime: process}
  - {name: latency-async, flush: async, warm-up: 40s, rate: 100, clients: 1, runtime: process}

  # About a minute of simulated trials: each role meets each single failure.
  - {name: simulated, flush: sync, runtime: simulation, rate: 50, faults: [any-single-failure], trials: 1}

  # What does an acknowledgement wait for: a disk, a majority, or nothing?
  - {name: acks-sync, flush: sync, workload: acknowledgements}
  - {name: acks-async, flush: async, workload: acknowledgements}

# ASYNC_FLUSH must be seen to lose messages. Otherwise the power loss is too weak to test SYNC_FLUSH.
controls:
  - name: async-power-loss
    flush: async
    workload: linearizability
    rate: 50
    faults: ['power-loss:all@setup=durable']

# None of these weakens a trial: a partition or a kill counts only with its own fail-over.
notes: [no-fail-over, load-short, saturated, series-ended]
