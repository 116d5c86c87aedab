version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      libraries: { patterns: ["*"], update-types: [minor, patch] }
    ignore:
      # The tests need these exact releases.
      - dependency-name: "org.apache.rocketmq:*"
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule: { interval: monthly }
