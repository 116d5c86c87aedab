guarantees:
  - {faults: [cut-off-ahead]}
