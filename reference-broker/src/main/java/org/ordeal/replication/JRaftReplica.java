package org.ordeal.replication;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.CommittedGuard.Contradiction;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.DataVersion;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaStatus;
import org.ordeal.replication.api.RoleView;
import org.ordeal.replication.api.SubscriptionGroup;
import org.ordeal.replication.api.TopicConfig;
import org.ordeal.replication.state.Housekeeping;
import org.ordeal.replication.state.MessageReader;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.replication.state.ReplicatedTables;
import org.ordeal.replication.state.TableChange;
import org.ordeal.store.ConsumeQueue;
import org.ordeal.store.ConsumeQueue.Unit;
import org.ordeal.store.Disk;
import org.ordeal.store.LogPeer;
import org.ordeal.store.StoreFormat;
import org.ordeal.store.UnrepairedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member of a group that JRaft keeps in agreement, or a broker without peers. */
final class JRaftReplica implements Replica {
  private static final Logger LOG = LoggerFactory.getLogger(JRaftReplica.class);

  private final ReplicaConfig config;
  private final StoreLock lock;
  private final RoleBoard roles;
  private final ReplicaStore store;
  private final Housekeeping housekeeping;
  private final ReplicaMachine machine;

  /** Is never started in a broker without peers. */
  private final RaftGroup group;

  private final Sequencer sequencer;
  private final @Nullable PeerCalls calls;
  private final Membership membership;
  private final List<ArrivalListener> arrivals;
  private final PendingAppends appends;
  private final LogRollback rollback;
  private final Healing healing;
  private volatile boolean started;
  private volatile boolean closed;

