# Copy this to .github/workflows/ of your broker's repository: it tests the broker with a release of Ordeal every
# night and on demand, and gates on the result.
name: ordeal
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  # Address of ordeal-VERSION.tar.gz, a variable of the repository.
  ORDEAL_URL: ${{ vars.ORDEAL_URL }}
  # What to test: dist:DIR, rocketmq:VERSION, image:REF or exec:build=DIR COMMAND.
  SYSTEM: dist:distribution/target/rocketmq
jobs:
  ordeal:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: "25" }
      # Build your broker here.
      - name: Fetch Ordeal
        run: |
          mkdir ordeal
          curl -fsSL "$ORDEAL_URL" | tar -xz --strip-components=1 -C ordeal
          ordeal/ordeal doctor
      - name: Matrix
        # 1 (a broken promise) and 2 (inconclusive) are verdicts: the gate weighs them.
        run: |
          code=0
          ordeal/ordeal matrix --system "$SYSTEM" --topology single,controller --flush sync --hardened \
            --faults kill:leader,power-loss:leader@setup=durable --seeds 5 --dir store/matrix || code=$?
          [ "$code" -le 2 ]
      - run: ordeal/ordeal gate store/matrix --policy ordeal-policy.yaml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ordeal
          path: |
            store/matrix
            !store/**/nodes/*/store/**
