promises:
  - {faults: [cut-off-ahead], tolerate: [known]}
known:
  - {finding: separated-master, messages: 200}
