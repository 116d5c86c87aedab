summary: A member notes a snapshot as installed before it replaces its log, so a crash in between leaves a store that is neither the old one nor the new one.
promise: A member that crashes while it installs a snapshot starts again and catches up.
anomalies: [unrecovered, not-serving, lost, truncated, divergence, forgotten, gone-after-restart]
from: [camunda#12754, camunda#10463]
code:
  edits:
    - file: org/ordeal/replication/state/SnapshotInstall.java
      find: |
        var content = disk.readAll(marker);
      replace: |
        var content = disk.readAll(marker);
        var installed = config.directory().resolve("installed");
        if (content == null && disk.exists(installed)) {
          org.ordeal.mutants.Reached.mark();
          disk.delete(installed);
        }
    - file: org/ordeal/replication/state/SnapshotInstall.java
      find: |
        cut(disk, copied, options, index);
      replace: |
        cut(disk, copied, options, index);
        disk.rename(marker, installed);
        disk.forceDirectory(config.directory());
        marker = installed;
  proof: org.ordeal.replication.state.SnapshotInstallTest#shouldHaveTheOldLogOrTheNewOneWhateverStepThePowerGoesAt
