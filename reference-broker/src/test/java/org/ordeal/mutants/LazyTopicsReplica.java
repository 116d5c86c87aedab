package org.ordeal.mutants;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.DataVersion;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.TopicConfig;

/**
 * Tells the other members of a new topic five seconds later, as slaves of Apache's broker learn of
 * them.
 */
public final class LazyTopicsReplica extends ForwardingReplica {
  private static final long DELAY_SECONDS = 5;

  private final Map<String, TopicConfig> untold = new LinkedHashMap<>();
  private long created;

  public LazyTopicsReplica(Replica real) {
    super(real);
  }

  @Override
  public synchronized CompletableFuture<AppendOutcome> putTopic(TopicConfig topic) {
    if (!real.role().leads()) {
      return real.putTopic(topic);
    }
    Reached.mark();
    created++;
    untold.put(topic.topicName(), topic);
    CompletableFuture.delayedExecutor(DELAY_SECONDS, TimeUnit.SECONDS).execute(() -> tell(topic));
    return CompletableFuture.completedFuture(AppendOutcome.DONE);
  }

  private synchronized void tell(TopicConfig topic) {
    if (untold.remove(topic.topicName(), topic) && real.role().leads()) {
      var _ = real.putTopic(topic);
    }
  }

  @Override
  public synchronized CompletableFuture<AppendOutcome> deleteTopic(String topic) {
    untold.remove(topic);
    return real.deleteTopic(topic);
  }

  @Override
  public synchronized Map<String, TopicConfig> topics() {
    if (untold.isEmpty() || !real.role().leads()) {
      return real.topics();
    }
    var all = new HashMap<>(real.topics());
    all.putAll(untold);
    return all;
  }

  @Override
  public synchronized DataVersion topicVersion() {
    var version = real.topicVersion();
    return new DataVersion(
        version.stateVersion(), version.timestampMillis(), version.counter() + created);
  }
}
