package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.state.Housekeeping;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.SimulatedDisk;

class PendingAppendsTest {
  @Test
  void shouldNotCountFailedAppendsAsInFlight(@TempDir Path root) throws Exception {
    var config = Drafts.config(root, Drafts.members(1), "n0", Flush.SYNC, 1 << 20);
    var roles = new RoleBoard("n0", _ -> "n0");
    roles.leads(1);
    try (var store = new ReplicaStore(new SimulatedDisk(), config, List.of(), _ -> {});
        var housekeeping = new Housekeeping(config, store)) {
      var appends =
          new PendingAppends(
              config,
              store,
              roles,
              housekeeping,
              (_, _, _) -> {
                throw new IllegalStateException("Refused by the test.");
              });
      var large = List.of(Drafts.draft("T", 0, "x".repeat(1 << 20)));
      for (var i = 0; i < 20; i++) {
        var refusal = (AppendOutcome.NotStored) appends.append(large).join();
        assertThat(refusal.cause()).isEqualTo(AppendOutcome.Cause.UNAVAILABLE);
      }
    }
  }
}
