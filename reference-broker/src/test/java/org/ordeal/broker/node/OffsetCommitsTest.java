package org.ordeal.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Replica;

class OffsetCommitsTest {
  private static final AppendOutcome REFUSED =
      new AppendOutcome.NotStored(Cause.NOT_LEADER, "Member n1 leads.");

  private final List<List<ConsumerOffset>> entries = new ArrayList<>();
  private final CompletableFuture<AppendOutcome> first = new CompletableFuture<>();

  /** The first entry waits for {@link #first}, the second is refused, later ones are done. */
  private final OffsetCommits commits =
      new OffsetCommits(
          (Replica)
              Proxy.newProxyInstance(
                  Replica.class.getClassLoader(),
                  new Class<?>[] {Replica.class},
                  (_, _, arguments) -> {
                    @SuppressWarnings("unchecked") // nothing else is called
                    var offsets = (List<ConsumerOffset>) arguments[0];
                    entries.add(offsets);
                    return switch (entries.size()) {
                      case 1 -> first;
                      case 2 -> CompletableFuture.completedFuture(REFUSED);
                      default -> CompletableFuture.completedFuture(AppendOutcome.DONE);
                    };
                  }));

  private CompletableFuture<AppendOutcome> commit(int queueId, long offset) {
    return commits.commit(new ConsumerOffset("group", "topic", queueId, offset));
  }

  @Test
  void shouldTellARefusalToAllWhoWaitedForTheEntry() throws Exception {
    var alone = commit(0, 1);
    var many = new ArrayList<CompletableFuture<AppendOutcome>>();
    for (int i = 1; i <= 1500; i++) {
      many.add(commit(i, 1));
    }
    first.complete(AppendOutcome.DONE);
    assertThat(alone.get(10, TimeUnit.SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
    for (var each : many) {
      assertThat(each.get(10, TimeUnit.SECONDS)).isEqualTo(REFUSED);
    }
    assertThat(commit(0, 2).get(10, TimeUnit.SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
  }

  @Test
  void shouldCommitTheNewestOfSeveralOffsetsOfOneQueue() throws Exception {
    var _ = commit(0, 1);
    var _ = commit(1, 5);
    var last = commit(1, 6);
    first.complete(AppendOutcome.DONE);
    assertThat(last.get(10, TimeUnit.SECONDS)).isEqualTo(REFUSED);
    assertThat(entries.get(1)).containsExactly(new ConsumerOffset("group", "topic", 1, 6));
  }

  @Test
  void shouldCommitTheOffsetsOfAllQueues() throws Exception {
    var _ = commit(0, 1);
    var _ = commit(1, 5);
    var last = commit(2, 6);
    first.complete(AppendOutcome.DONE);
    assertThat(last.get(10, TimeUnit.SECONDS)).isEqualTo(REFUSED);
    assertThat(entries.get(1)).extracting(ConsumerOffset::queueId).containsExactly(1, 2);
  }
}
