# What a release must show. `ordeal gate --run --system SYSTEM` runs the missing tests, then judges.
name: release

# A trial is one fault that hit a master and cost no acknowledged message.
# Raise the numbers when the gate works for you: 59 trials show that fewer than 5 % fail.
promises:
  - {topology: TOPOLOGY, flush: sync, faults: [kill], trials: 3}
  - {topology: single, flush: sync, faults: [power-loss@setup=durable], trials: 3}
  # With --baseline: latency, retries and outage are at most 1.5 times those of the baseline.
  # - {topology: single, flush: sync, slowdown: 1.5}

# Losses that must be seen, or the faults were too weak for a pass to mean anything.
controls:
  - {topology: single, flush: async, faults: [power-loss@setup=durable], lost: 1}

# Answers like those of Apache RocketMQ, or of the baseline. {} asks for all areas.
conformance:
  - {areas: [sending, pulling]}

# Crash images of one broker.
# explorations:
#   - {flush: sync, images: 1000}

# Defects of Apache RocketMQ that you accept, and the most messages that each may cost a run.
# known:
#   - {finding: separated-master, messages: 200, expires: 2027-12-31}

# Neither weakens a trial: it needs its own fail-over, and its own messages at stake.
notes: [no-fail-over, load-short]
