# Tries a release of Apache RocketMQ that is newer than the newest that Ordeal was tested with.
# A failure is a finding, or a change that the harness has to learn.
name: newer-release
on:
  schedule:
    - cron: "43 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  try:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - id: release
        shell: bash
        run: |
          tested=$(grep -oP 'String NEWEST = "\K[0-9.]+' harness/cluster/src/main/java/org/ordeal/cluster/systems/RocketmqProvider.java)
          tags=$(git ls-remote --tags --refs https://github.com/apache/rocketmq | grep -oP 'rocketmq-all-\K[0-9]+\.[0-9]+\.[0-9]+$')
          newest=$(printf '%s\n' "$tested" "$tags" | sort -V | tail -n 1)
          echo "Tested: $tested. Newest: $newest." >> "$GITHUB_STEP_SUMMARY"
          [ "$newest" = "$tested" ] || echo "system=rocketmq:$newest" >> "$GITHUB_OUTPUT"
      - if: steps.release.outputs.system
        env:
          SYSTEM: ${{ steps.release.outputs.system }}
        run: |
          ./ordeal gate --init --system "$SYSTEM"
          ./ordeal gate --run --keep-going --only '*' --system "$SYSTEM" --baseline rocketmq --summary "$GITHUB_STEP_SUMMARY"
          ./ordeal conformance --system "$SYSTEM"
          ./ordeal run application --faults mixed --system "$SYSTEM" --topology controller --hardened
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: failure()
        with:
          name: newer-release
          path: |
            store
            !store/**/nodes/*/store/**
