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
    description: Address of ordeal-VERSION.tar.gz. Without it, Ordeal is built from the action's own source, which needs a JDK 25, Maven 3.10 and GCC 16 on the runner.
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
    - uses: actions/cache@5a3ec84eff668545956fd18022155c47e93e2684 # v4.2.3
      with:
        path: ${{ inputs.store }}/gate-baseline
        key: ordeal-baseline-${{ inputs.baseline }}-${{ inputs.shard }}-${{ github.job }}-${{ github.run_id }}
        restore-keys: ordeal-baseline-${{ inputs.baseline }}-${{ inputs.shard }}-
    # No setup-java: it would replace the job's JDK and settings.xml. The launcher finds the runner's JDK 25.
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
        fi
        "$home/ordeal" gate --run --system "$SYSTEM" --policy "$POLICY" --store "$STORE" \
          ${BASELINE:+--baseline "$BASELINE"} ${ONLY:+--only "$ONLY"} ${SHARD:+--shard "$SHARD"} --summary "$GITHUB_STEP_SUMMARY"
    - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4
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
      if: inputs.shard == ''
      shell: bash
      env:
        RESULTS: ${{ inputs.store }}/gate-baseline
      run: '[ ! -d "$RESULTS" ] || find "$RESULTS" -name nodes -prune -exec rm -rf {} +'
