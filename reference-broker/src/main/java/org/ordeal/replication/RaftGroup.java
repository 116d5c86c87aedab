package org.ordeal.replication;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.CommittedGuard.Contradiction;
import org.ordeal.replication.PeerSurvey.Progress;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.replication.state.StateImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's node with our storages, and the server that its peers talk to ({@link PeerServer}).
 *
 * <p>Peers are names: bolt resolves one when it connects, so each process may have its own view of
 * where a peer is. The server listens on the address of this member's own name only.
 */
final class RaftGroup implements Sequencer {
  private static final Logger LOG = LoggerFactory.getLogger(RaftGroup.class);
  private static final int CLOSE_SECONDS = 10;
  private static final int BARRIER_TIMEOUT_MILLIS = 3_000;

  /** Half of JRaft's default: heartbeats are most of the work of a group that only serves reads. */
  private static final int HEARTBEATS_IN_A_TIMEOUT = 5;

  private static final byte[] NO_CONTEXT = {};

  /** Tells the committed index without the node's lock. */
  private static final VarHandle BALLOTS = ForgottenPeers.field("ballotBox", BallotBox.class);

  private final ReplicaConfig config;
  private final ReplicaStore store;
  private final ReplicaMachine machine;
  private final RaftLogStorage logStorage;
  private final RoleBoard roles;
  private final PeerId self;
  private final ElectionGuard elections;
  private @Nullable BoltRpcServer server;
  private @Nullable ExecutorService rpcThreads;
  private @Nullable Admission admission;
  private @Nullable CommittedGuard guard;
  private volatile @Nullable VoteFile votes;
  private volatile @Nullable Node node;
  private List<Member> firstMembers = List.of();
  private boolean closed;

  /** True if JRaft's threads have ended at the last {@link #shutDown}. */
  private boolean stopped;

  RaftGroup(
      ReplicaConfig config,
      ReplicaStore store,
      ReplicaMachine machine,
      RaftLogStorage logStorage,
      RoleBoard roles)
      throws IOException {
    this.config = config;
    this.store = store;
    this.machine = machine;
    this.logStorage = logStorage;
    this.roles = roles;
    this.self = peer(selfOf(config));
    this.elections = new ElectionGuard(config.elections(), System::nanoTime);
  }

  static PeerId peer(Member member) {
    return new PeerId(member.host(), member.port());
  }

  /** This member's entry of the configuration. */
  static Member selfOf(ReplicaConfig config) throws IOException {
    return config.members().stream()
        .filter(member -> member.id().equals(config.self()))
        .findFirst()
        .orElseThrow(
            () ->
                new IOException(
                    "The group %s has no member %s among %s."
                        .formatted(config.group(), config.self(), config.members())));
  }

  @Override
  public void submit(ByteBuffer entry, PendingAppend append, long term) {
    var running = node;
    if (running == null) {
      throw new IllegalStateException("JRaft does not run.");
    }
    running.apply(new Task(entry, append, term));
  }

  @Override
  public CompletableFuture<ReadBarrier> caughtUp() {
    var running = node;
    if (running == null) {
      return CompletableFuture.completedFuture(new ReadBarrier.NotLeader(roles.view().leader()));
    }
    var result = new CompletableFuture<ReadBarrier>();
    running.readIndex(
        ReadOnlyOption.ReadOnlySafe,
        NO_CONTEXT,
        new ReadIndexClosure(BARRIER_TIMEOUT_MILLIS) {
          @Override
          public void run(Status status, long index, byte[] context) {
            result.complete(barrier(status, index));
          }
        });
    return result;
  }

  private ReadBarrier barrier(Status status, long index) {
    if (status.isOk()) {
      return new ReadBarrier.Confirmed(index);
    }
    var view = roles.view();
    return view.leads()
        ? new ReadBarrier.Failed("Leadership was not confirmed: " + status.getErrorMsg())
        : new ReadBarrier.NotLeader(view.leader());
  }

  @Override
  public long committedIndex() {
    var running = node;
    return running == null ? 0 : running.getLastCommittedIndex();
  }

  @Override
  public boolean compact(StateImage snapshot) {
    if (node instanceof NodeImpl running) {
      RaftSnapshots.compact(running, snapshot);
      return true;
    }
    return false;
  }

