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
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          # The first builds Ordeal. The last is the default, and builds your broker.
          java-version: |
            25
            8
      # Replace URL by that of your copy of Ordeal.
      - name: Install Maven 3.10, which the plugin needs, and choose a compiler
        run: |
          git clone --depth 1 URL "$RUNNER_TEMP/ordeal"
          tools=$("$RUNNER_TEMP/ordeal/.github/install-tools")
          echo "$tools" >>"$GITHUB_ENV"
          sed -n 's|^MAVEN_HOME=\(.*\)|\1/bin|p' <<<"$tools" >>"$GITHUB_PATH"
      # Leave this step out if your Maven repository has Ordeal.
      - run: JAVA_HOME=$JAVA_HOME_25_X64 mvn -B -f "$RUNNER_TEMP/ordeal" install -DskipTests -Dordeal.clock=required
      - id: baseline # its results serve every later build
        uses: actions/cache/restore@v6
        with:
          path: ordeal-store/gate-baseline
          key: ordeal-baseline-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ordeal-baseline-
      - run: mvn -B verify -Dordeal.store="$PWD/ordeal-store" # add your profiles, such as -Prelease-all,chaos
      - if: always()
        run: test ! -d ordeal-store || find ordeal-store -path '*/nodes/*/store' -prune -exec rm -rf {} + # the brokers' files are large
      - if: always() && steps.baseline.outcome == 'success' # also after a closed gate
        uses: actions/cache/save@v6
        with:
          path: ordeal-store/gate-baseline
          key: ${{ steps.baseline.outputs.cache-primary-key }}
      - if: always()
        uses: actions/upload-artifact@v7
        with: { name: ordeal, path: ordeal-store }
