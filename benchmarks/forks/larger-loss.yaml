# No new symptom, but more of one that the release has. benchmarks/gate-series.sh gates it against the release.
release: 5.5.1
forks:
  - name: separated-master-goes-on
    summary: A master that is cut off acknowledges alone until it is replaced, and not only the sends in flight.
    caughtBy: controller
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: asyncPutMessage
        at: call getMinInSyncReplicas
        code: $_ = 1;
