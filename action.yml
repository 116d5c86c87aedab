name: Ordeal gate
description: Tests a RocketMQ broker under faults, and decides by a policy whether it may be released. For a build without Ordeal's Maven plugin.
inputs:
  system:
    description: What to test, such as dist:DIR, rocketmq:VERSION or image:REF.
    required: true
  policy:
    description: The policy; 'ordeal gate --init' writes one.
    default: ordeal-policy.yaml
  baseline:
    description: An earlier release, or a directory with its results.
    default: ""
  only:
    description: A part of the policy, such as stage-1 or features-*. '*' adds the nightly rules.
    default: ""
  shard:
    description: Such as 2/4. A shard makes its share of the results, and decides nothing.
    default: ""
  store:
    description: The directory of results. Those that are there already are not made again.
    default: ordeal-store
  archive:
    description: Address of ordeal-VERSION.tar.gz. Without it, Ordeal is built from the action's own source. The action installs the JDK, Maven and compiler for that, and leaves the job's defaults alone.
    default: ""
  archive-sha256:
    description: SHA-256 of the archive, from the release's SHA256SUMS. Required with 'archive'.
    default: ""
  artifact:
    description: Name of the artifact with index.html, junit.xml and the reports of the runs; unique in a workflow. Empty for none.
    default: ordeal-summary
runs:
  using: composite
  steps:
    - id: baseline
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ inputs.store }}/gate-baseline
        key: ordeal-baseline-${{ inputs.baseline }}-${{ inputs.shard }}-${{ github.job }}-${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ordeal-baseline-${{ inputs.baseline }}-${{ inputs.shard }}-
    - id: jdk
      if: inputs.archive == ''
      uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
      with:
        distribution: temurin
        java-version: "25"
        # The job keeps its JDK, its settings.xml and its MAVEN_ARGS.
        set-default: false
        settings-path: ${{ runner.temp }}/ordeal-maven-settings
        show-download-progress: true
    - shell: bash
      env:
        SYSTEM: ${{ inputs.system }}
        POLICY: ${{ inputs.policy }}
        BASELINE: ${{ inputs.baseline }}
        ONLY: ${{ inputs.only }}
        SHARD: ${{ inputs.shard }}
        STORE: ${{ inputs.store }}
        ARCHIVE: ${{ inputs.archive }}
        ARCHIVE_SHA256: ${{ inputs.archive-sha256 }}
        JDK: ${{ steps.jdk.outputs.path }}
      run: |
        home=$GITHUB_ACTION_PATH
        if [ -n "$ARCHIVE" ]; then
          home=$(mktemp -d "$RUNNER_TEMP/ordeal.XXXXXX")
          curl -fsSL -o "$home.tar.gz" -- "$ARCHIVE"
          sum=$(sha256sum <"$home.tar.gz")
          if [ "${sum%% *}" != "$ARCHIVE_SHA256" ]; then
            echo "::error::The input archive-sha256 is missing, or is not the checksum of the archive; nothing was run."
            exit 64
          fi
          tar -xzf "$home.tar.gz" --strip-components=1 -C "$home"
        else
          tools=$("$home/.github/install-tools")
          while IFS= read -r variable; do export "${variable?}"; done <<<"$tools"
          export PATH="$MAVEN_HOME/bin:$PATH" ORDEAL_JAVA_HOME="$JDK"
        fi
        "$home/ordeal" gate --run --system "$SYSTEM" --policy "$POLICY" --store "$STORE" \
          ${BASELINE:+--baseline "$BASELINE"} ${ONLY:+--only "$ONLY"} ${SHARD:+--shard "$SHARD"} --summary "$GITHUB_STEP_SUMMARY"
    - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
      if: always() && inputs.artifact != '' && inputs.shard == ''
      with:
        name: ${{ inputs.artifact }}
        path: |
          ${{ inputs.store }}/index.html
          ${{ inputs.store }}/summary.*
          ${{ inputs.store }}/junit.xml
          ${{ inputs.store }}/**/report.html
          ${{ inputs.store }}/**/run.json
          ${{ inputs.store }}/**/results.json
    - name: Keep the brokers' files out of the cache
      if: always() && inputs.shard == ''
      shell: bash
      env:
        RESULTS: ${{ inputs.store }}/gate-baseline
      run: '[ ! -d "$RESULTS" ] || find "$RESULTS" -name nodes -prune -exec rm -rf {} +'
    # actions/cache itself saves only after a job that has passed, and a closed gate fails the job.
    - uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      if: always() && steps.baseline.outputs.cache-primary-key != ''
      with:
        path: ${{ inputs.store }}/gate-baseline
        key: ${{ steps.baseline.outputs.cache-primary-key }}
