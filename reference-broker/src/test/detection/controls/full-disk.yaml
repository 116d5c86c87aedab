summary: The disk of the leader is full.
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 3000, fault: disk-full, target: leader, nodes: [], attributes: {}}
