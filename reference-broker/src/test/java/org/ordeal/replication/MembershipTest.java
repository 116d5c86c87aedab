package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.ReplicaConfig.Flush;

class MembershipTest {
  private static final PeerId PEER = new PeerId("127.0.0.1", 1);

  @Test
  void shouldAppendNothingWhereAChangeEndsAtOnce() throws Exception {
    var nudges = new AtomicInteger();
    var done =
        Membership.changed(
            (peer, closure) -> closure.run(Status.OK()), PEER, nudges::incrementAndGet);
    var refused =
        Membership.changed(
            (peer, closure) -> closure.run(new Status(RaftError.EBUSY, "Doing another change.")),
            PEER,
            nudges::incrementAndGet);
    assertThat(done).isInstanceOf(AppendOutcome.Appended.class);
    assertThat(refused).isInstanceOf(AppendOutcome.NotStored.class);
    assertThat(nudges).hasValue(0);
  }

  /** {@link RoleBoard} hears of the end of a leadership after JRaft's own node. */
  @Test
  void shouldNameNoFollowersWhereTheNodeHasJustSteppedDown(@TempDir Path root) throws IOException {
    var members = Drafts.members(3);
    var config = Drafts.config(root, members, "n0", Flush.SYNC, 1 << 20);
    var roles = new RoleBoard("n0", PeerId::toString);
    roles.leads(1);
    var steppedDown = new NodeImpl("G", PEER);
    var membership =
        new Membership(
            config,
            roles,
            () -> CompletableFuture.completedFuture(new ReadBarrier.Confirmed(0)),
            () -> steppedDown,
            null,
            null,
            () -> {});
    assertThat(membership.liveFollowers()).isEmpty();
    assertThat(membership.members()).isEmpty();
  }
}
