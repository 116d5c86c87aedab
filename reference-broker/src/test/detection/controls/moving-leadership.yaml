summary: Leadership moves every two seconds.
run:
  load: {workload: log}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 2000, durationMillis: 0, fault: transfer, target: follower, nodes: [], attributes: {}}
        - {atMillis: 4000, durationMillis: 0, fault: transfer, target: follower, nodes: [], attributes: {}}
        - {atMillis: 6000, durationMillis: 0, fault: transfer, target: follower, nodes: [], attributes: {}}
        - {atMillis: 8000, durationMillis: 0, fault: transfer, target: follower, nodes: [], attributes: {}}
