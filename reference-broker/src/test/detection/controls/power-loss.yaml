summary: All brokers lose power at once.
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 4000, durationMillis: 1000, fault: power-loss, target: all, nodes: [], attributes: {}}
