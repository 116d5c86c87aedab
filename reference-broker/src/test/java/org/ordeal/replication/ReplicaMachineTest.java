package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.SimulatedDisk;

class ReplicaMachineTest {
  @Test
  void shouldLeadAgainAfterAFailedLeadershipTransfer(@TempDir Path root) throws IOException {
    var config = Drafts.config(root, Drafts.members(3), "n0", Flush.SYNC, 2000);
    try (var store = new ReplicaStore(new SimulatedDisk(), config, List.of(), _ -> {})) {
      var roles = new RoleBoard("n0", String::valueOf);
      var machine = new ReplicaMachine(store, roles, Runnable::run, () -> {});
      machine.onLeaderStart(2);
      machine.onLeaderStop(Status.OK());
      machine.onLeaderStart(2);
      assertThat(roles.view().leads()).isTrue();
    }
  }
}
