guarantees:
  - name: sync-flush-survives-power-loss
    topology: single
    nameservers: 1
    flush: sync
    workload: durability
    rate: 50
    faults: ['power-loss:all']
