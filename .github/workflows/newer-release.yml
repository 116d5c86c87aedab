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
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with: { distribution: temurin, java-version: "25", cache: maven }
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
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4
        if: failure()
        with:
          name: newer-release
          path: |
            store
            !store/**/nodes/*/store/**
