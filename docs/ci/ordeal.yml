# For a broker whose pom has Ordeal's plugin: docs/how-to/maven.md. Copy this to .github/workflows/.
name: ordeal
on: [push, pull_request]
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      # Leave this step out if your Maven repository has Ordeal. Otherwise, replace URL by that of your copy.
      - run: git clone --depth 1 URL "$RUNNER_TEMP/ordeal" && mvn -B -f "$RUNNER_TEMP/ordeal" install -DskipTests
      - uses: actions/cache@v4 # the results of the baseline serve every later build
        with:
          path: ordeal-store/gate-baseline
          key: ordeal-baseline-${{ github.run_id }}
          restore-keys: ordeal-baseline-
      - run: mvn -B verify -Dordeal.store="$PWD/ordeal-store"
      - if: always()
        run: find ordeal-store -path '*/nodes/*/store' -prune -exec rm -rf {} + # the brokers' files are large
      - if: always()
        uses: actions/upload-artifact@v4
        with: { name: ordeal, path: ordeal-store }
