summary: A broker with ASYNC_FLUSH loses power, and messages that it may lose.
run:
  cluster: {topology: single, flush: async}
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 4000, durationMillis: 1000, fault: power-loss, target: all, nodes: [], attributes: {}}
