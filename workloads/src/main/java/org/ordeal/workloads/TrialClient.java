package org.ordeal.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.workloads.client.BrokerCalls;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.slf4j.LoggerFactory;

/**
 * The client's part of each {@link HoldTrial}. It has its own connections, since Apache's client
 * closes a connection when any request on it times out. Its waits decide only how long a hold
 * lasts, and grow with the time that the requests took without a hold. For one trial at a time.
 */
final class TrialClient implements ClientProgram {
  private static final int ATTEMPTS = 8;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** Minimum wait for an early answer: to one request, and to all kinds together. */
  private static final long ALONE_MILLIS = 150;

  private static final long TOGETHER_MILLIS = 600;
  private static final long MAX_WAIT_MILLIS = 10_000;

  /** More than a page, and than Apache's master sends to a slave in one piece. */
  private static final int LONG_BYTES = 40_000;

  private record Prepared(TrialRequests broker, RequestKind kind, RemotingCommand request) {}

  private final ClientEnvironment environment;
  private final BrokerWire wire;
  private final Set<TrialRequests> setUp = new HashSet<>();
  private final List<Prepared> prepared = new ArrayList<>();
  private final Map<Thread, RequestKind> open = new HashMap<>();
  private long slowestMillis;

  /** True once the broker has turned down a send of this hold without letting it wait. */
  private volatile boolean refused;

  TrialClient(ClientEnvironment environment) {
    this.environment = environment;
    this.wire = environment.wire().withNewConnections();
  }

  @Override
  public Traffic traffic(Request.Load load, RandomGenerator random) {
    return new SendTraffic(environment, load, random);
  }

  /**
   * Waits until each group acknowledges, makes each request once as a control, and prepares those
   * that succeeded for the hold.
   */
  @Override
  public synchronized void beforeHold(Request.BeforeHold order)
      throws RemotingException, MQBrokerException, InterruptedException {
    await(_ -> true, TOGETHER_MILLIS); // a deposed leader may never answer
    open.clear();
    prepared.clear();
    slowestMillis = 0;
    long deadline = System.nanoTime() + order.timeoutMillis() * 1_000_000;
    for (String group : order.groups()) {
      TrialRequests broker = BrokerCalls.retrying(deadline, () -> servingMaster(group));
      for (RequestKind kind : order.kinds()) {
        control(broker, kind);
      }
    }
  }

  private TrialRequests servingMaster(String group)
      throws RemotingException, MQBrokerException, InterruptedException {
    String master = environment.leaders().require(group);
    TrialRequests broker = new TrialRequests(wire, group, master);
    if (!setUp.contains(broker)) {
      broker.setUp();
      setUp.add(broker);
    }
    wire.invoke(master, broker.prepare(RequestKind.SEND, 1), MAX_WAIT_MILLIS);
    return broker;
  }

  private void control(TrialRequests broker, RequestKind kind) throws InterruptedException {
    long deadline = System.nanoTime() + MAX_WAIT_MILLIS * 1_000_000;
    for (int attempt = 0; attempt < ATTEMPTS && System.nanoTime() < deadline; attempt++) {
      try {
        Prepared control = new Prepared(broker, kind, broker.prepare(kind, 1));
        long start = System.nanoTime();
        if (request(control, MAX_WAIT_MILLIS, () -> {}) == Certainty.ACKNOWLEDGED) {
          slowestMillis = Math.max(slowestMillis, (System.nanoTime() - start) / 1_000_000);
          prepared.add(new Prepared(broker, kind, broker.prepare(kind, 1)));
          return;
        }
      } catch (RemotingException | MQBrokerException | RuntimeException failed) {
        LoggerFactory.getLogger(TrialClient.class).warn("No {} could be prepared", kind, failed);
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }

  /** Makes the prepared requests, and returns when the hold has nothing more to show. */
  @Override
  public synchronized void duringHold(Request.DuringHold order)
      throws RemotingException, MQBrokerException, InterruptedException {
    refused = false;
    boolean alone = prepared.stream().map(Prepared::kind).distinct().count() == 1;
    long wait =
        Math.clamp(3 * slowestMillis, alone ? ALONE_MILLIS : TOGETHER_MILLIS, MAX_WAIT_MILLIS);
    long timeout = order.longTimeoutMillis() + 3 * MAX_WAIT_MILLIS;
    for (Prepared one : prepared) {
      start(one, timeout);
    }
    if (order.longTimeoutMillis() > 0) {
      await(RequestKind::isSend, order.longTimeoutMillis() + wait);
      boolean again = refused;
      // A broker may stop waiting once it has given up on a disk or a slave.
      for (Prepared one : prepared) {
        if (one.kind.isSend()) {
          start(
              new Prepared(one.broker, one.kind, one.broker.prepare(one.kind, LONG_BYTES)),
              timeout);
        }
      }
      await(RequestKind::isSend, again ? order.longTimeoutMillis() : 0);
    }
    await(_ -> true, wait);
  }

  /**
   * Returns once the request is invoked. A refusal such as "busy" proves nothing, and is retried.
   */
  private void start(Prepared one, long timeoutMillis) throws InterruptedException {
    CountDownLatch invoked = new CountDownLatch(1);
    Runnable attempts =
        () -> {
          for (int left = ATTEMPTS;
              left > 0 && request(one, timeoutMillis, invoked::countDown) == Certainty.FAILED;
              left--) {
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
          }
        };
    open.put(Thread.startVirtualThread(attempts), one.kind);
    invoked.await();
  }

  private void await(Predicate<RequestKind> kinds, long millis) throws InterruptedException {
    long deadline = System.nanoTime() + millis * 1_000_000;
    for (var request : open.entrySet()) {
      if (kinds.test(request.getValue())) {
        request.getKey().join(Duration.ofNanos(deadline - System.nanoTime()));
      }
    }
  }

  private Certainty request(Prepared one, long timeoutMillis, Runnable invoked) {
    String address = one.broker.address();
    String node = ClientEnvironment.nodeAt(address);
    RecordedProcess process = environment.recorder().newProcess();
    process.invoke(HoldTrial.OPERATION, one.broker.group(), node, one.kind.label());
    invoked.run();
    long start = System.nanoTime();
    try {
      if (one.kind == RequestKind.ASYNC_SEND) {
        wire.invokeAsync(address, one.request, timeoutMillis);
      } else {
        wire.invoke(address, one.request, timeoutMillis);
      }
      process.ok(node, one.kind.label());
      return Certainty.ACKNOWLEDGED;
    } catch (RemotingException | MQBrokerException | InterruptedException failure) {
      Outcomes.complete(process, node, one.kind.label(), failure);
      Certainty outcome = Outcomes.of(failure).kind();
      if (one.kind.isSend()
          && (outcome == Certainty.FAILED
              || System.nanoTime() - start < HoldTrial.MIN_WAIT_NANOS)) {
        refused = true;
      }
      return outcome;
    }
  }

  @Override
  public void close() {
    wire.close();
  }
}
