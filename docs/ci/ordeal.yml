# Copy this to .github/workflows/ of your broker's repository: it tests the broker with Ordeal every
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
      # Build your broker here. Apache's build puts its version into the names of two folders.
      - run: mvn -B -Prelease-all -DskipTests clean install # with the JDK that your broker needs
      - run: ln -sfnT distribution/target/rocketmq-*/rocketmq-*/ candidate
      # Replace OWNER by the GitHub user or organization that has your copy of Ordeal:
      # for https://github.com/acme/ordeal, write acme/ordeal@main. A commit hash in place of main pins the version.
      - uses: OWNER/ordeal@main
        with:
          system: dist:candidate # your build, unpacked
          baseline: rocketmq:5.5.1 # your last release
          only: "*" # with the nightly rules; stage-1 takes a few minutes, for pull requests
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ordeal
          path: |
            ordeal-store
            !ordeal-store/**/nodes/*/store/**
