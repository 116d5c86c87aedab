summary: The mere existence of the lock file counts as the lock, and only a clean stop removes it, so a killed broker never starts again.
promise: A broker starts after a crash without the help of an operator.
anomalies: [unrecovered, not-serving]
from: [openmq#225, context.Orion-LD#740]
code:
  edits:
    - file: org/ordeal/replication/StoreLock.java
      find: |
        private StoreLock() {}
      replace: |
        private final List<Path> made = new ArrayList<>();
        private StoreLock() {}
    - file: org/ordeal/replication/StoreLock.java
      find: |
        var path = directory.resolve(FILE);
      replace: |
        var path = directory.resolve(FILE);
        if (Files.exists(path)) {
          org.ordeal.mutants.Reached.mark();
          throw new IOException("The store in %s is in use by another broker (%s).".formatted(directory, key));
        }
        made.add(path);
    - file: org/ordeal/replication/StoreLock.java
      find: |
        for (var channel : channels) {
      replace: |
        made.forEach(path -> path.toFile().delete());
        for (var channel : channels) {
  proof: org.ordeal.replication.StoreLockTest#shouldTakeALockFileThatACrashHasLeft
