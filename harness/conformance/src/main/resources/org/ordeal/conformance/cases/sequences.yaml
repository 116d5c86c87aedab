title: Generated sequences
demands: |
  Features work in any combination. Sends, delays, transactions, retries, pulls, pops, resets, locks and changes of topics are generated at random, and a model says which answers are possible. The broker is restarted once. The reference broker is instead killed, paused and replaced, and its disks fail, fill and lose power, while the requests go on. A sequence that fails names a file with its requests.
restarts: [all]
properties:
  transactionCheckMax: 1000
  mappedFileSizeCommitLog: 4194304
  mappedFileSizeConsumeQueue: 1000
  maxHashSlotNum: 1000
  maxIndexNum: 5000
cases:
  drawn:
    shows: The model allows every answer.
    each: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24]
    steps:
    - sequence: {seed: "$seed+@value"}
    expect: [0]
