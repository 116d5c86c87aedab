summary: Every broker gets a twelfth of a processor.
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 5000, fault: throttle, target: all, nodes: [], attributes: {share: "0.08"}}
