package org.ordeal.replication;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * JRaft's client of bolt, which gives up a connection that is dead. Thread-safe.
 *
 * <p>A connection that its peer closes before bolt has bound it to its own object (a peer that is
 * starting, a proxy before one) stays among bolt's connections, is never chosen since it is dead,
 * and keeps another from being made: every later call fails at once, for good, since what JRaft
 * does about it ({@code checkConnection} with {@code createAsync}) makes none either where there is
 * a pool. Seen with bolt 1.6.12 and JRaft 1.4.1: a member that could not reach one other at its
 * first start waited for ever.
 */
final class PeerClient extends BoltRpcClient {

  /** Longer than bolt takes to connect: a connection that is being made is not given up. */
  private static final long DEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

  private final Map<Endpoint, Long> deadSince = new ConcurrentHashMap<>();

  private volatile Predicate<RequestVoteRequest> mayAskForVotes = _ -> false;
  private volatile LongSupplier committedIndex = () -> 0;
  private final Map<Endpoint, FollowerPacing> pacing = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("follower-pacing").factory());

  PeerClient(com.alipay.remoting.rpc.RpcClient bolt) {
    super(bolt);
  }

  /**
   * Makes this the client of a running node.
   *
   * @param allowed tests each request for a vote; until this call, none is sent
   */
  void attach(Predicate<RequestVoteRequest> allowed, LongSupplier committed) {
    mayAskForVotes = allowed;
    committedIndex = committed;
  }

  @Override
  public void shutdown() {
    timer.shutdownNow();
    super.shutdown();
  }

  @Override
  public boolean checkConnection(Endpoint endpoint) {
    return seen(endpoint, super.checkConnection(endpoint));
  }

  @Override
  public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
    return seen(endpoint, super.checkConnection(endpoint, createIfAbsent));
  }

  @Override
  public Object invokeSync(Endpoint endpoint, Object request, InvokeContext context, long timeout)
      throws InterruptedException, RemotingException {
    try {
      return super.invokeSync(endpoint, request, context, timeout);
    } catch (RemotingException e) {
      checkConnection(endpoint);
      throw e;
    }
  }

  @Override
  public void invokeAsync(
      Endpoint endpoint,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      long timeout)
      throws InterruptedException, RemotingException {
    if (request instanceof RequestVoteRequest vote && !mayAskForVotes.test(vote)) {
      return; // To JRaft the request is lost, and it asks again after its next timeout.
    }
    var paced =
        request instanceof AppendEntriesRequest entries && entries.getEntriesCount() > 0
            ? pacing
                .computeIfAbsent(
                    endpoint, _ -> new FollowerPacing(timer, () -> committedIndex.getAsLong()))
                .pace(entries, callback)
            : callback;
    try {
      super.invokeAsync(endpoint, request, context, paced, timeout);
    } catch (RemotingException e) {
      checkConnection(endpoint);
      throw e;
    }
  }

  private boolean seen(Endpoint endpoint, boolean alive) {
    if (alive) {
      deadSince.remove(endpoint);
    } else if (System.nanoTime() - deadSince.computeIfAbsent(endpoint, e -> System.nanoTime())
        > DEAD_NANOS) {
      deadSince.remove(endpoint);
      closeConnection(endpoint);
    }
    return alive;
  }
}