  /**
   * Listens for the peers, since the port may be taken.
   *
   * @param contradicted told of the first entry that this member knows to be committed and its
   *     leader has another one for; must not wait
   * @throws IOException with a message
   */
  void listen(Admission admission, Membership membership, Consumer<Contradiction> contradicted)
      throws IOException {
    try {
      this.admission = admission;
      rpcThreads = PeerServer.threads(config.self());
      guard = new CommittedGuard(rpcThreads, store, elections, this::term, contradicted);
      server =
          PeerServer.listen(
              selfOf(config),
              rpcThreads,
              guard,
              elections,
              asked -> answer(admission, membership, asked));

    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts the node as soon as this store may take part. */
  void join() throws IOException {
    var logged = store.checkpoints().members(store.log());
    var members =
        logged.isEmpty() ? config.members().stream().map(RaftGroup::peer).toList() : logged;
    Objects.requireNonNull(admission)
        .begin(this::startMember, members.stream().filter(member -> !member.equals(self)).toList());
  }

  private PeerMessage answer(Admission admission, Membership membership, PeerMessage asked) {
    if (!asked.group().equals(config.group())) {
      return admission.refusal("This is a member of %s.".formatted(config.group()));
    }
    return switch (asked.kind()) {
      case ASK -> admission.answer(asked, () -> progress(admission));
      case TAKE_IN -> membership.takeIn(asked);
      case ADMIT -> admission.admit(asked);
      case RECORDS, BASE ->
          PeerCopies.answer(
              asked, store, node instanceof NodeImpl running && running.isLeader(false));
      case KNOWN, WAIT, MEMBER, COPY -> admission.refusal("That is no question.");
    };
  }

  /** Returns how far this member is, for the {@link PeerSurvey} of another. */
  private Progress progress(Admission admission) throws IOException {
    var known = votes;
    if (known == null) {
      known = voteFile();
      var _ = known.isIntact(); // Reads the term.
    }
    var log = store.log();
    var last = new LogId(log.lastIndex(), log.lastTerm());
    if (node instanceof NodeImpl running && running.isLeader(false)) {
      try { // Followers may acknowledge entries that the leader's disk does not have yet.
        last = new LogId(running.getLastLogIndex(), known.getTerm());
      } catch (IllegalStateException e) {
        LOG.debug("JRaft has just stopped, so the log on disk counts.");
      }
    } else if (!admission.mayLead()) {
      // Nobody could get the rest of this log, and no client has been told of it.
      last = new LogId(store.applied().appliedIndex(), store.applied().appliedTerm());
    }
    return new Progress(known.getTerm(), last);
  }

  private VoteFile voteFile() {
    return new VoteFile(
        store.disk(), config.directory().resolve(VoteFile.NAME), store.log().lastTerm(), false);
  }

  private void startMember(List<Member> first, boolean founding, Progress others)
      throws IOException {
    var vote = voteFile();
    if (vote.isIntact()) {
      vote.abstain(others.term(), self);
    }
    elections.require(others.log());
    startNode(first);
    var started = node;
    if (founding && started != null && first.getFirst().id().equals(config.self())) {
      FirstElection.hasten(started);
    }
  }

  /** The newest term that this member has written down. */
  long term() {
    var known = votes;
    return known == null ? 0 : known.getTerm();
  }

  /** Work that is done while JRaft does not run. */
  interface Repair {
    void run() throws IOException;
  }

  /**
   * Stops JRaft, does something to the store, and starts it again; unless this is closing.
   *
   * @throws IOException also where JRaft did not stop: nothing was done then, and it stays stopped
   */
  synchronized void restart(Repair repair) throws IOException {
    if (!stop()) {
      return;
    }
    repair.run();
    startNode(firstMembers);
    if (guard != null) {
      guard.rolledBack();
    }
  }

  /** Stops JRaft, and keeps it from starting until the next {@link #join}. */
  void leave() throws IOException {
    Objects.requireNonNull(admission).suspend();
    stop();
  }

  /** Stops JRaft, and returns whether it was running. */
  private synchronized boolean stop() throws IOException {
    if (closed || shutDown() == null) {
      return false;
    }
    NodeManager.getInstance().removeAddress(self.getEndpoint());
    node = null;
    if (!stopped) {
      throw new IOException("JRaft did not stop within %d s.".formatted(CLOSE_SECONDS));
    }
    return true;
  }

  private synchronized void startNode(List<Member> first) throws IOException {
    firstMembers = List.copyOf(first);
    var options = options(first);
    NodeManager.getInstance().addAddress(self.getEndpoint());
    try {
      node = RaftServiceFactory.createAndInitRaftNode(raftName(config.group()), self, options);
      var service = (AbstractClientService) ((NodeImpl) node).getRpcService();
      var ballots = (BallotBox) BALLOTS.get((NodeImpl) node);
      ((PeerClient) service.getRpcClient())
          .attach(elections::allows, ballots::getLastCommittedIndex);
    } catch (RuntimeException e) {
      NodeManager.getInstance().removeAddress(self.getEndpoint());
      throw new IOException(
          "JRaft did not start member %s of %s; its log says why.".formatted(self, config.group()),
          e);
    }
  }

  /** JRaft takes letters, digits, - and _ only, RocketMQ other names too, such as a host's. */
  static String raftName(String group) {
    return group.matches("[a-zA-Z][a-zA-Z0-9_-]*")
        ? group
        : "x-" + HexFormat.of().formatHex(group.getBytes(StandardCharsets.UTF_8));
  }

  private NodeOptions options(List<Member> first) {
    var raft = new RaftOptions();
    raft.setSync(config.storage().flush() == ReplicaConfig.Flush.SYNC);
    raft.setSyncMeta(true);
    raft.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
    raft.setMaxElectionDelayMs(
        (int) Math.max(100, config.elections().timeout().toMillis() * 2 / 3));
    raft.setDisruptorBufferSize(8192);
    raft.setMaxLogsInMemoryBytes(32 << 20);
    // Three requests are in flight at most, and later entries gather for the next (FollowerPacing).
    raft.setMaxReplicatorInflightMsgs(2);
    raft.setApplyBatch(128);
    raft.setElectionHeartbeatFactor(HEARTBEATS_IN_A_TIMEOUT);
    raft.setOpenStatistics(false);
    var timeoutMillis = (int) config.elections().timeout().toMillis();
    var options =
        new NodeOptions() {
          // A leader without answers steps down after this time. No read relies on the lease.
          @Override
          public int getLeaderLeaseTimeoutMs() {
            return ElectionGuard.PATIENCE * timeoutMillis;
          }
        };
    options.setElectionTimeoutMs(timeoutMillis);
    options.setFsm(machine);
    options.setInitialConf(new Configuration(first.stream().map(RaftGroup::peer).toList()));
    options.setLogUri(config.commitLogDirectory().toString());
    options.setRaftMetaUri(config.directory().resolve(VoteFile.NAME).toString());
    options.setSnapshotUri(config.directory().resolve("state").toString());
    options.setSnapshotIntervalSecs(0); // See RaftSnapshots.compact.
    // The timers that JRaft makes for a node alone wake a thread each every millisecond.
    options.setSharedElectionTimer(true);
    options.setSharedVoteTimer(true);
    options.setSharedStepDownTimer(true);
    options.setSharedSnapshotTimer(true);
    options.setDisableCli(true);
    options.setEnableMetrics(false);
    options.setRaftOptions(raft);
    options.setServiceFactory(factory());
    return options;
  }

  private JRaftServiceFactory factory() {
    return new DefaultJRaftServiceFactory() {
      @Override
      public LogStorage createLogStorage(String uri, RaftOptions options) {
        return logStorage;
      }

      @Override
      public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        var file = voteFile();
        votes = file;
        return file;
      }

      @Override
      public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new RaftSnapshots(store, config, self.getEndpoint(), options.getRaftOptions());
      }
    };
  }

