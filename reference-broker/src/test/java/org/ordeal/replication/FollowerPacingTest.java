package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowerPacingTest {
  private static final long COMMITTED = 10;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Semaphore timerMayRun = new Semaphore(0);
  private final FollowerPacing pacing = new FollowerPacing(timer, () -> COMMITTED);
  private final List<Long> shown = new CopyOnWriteArrayList<>();

  @BeforeEach
  void holdTheTimer() {
    timer.execute(timerMayRun::acquireUninterruptibly);
  }

  @AfterEach
  void stopTheTimer() {
    timerMayRun.release();
    timer.shutdownNow();
  }

  private void answer(long index, @Nullable Throwable failure) {
    var request =
        AppendEntriesRequest.newBuilder()
            .setPrevLogIndex(index - 1)
            .addEntries(EntryMeta.newBuilder().setTerm(1).setType(EntryType.ENTRY_TYPE_DATA))
            .buildPartial();
    var callback =
        new InvokeCallback() {
          @Override
          public void complete(Object answer, Throwable cause) {
            shown.add(index);
          }

          @Override
          public Executor executor() {
            return Runnable::run;
          }
        };
    pacing.pace(request, callback).complete("answer", failure);
  }

  @Test
  void shouldHoldAnswersForCommittedEntriesUntilTheTimerRuns() {
    answer(COMMITTED - 1, null);
    answer(COMMITTED, null);
    assertThat(shown).isEmpty();

    timerMayRun.release();
    await().until(() -> shown.equals(List.of(COMMITTED - 1, COMMITTED)));
  }

  @Test
  void shouldShowAnAnswerThatACommitWaitsForAtOnceAndInOrder() {
    answer(COMMITTED, null);
    answer(COMMITTED + 1, null);

    assertThat(shown).containsExactly(COMMITTED, COMMITTED + 1);
  }

  @Test
  void shouldShowAFailureAtOnce() {
    answer(COMMITTED, new IOException("The connection has ended."));

    assertThat(shown).containsExactly(COMMITTED);
  }
}
