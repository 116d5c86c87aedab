# Scans the libraries of the release archive every week. Dependabot does not see those that Apache's client brings.
name: libraries
on:
  schedule:
    - cron: "41 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with: { distribution: temurin, java-version: "25", cache: maven }
      - run: |
          mvn -B package -Parchive -DskipTests -pl harness/distribution -am
          cp harness/distribution/target/release/*.cdx.json sbom.cdx.json
      - name: No library has a known vulnerability that an update fixes
        uses: anchore/scan-action@1638637db639e0ade3258b51db49a9a137574c3e # v6.5.1
        with:
          sbom: sbom.cdx.json
          severity-cutoff: medium
          only-fixed: true
          output-format: table
