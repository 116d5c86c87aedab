summary: A follower that lags tells a consumer that its offset is illegal, and moves it back to its own end of the queue.
promise: A consumer keeps its position when it pulls from a follower.
anomalies: [group-offset-regression, redelivered]
from: ["alibaba/rocketmq#210", rocketmq#2181]
code:
  edits:
    - file: PullHandler.java
      find: |
        case OFFSET_BEYOND_END ->
            leading ? ResponseCode.PULL_OFFSET_MOVED : ResponseCode.PULL_RETRY_IMMEDIATELY;
      replace: |
        case OFFSET_BEYOND_END -> {
          if (!leading) {
            org.ordeal.mutants.Reached.mark();
          }
          yield ResponseCode.PULL_OFFSET_MOVED;
        }
  proof: org.ordeal.broker.ConsumerPositionTest#shouldNotMoveAConsumerThatIsAheadOfAFollower