  /** JRaft's node; null while this member does not take part yet. */
  @Nullable Node node() {
    return node;
  }

  List<String> awaitedPeers() {
    return admission == null ? List.of() : admission.awaitedPeers();
  }

  boolean wasRefused() {
    return admission != null && admission.wasRefused();
  }

  /**
   * The id of a member by its address; the address itself where the configuration does not name it.
   */
  static String idOf(ReplicaConfig config, PeerId peer) {
    return config.members().stream()
        .filter(member -> peer(member).equals(peer))
        .map(Member::id)
        .findFirst()
        .orElse(peer.toString());
  }

  @Override
  public void close() {
    if (admission != null) {
      admission.close();
    }
    Node running;
    synchronized (this) {
      closed = true;
      running = shutDown();
    }
    if (server != null) {
      server.shutdown();
    }
    if (rpcThreads != null) {
      rpcThreads.shutdownNow();
    }
    if (running != null) {
      NodeManager.getInstance().removeAddress(self.getEndpoint());
    }
  }

  private synchronized @Nullable Node shutDown() {
    var running = node;
    if (running == null) {
      return null;
    }
    stopped = false;
    running.shutdown();
    var ended = Thread.ofPlatform().daemon().name("raft-join").start(() -> join(running));
    try {
      ended.join(TimeUnit.SECONDS.toMillis(CLOSE_SECONDS));
      stopped = !ended.isAlive();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return running;
  }

  private static void join(Node node) {
    try {
      node.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
