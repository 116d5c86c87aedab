defaults: {topology: single, nameservers: 1, flush: sync, runtime: simulation}
guarantees:
  - {name: durability, workload: durability, rate: 50, faults: ['power-loss:all']}
