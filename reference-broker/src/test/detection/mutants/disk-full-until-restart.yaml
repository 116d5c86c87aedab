summary: A member whose disk was full once never clears that state, so it refuses all writes whenever it leads, until it is restarted.
promise: A broker takes messages again when its disk has room.
anomalies: [unrecovered, not-serving]
from: ["alibaba/rocketmq#331", rocketmq#2398]
code:
  edits:
    - file: org/ordeal/store/SpaceWait.java
      find: |
        LOG.warn("There is room on the disk again: appending goes on.");
        waiting = false;
      replace: |
        org.ordeal.mutants.Reached.mark();
