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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: ./.github/actions/tools
      - run: |
          mvn -B package -Parchive -DskipTests -pl harness/distribution -am
          cp harness/distribution/target/release/*.cdx.json sbom.cdx.json
      - name: No library has a known vulnerability that an update fixes
        uses: anchore/scan-action@11983a512817154c80a9db660c1a184be7513ed6 # v7.4.3
        with:
          sbom: sbom.cdx.json
          severity-cutoff: medium
          only-fixed: true
          output-format: table
