package org.ordeal.mutants;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Replica;

/**
 * Keeps the committed offsets of consumer groups in the leader's memory, and writes them to the log
 * every five seconds only, as Apache's broker does with its file.
 */
public final class LazyOffsetsReplica extends ForwardingReplica {
  private static final long PERIOD_SECONDS = 5;

  private record Key(String group, String topic, int queueId) {}

  private final Map<Key, ConsumerOffset> unwritten = new LinkedHashMap<>();
  private boolean scheduled;
  private long term = -1;

  public LazyOffsetsReplica(Replica real) {
    super(real);
  }

  private static boolean ofClients(ConsumerOffset offset) {
    return !offset.group().startsWith("CID_RMQ_SYS_");
  }

  /** Drops the memory of an earlier term. */
  private void forgetAfterElection() {
    var now = real.role().term();
    if (now != term) {
      term = now;
      unwritten.clear();
    }
  }

  @Override
  public synchronized CompletableFuture<AppendOutcome> commitOffsets(List<ConsumerOffset> offsets) {
    if (offsets.isEmpty()
        || !real.role().leads()
        || !offsets.stream().allMatch(LazyOffsetsReplica::ofClients)) {
      return real.commitOffsets(offsets);
    }
    forgetAfterElection();
    Reached.mark();
    offsets.forEach(
        each -> unwritten.put(new Key(each.group(), each.topic(), each.queueId()), each));
    if (!scheduled) {
      scheduled = true;
      CompletableFuture.delayedExecutor(PERIOD_SECONDS, TimeUnit.SECONDS).execute(this::write);
    }
    return CompletableFuture.completedFuture(AppendOutcome.DONE);
  }

  private synchronized void write() {
    scheduled = false;
    forgetAfterElection();
    if (real.role().leads() && !unwritten.isEmpty()) {
      var _ = real.commitOffsets(List.copyOf(unwritten.values()));
    }
  }

  @Override
  public synchronized long consumerOffset(String group, String topic, int queueId) {
    forgetAfterElection();
    var known = unwritten.get(new Key(group, topic, queueId));
    return known == null ? real.consumerOffset(group, topic, queueId) : known.offset();
  }

  @Override
  public synchronized String consumerMetadata(String group, String topic, int queueId) {
    forgetAfterElection();
    var known = unwritten.get(new Key(group, topic, queueId));
    return known == null ? real.consumerMetadata(group, topic, queueId) : known.metadata();
  }
}
