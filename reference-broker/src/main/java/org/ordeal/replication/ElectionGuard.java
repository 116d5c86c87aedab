package org.ordeal.replication;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.ReplicaConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops requests for votes, this member's own and those that it receives, in two cases that JRaft
 * does not know. Refusing a vote is always safe in Raft. Thread-safe.
 *
 * <ul>
 *   <li>The candidate lacks entries that another member had at this member's start. This member may
 *       have acknowledged and forgotten them ({@link PeerSurvey}).
 *   <li>The leader is silent, but its connection is open. A leader that ends closes it; one that
 *       collects garbage on a saturated machine does not, and gets {@link #PATIENCE} timeouts.
 * </ul>
 */
final class ElectionGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionGuard.class);

  /** Election timeouts for which a member with an open connection may be silent. */
  static final int PATIENCE = 3;

  private static final String OPEN = "ordeal-open";

  private record Contact(BooleanSupplier open, long nanos) {}

  private final Duration patience;
  private final Duration peerWait;
  private final LongSupplier nanos;
  private volatile @Nullable Contact leader;

  // Guarded by this.
  private LogId required = new LogId(0, 0);
  private @Nullable Long refusingSince;

  ElectionGuard(ReplicaConfig.Elections elections, LongSupplier nanos) {
    this.patience = elections.timeout().multipliedBy(PATIENCE);
    this.peerWait = elections.peerWait();
    this.nanos = nanos;
  }

  /** Refuses candidates whose log ends before this entry. */
  synchronized void require(LogId entry) {
    required = entry;
  }

  /** Notes a request of the leader, and the connection that brought it. */
  void heardLeader(BooleanSupplier open) {
    leader = new Contact(open, nanos.getAsLong());
  }

  /** Returns the flag of a peer's connection that its closing clears. */
  static AtomicBoolean isOpen(Connection connection) {
    if (connection.getAttribute(OPEN) == null) {
      connection.setAttributeIfAbsent(OPEN, new AtomicBoolean(true));
    }
    return (AtomicBoolean) connection.getAttribute(OPEN);
  }

  boolean allows(RequestVoteRequest request) {
    // A candidate asks for real votes after a majority of pre-votes, or at its leader's request.
    if (request.getPreVote() && leaderMayBeBusy()) {
      return false;
    }
    return isComplete(new LogId(request.getLastLogIndex(), request.getLastLogTerm()));
  }

  private boolean leaderMayBeBusy() {
    var last = leader;
    return last != null
        && nanos.getAsLong() - last.nanos < patience.toNanos()
        && last.open.getAsBoolean();
  }

  private synchronized boolean isComplete(LogId candidate) {
    if (candidate.compareTo(required) >= 0) {
      return true;
    }
    var now = nanos.getAsLong();
    if (refusingSince == null) {
      refusingSince = now;
    }
    if (now - refusingSince < peerWait.toNanos()) {
      return false;
    }
    LOG.warn(
        "No candidate has had entry {} of term {} for {} s. This member now votes without it; acknowledged messages are lost if its store was restored from a backup.",
        required.getIndex(),
        required.getTerm(),
        peerWait.toSeconds());
    required = new LogId(0, 0);
    return true;
  }

  /** Returns JRaft's processor of requests for votes, behind this guard. */
  RequestVoteRequestProcessor processor(Executor threads) {
    return new RequestVoteRequestProcessor(threads) {
      @Override
      public Message processRequest0(
          RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
        var leads = request.getPreVote() && ((Node) service).isLeader(false);
        return !leads && allows(request)
            ? super.processRequest0(service, request, done)
            : RequestVoteResponse.newBuilder()
                .setTerm(request.getTerm() - (request.getPreVote() ? 1 : 0)) // The candidate's own.
                .setGranted(false)
                .build();
      }
    };
  }
}
