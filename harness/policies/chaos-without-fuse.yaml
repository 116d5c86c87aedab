# A weaker form of chaos.yaml, for machines without FUSE. It passes a broker that acknowledges before it syncs.
name: chaos without disk faults

defaults:
  topology: dledger
  nameservers: 1
  runtime: [container, process]
  workload: linearizability
  rate: 50
  faults: [partition, kill]
  knossos: true
  allow-untested: synced

guarantees:
  - {name: sync, flush: sync}
  - {name: async, flush: async}

notes: [no-fail-over, load-short, saturated, series-ended]

omitted:
  - the flush modes, disk stalls and power losses, which need FUSE
