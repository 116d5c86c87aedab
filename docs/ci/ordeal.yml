# Copy this to .github/workflows/ of your broker's repository: it tests the broker with a release of Ordeal every
# night and on demand, and gates on the result.
name: ordeal
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ordeal:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      # Build your broker here. Then name the repository from which you have Ordeal.
      - uses: OWNER/ordeal@v2.0.0
        with:
          system: dist:distribution/target/rocketmq
          baseline: rocketmq:5.5.1
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ordeal
          path: |
            store
            !store/**/nodes/*/store/**