  JRaftReplica(ReplicaConfig config, Disk disk) throws IOException {
    this.config = config;
    RaftGroup.selfOf(config);
    this.arrivals = new CopyOnWriteArrayList<>();
    this.roles = new RoleBoard(config.self(), peer -> RaftGroup.idOf(config, peer));
    this.lock = StoreLock.take(config);
    var alone = config.members().size() == 1;
    this.calls = alone ? null : new PeerCalls();
    try {
      StoreFormat.upgrade(disk, config.directory(), config.commitLogDirectory());
      var identity = alone ? null : Identity.open(disk, config);
      var peers = calls == null ? List.<LogPeer>of() : PeerCopies.of(config, calls);
      this.store =
          identity == null
              ? new ReplicaStore(disk, config, arrivals, this::storeFailed)
              : DamagedStore.open(
                  disk,
                  config,
                  identity,
                  onDamage ->
                      new ReplicaStore(disk, config, arrivals, this::storeFailed, peers, onDamage));
      this.housekeeping = new Housekeeping(config, store);
      this.machine =
          new ReplicaMachine(store, roles, housekeeping.executor(), this::leadershipResumed);
      var logStorage =
          new RaftLogStorage(store, config.storage().flush() == ReplicaConfig.Flush.SYNC);
      this.group = new RaftGroup(config, store, machine, logStorage, roles);
      var solo = alone ? new SoloSequencer(config, store, logStorage, machine, roles) : null;
      this.sequencer = solo == null ? group : solo;
      this.appends = new PendingAppends(config, store, roles, housekeeping, sequencer::submit);
      this.rollback = new LogRollback(config.self(), store, roles, housekeeping.executor());
      this.membership =
          new Membership(
              config, roles, this::readBarrier, this::raftNode, identity, calls, this::nudge);

      this.healing = new Healing(store, group, roles, identity, config.clock());
      if (solo != null) {
        solo.start();
      } else if (identity != null && calls != null) {
        var admission = new Admission(config, identity, calls, roles);
        group.listen(admission, membership, this::contradicted);
      }
    } catch (IOException | RuntimeException e) {
      if (calls != null) {
        calls.close();
      }
      lock.close();
      throw e;
    }
    try {
      healing.start();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    started = true;
    var early = roles.view().failure();
    if (early != null) {
      haltRaft(early);
    }
    housekeeping.start(machine::wantCheckpoint, sequencer::compact, this::transferAfterStall);
  }

  /** Returns JRaft's node; null while this member does not take part. */
  @Nullable Node raftNode() {
    return group.node();
  }

  /** Returns whether the others know this member with another store. */
  boolean wasRefused() {
    return group.wasRefused();
  }

  /** Returns the members whose answer this one has awaited since its start. */
  List<String> awaitedPeers() {
    return group.awaitedPeers();
  }

  /** Returns the node for requests that only a leader makes. */
  private Node leadersNode() {
    var node = group.node();
    if (node == null) {
      throw new IllegalStateException("JRaft does not run.");
    }
    return node;
  }

  // --- failure

  private void storeFailed(IOException cause) {
    if (closed) {
      return;
    }
    var why = "The store has failed and takes no more writes: " + cause.getMessage();
    if (cause instanceof UnrepairedException damage) {
      if (calls == null) {
        return; // Nobody has a copy. JRaft halts if it needs more of the entry than its term.
      }
      healing.suspend(damage);
    }
    roles.failed(why);
    if (started) {
      haltRaft(why);
    }
  }

  /**
   * Has JRaft step down; on a thread of its own, since the caller may hold what JRaft waits for.
   */
  private void haltRaft(String why) {
    var running = group.node();
    Thread.startVirtualThread(
        () -> {
          var error = new RaftException(ErrorType.ERROR_TYPE_LOG, RaftError.EIO, "%s", why);
          if (running instanceof NodeImpl node) {
            node.onError(error);
          }
        });
  }

  private void contradicted(Contradiction first) {
    rollback.begin(group, first);
  }

  private void leadershipResumed() {
    Thread.startVirtualThread(
        () -> {
          if (group.node() instanceof NodeImpl node) {
            ForgottenPeers.resume(node);
          }
        });
  }

  private void transferAfterStall() {
    if (roles.view().leads() && config.members().size() > 1) {
      Thread.startVirtualThread(
          () ->
              LOG.warn(
                  "Handing leadership over, since the disk does not answer: {}",
                  leadersNode().transferLeadershipTo(PeerId.ANY_PEER)));
    }
  }

  // --- writing

  @Override
  public CompletableFuture<AppendOutcome> append(List<MessageDraft> messages) {
    return appends.append(messages);
  }

  @Override
  public AppendOutcome.@Nullable NotStored refusalOfSends() {
    return appends.refusalOfSends();
  }

  @Override
  public CompletableFuture<AppendOutcome> putTopic(TopicConfig topic) {
    return appends.submit(now -> new TableChange.PutTopic(now, topic));
  }

  @Override
  public CompletableFuture<AppendOutcome> deleteTopic(String topic) {
    return appends.submit(now -> new TableChange.DeleteTopic(now, topic));
  }

  @Override
  public CompletableFuture<AppendOutcome> putSubscriptionGroup(SubscriptionGroup subscription) {
    return appends.submit(now -> new TableChange.PutGroup(now, subscription));
  }

  @Override
  public CompletableFuture<AppendOutcome> deleteSubscriptionGroup(
      String name, boolean withOffsets) {
    return appends.submit(now -> new TableChange.DeleteGroup(now, name, withOffsets));
  }

  @Override
  public CompletableFuture<AppendOutcome> commitOffsets(List<ConsumerOffset> offsets) {
    return appends.submit(now -> new TableChange.CommitOffsets(now, List.copyOf(offsets)));
  }

  /** Appends an entry that changes nothing. */
  private void nudge() {
    var _ = commitOffsets(List.of());
  }

  // --- reading

  @Override
  public CompletableFuture<ReadBarrier> readBarrier() {
    return roles.view().leads() ? caughtUp() : notLeader();
  }

  @Override
  public CompletableFuture<ReadBarrier> caughtUp() {
    return closed ? notLeader() : sequencer.caughtUp();
  }

  private CompletableFuture<ReadBarrier> notLeader() {
    return CompletableFuture.completedFuture(new ReadBarrier.NotLeader(roles.view().leader()));
  }

  @Override
  public Fetch fetch(
      String topic, int queueId, long offset, int maxMessages, int maxBytes, TagFilter filter) {
    try {
      return reading(reader -> reader.fetch(topic, queueId, offset, maxMessages, maxBytes, filter));
    } catch (UncheckedIOException e) {
      var cause = Objects.requireNonNull(e.getCause());
      if (!(cause instanceof UnrepairedException)) {
        storeFailed(cause); // The disk reports errors: another member should lead.
      }
      return new Fetch(
          Fetch.Status.DAMAGED,
          new byte[0],
          0,
          offset,
          minOffset(topic, queueId),
          maxOffset(topic, queueId));
    }
  }

  private void ensureOpen() {
    if (closed) {
      throw new IllegalStateException("The replica " + config.self() + " is closed.");
    }
  }

  private @Nullable ConsumeQueue queue(String topic, int queueId) {
    ensureOpen();
    return store.applied().queue(topic, queueId);
  }

  @Override
  public long minOffset(String topic, int queueId) {
    var queue = queue(topic, queueId);
    return queue == null ? 0 : queue.minOffset();
  }

  @Override
  public long maxOffset(String topic, int queueId) {
    var queue = queue(topic, queueId);
    return queue == null ? 0 : queue.maxOffset();
  }

  /** A read that is repeated where its files were replaced or deleted meanwhile. */
  private interface DiskRead<T> {
    T read(MessageReader reader) throws IOException;
  }

  private <T> T reading(DiskRead<T> read) {
    ensureOpen();
    var files = store.files();
    var deletions = store.deletions();
    try {
      return read.read(files.reader());
    } catch (IOException e) {
      if (store.replaced(files) || store.deletions() != deletions) {
        return reading(read);
      }

      throw new UncheckedIOException(e);
    }
  }

  @Override
  public long offsetByTime(String topic, int queueId, long storeTimestampMillis) {
    var queue = queue(topic, queueId);
    return queue == null ? 0 : reading(reader -> reader.offsetByTime(queue, storeTimestampMillis));
  }

  @Override
  public long storeTimeAt(String topic, int queueId, long offset) {
    var queue = queue(topic, queueId);
    return queue == null ? -1 : reading(reader -> reader.storeTimeAt(queue, offset));
  }

  @Override
  public long earliestStoreTime() {
    return reading(_ -> store.applied().earliestStoreTime());
  }

  @Override
  public long[] tags(String topic, int queueId, long offset, int max) {
    var queue = queue(topic, queueId);
    return queue == null
        ? new long[0]
        : reading(_ -> queue.read(offset, max).stream().mapToLong(Unit::tag).toArray());
  }

  @Override
  @SuppressWarnings(
      "NullAway") // T is nullable here, which NullAway cannot say of a method's variable.
  public byte @Nullable [] messageAt(long commitLogOffset) {
    return reading(reader -> reader.messageAt(commitLogOffset));
  }

  @Override
  public List<byte[]> messagesByKey(
      String topic, String key, int maxMessages, long beginMillis, long endMillis) {
    return reading(reader -> reader.byKey(topic, key, maxMessages, beginMillis, endMillis));
  }

  private ReplicatedTables tables() {
    return store.applied().tables();
  }

  @Override
  public Map<String, TopicConfig> topics() {
    return tables().topics();
  }

  @Override
  public DataVersion topicVersion() {
    return tables().topicVersion();
  }

  @Override
  public Map<String, SubscriptionGroup> subscriptionGroups() {
    return tables().groups();
  }

  @Override
  public DataVersion subscriptionGroupVersion() {
    return tables().groupVersion();
  }

  @Override
  public long consumerOffset(String consumerGroup, String topic, int queueId) {
    return tables().offset(consumerGroup, topic, queueId);
  }

  @Override
  public String consumerMetadata(String consumerGroup, String topic, int queueId) {
    return tables().metadata(consumerGroup, topic, queueId);
  }

  @Override
  public List<ConsumerOffset> consumerOffsets() {
    return tables().offsets();
  }

  @Override
  public DataVersion consumerOffsetVersion() {
    return tables().offsetVersion();
  }

  // --- who leads

  @Override
  public RoleView role() {
    return roles.view();
  }

  @Override
  public void onRoleChange(Consumer<RoleView> listener) {
    roles.listen(listener);
  }

  @Override
  public void onArrival(ArrivalListener listener) {
    arrivals.add(listener);
  }

  // --- administration

  @Override
  public void tidy() {
    housekeeping.tidy();
  }

  @Override
  public CompletableFuture<AppendOutcome> transferLeadership(@Nullable String member) {
    return membership.transferLeadership(member);
  }

  @Override
  public CompletableFuture<AppendOutcome> addMember(Member member) {
    return membership.add(member);
  }

  @Override
  public CompletableFuture<AppendOutcome> removeMember(String member) {
    return membership.remove(member);
  }

  @Override
  public List<Member> members() {
    return membership.members();
  }

  @Override
  public ReplicaStatus status() {
    var log = store.log();
    var refusal = refusalOfSends();
    return new ReplicaStatus(
        roles.view(),
        log.firstIndex(),
        log.lastIndex(),
        sequencer.committedIndex(),
        store.applied().appliedIndex(),
        log.minPosition(),
        log.maxPosition(),
        log.stablePosition(),
        housekeeping.diskUsed(),
        refusal == null || refusal.cause() == Cause.NOT_LEADER ? null : refusal.reason(),
        membership.liveFollowers());
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    appends.refuse();
    store.space().stop();
    healing.close();
    var leading = group.node();
    if (leading != null && roles.view().leads() && config.members().size() > 1) {
      leading.transferLeadershipTo(PeerId.ANY_PEER);
    }
    sequencer.close();
    if (calls != null) {
      calls.close();
    }
    housekeeping.close();
    appends.end();
    if (roles.view().failure() == null) {
      var files = store.files();
      store.checkpoint(files, files.applied().image()); // JRaft applies no more.
    }
    try {
      store.close();
    } catch (IOException e) {
      LOG.warn("Closing the store failed: {}", e.toString());
    }
    lock.close();
    roles.closed();
  }
}
