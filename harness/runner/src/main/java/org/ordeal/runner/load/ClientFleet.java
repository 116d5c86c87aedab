package org.ordeal.runner.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.NodeState;
import org.ordeal.history.Operation;
import org.ordeal.workloads.control.ClientControl;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.Request.RoundRead;
import org.ordeal.workloads.control.ServingNode;

/** Client nodes that are reached over their control connections. */
public final class ClientFleet implements Fleet {

  private static final Duration DIAL = Duration.ofSeconds(2);
  private static final Duration EXIT = Duration.ofSeconds(1);
  private static final Duration ANSWER = Duration.ofSeconds(10);

  /** A load starts its producers first, and a gRPC client loads thousands of classes. */
  private static final Duration LOAD_ANSWER = Duration.ofSeconds(30);

  private static final Duration PROGRESS_ANSWER = Duration.ofSeconds(2);

  private static final LoadProgress NOTHING = new LoadProgress(false, 0, 0, 0, 0, 0, 0);

  private final List<Client> clients;
  private final LongSupplier nanos;
  private Request.@Nullable Load order;
  private Request.@Nullable SetRate changedRate;
  private volatile boolean held;
  private volatile Consumer<Boolean> holdListener = _ -> {};

  /** One client node, its connection and its counters. */
  private static final class Client {
    private final ClusterNode node;
    private volatile @Nullable ClientControl control;

    /** The connection over which the node got its load. */
    private @Nullable ClientControl loaded;

    private LoadProgress beforeRestart = NOTHING;
    private LoadProgress sinceRestart = NOTHING;

    Client(ClusterNode node) {
      this.node = node;
    }
  }

  /**
   * @param nanos nanoseconds since the start of the run
   */
  public ClientFleet(List<ClusterNode> nodes, LongSupplier nanos) {
    this.clients = nodes.stream().map(Client::new).toList();
    this.nanos = nanos;
  }

  @Override
  public void awaitReady(Duration timeout) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (Client client : clients) {
      while (connect(client) == null) {
        if (client.node.state() == NodeState.GONE || System.nanoTime() > deadline) {
          throw new IOException(
              "Client node %s accepted no requests within %s. Its last log lines:%n%s"
                  .formatted(
                      client.node.name(),
                      timeout,
                      String.join("\n", client.node.lastLogLines(15))));
        }
        TimeUnit.MILLISECONDS.sleep(50);
      }
    }
  }

  /** Returns the open connection to a client node, or a new one; null if it cannot be reached. */
  private @Nullable ClientControl connect(Client client) throws InterruptedException {
    ClientControl control = client.control;
    if (control != null && control.isOpen()) {
      return control;
    }
    if (client.node.state() != NodeState.RUNNING) {
      return null;
    }
    try {
      InetSocketAddress address = ClientControl.addressIn(client.node.directory());
      if (address == null) {
        return null;
      }
      ClientControl fresh = ClientControl.dial(client.node.name(), address, DIAL);
      fresh.ask(new Request.Hello(), Reply.Done.class, ANSWER);
      if (control != null) {
        client.beforeRestart = sum(client.beforeRestart, ended(client.sinceRestart));
        client.sinceRestart = NOTHING;
        control.close();
      }
      client.control = fresh;
      return fresh;
    } catch (IOException notYet) {
      return null;
    }
  }

  @Override
  public void setUp(String workload, Layout layout, Duration timeout)
      throws IOException, InterruptedException {
    Request create = new Request.CreateTopics(workload, layout, timeout.toMillis());
    askAny(create, Reply.Done.class, timeout.plus(ANSWER));
  }

  @Override
  public void start(Request.Load load) throws IOException, InterruptedException {
    order = load;
    changedRate = null;
    held = false;
    for (Client client : clients) {
      client.beforeRestart = NOTHING;
      client.sinceRestart = NOTHING;
    }
    onEach((client, control) -> begin(client, control, load));
  }

  @Override
  public void warmUp(Request.Load load) throws IOException, InterruptedException {
    onEach(
        (client, control) ->
            control.ask(new Request.WarmUp(share(client, load, 0)), Reply.Done.class, LOAD_ANSWER));
  }

  private void begin(Client client, ClientControl control, Request.Load load)
      throws IOException, InterruptedException {
    client.loaded = control;
    Request.Load rest = share(client, load, Math.max(0, nanos.getAsLong() - load.startNanos()));
    if (rest.durationMillis() <= 0) {
      return;
    }
    control.ask(rest, Reply.Done.class, LOAD_ANSWER);
    if (changedRate != null) {
      control.ask(changedRate, Reply.Done.class, ANSWER);
    }
    if (held) {
      control.ask(new Request.Hold(true), Reply.Done.class, ANSWER);
    }
  }

  /** Returns one client node's share of a load that it joins late by some time. */
  private Request.Load share(Client client, Request.Load load, long lateNanos) {
    Map<String, Object> options = new HashMap<>(load.options());
    // Background readers are shared out between the client nodes.
    options.put("clientIndex", clients.indexOf(client));
    options.put("clientCount", clients.size());
    return new Request.Load(
        load.workload(),
        load.layout(),
        load.seed(),
        load.ratePerSecond() / clients.size(),
        load.processesPerQueue(),
        load.startNanos() + lateNanos,
        load.durationMillis() - lateNanos / 1_000_000,
        load.sendTimeoutMillis(),
        options);
  }

  @Override
  public LoadProgress progress() throws InterruptedException {
    LoadProgress all = NOTHING;
    for (Client client : clients) {

      try {
        ClientControl control = client.node.state() == NodeState.RUNNING ? connect(client) : null;
        if (control != null) {
          if (client.loaded != control && order != null) {
            begin(client, control, order);
          }
          client.sinceRestart =
              control.ask(new Request.GetProgress(), LoadProgress.class, PROGRESS_ANSWER);
        }
      } catch (IOException unreachable) {
        // Unreachable, probably because of a fault: keep its last counters.
      }
      all = sum(all, sum(client.beforeRestart, client.sinceRestart));
    }
    return all;
  }

  @Override
  public void stop(Duration grace) throws InterruptedException {
    order = null;
    Request stop = new Request.Stop(grace.toMillis());
    try {
      onEach(
          (client, control) ->
              client.sinceRestart = control.ask(stop, LoadProgress.class, grace.plus(ANSWER)));
    } catch (IOException unreachable) {
      // Its operations stay open in the history: their outcome is unknown.
    }
  }

  @Override
  public Reply.Probed probe(List<String> groups, Duration timeout)
      throws IOException, InterruptedException {
    awaitReady(timeout); // a client that a fault has restarted belongs to the recovery
    Request probe = new Request.Probe(groups, timeout.toMillis());
    return askAny(probe, Reply.Probed.class, timeout.plus(ANSWER));
  }

  @Override
  public void awaitHeld(
      Layout layout, Iterable<Operation> events, Set<String> dropped, Duration timeout)
      throws IOException, InterruptedException {
    askAny(new Request.Follow(layout), Reply.Done.class, ANSWER);
    HeldMessages.await(directories(), events, dropped, timeout);
  }

  @Override
  public ReadResult finalRead(
      String workload, Layout layout, List<ServingNode> nodes, Duration timeout)
      throws IOException, InterruptedException {

    FinalRead read = new FinalRead(workload, layout, nodes, timeout.toMillis());
    return askAny(read, ReadResult.class, longest(read).plus(FinalRead.SETTLING));
  }

  /** Returns the time of a read whose waits all last as long as they may, node after node. */
  private static Duration longest(FinalRead read) {
    long waits = read.nodes().size() + 1L + FinalRead.MAX_TIMEOUTS;
    return ANSWER.plusMillis(waits * read.timeoutMillis());
  }

  @Override
  public void onHold(Consumer<Boolean> listener) {
    holdListener = listener;
  }

  @Override
  public void hold(boolean held) throws InterruptedException {
    this.held = held;
    holdListener.accept(held);
    tellAll(new Request.Hold(held));
  }

  @Override
  public void sweep() throws InterruptedException {
    progress(); // a node that was restarted gets its load first
    tellAll(new Request.Sweep());
  }

  @Override
  public void setRate(double perSecond) throws InterruptedException {
    changedRate = new Request.SetRate(perSecond / clients.size());
    tellAll(changedRate);
  }

  private void tellAll(Request request) throws InterruptedException {
    try {
      onEach((_, control) -> control.ask(request, Reply.Done.class, ANSWER));
    } catch (IOException unreachable) {
      // If it still sends, the queues come to no end, and the per-round read says so.
    }
  }

  @Override
  public void askFirst(Request request, Duration timeout) throws IOException, InterruptedException {
    ask(clients.getFirst(), request, Reply.Done.class, timeout);
  }

  @Override
  public ReadResult roundRead(RoundRead roundRead) throws IOException, InterruptedException {
    return askAny(roundRead, ReadResult.class, longest(roundRead.finalRead()));
  }

  @Override
  public ReadResult inspect(Request.Inspect inspection) throws IOException, InterruptedException {
    FinalRead cluster = inspection.cluster();
    Duration timeout =
        ANSWER.multipliedBy(cluster.nodes().size() + 1L).plusMillis(cluster.timeoutMillis());
    return askAny(inspection, ReadResult.class, timeout);
  }

  @Override
  public void end() throws IOException, InterruptedException {
    onEach(
        (_, control) ->
            control.ask(new Request.EndLoad(), Reply.Done.class, ANSWER.multipliedBy(6)));
  }

  private interface ClientCall {
    void make(Client client, ClientControl control) throws IOException, InterruptedException;
  }

  /** Calls all client nodes that are connected, at once: Apache's clients take seconds to stop. */
  private void onEach(ClientCall call) throws IOException, InterruptedException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Client>> calls = new ArrayList<>();
      for (Client client : clients) {
        ClientControl control = client.control;
        if (control != null && control.isOpen()) {
          calls.add(
              () -> {
                try {
                  call.make(client, control);
                } catch (IOException failure) {
                  throw explained(client, control, failure);
                }
                return client;
              });
        }
      }
      for (Future<Client> ended : threads.invokeAll(calls)) {
        if (ended.state() == Future.State.FAILED) {
          throw new IOException(ended.exceptionNow().getMessage(), ended.exceptionNow());
        }
      }
    }
  }

  private <R extends Reply> R askAny(Request request, Class<R> type, Duration timeout)
      throws IOException, InterruptedException {
    for (Client client : clients) {
      if (connect(client) != null) {
        return ask(client, request, type, timeout);
      }
    }
    throw new IOException(
        clients.stream()
            .filter(client -> client.node.state() == NodeState.GONE)
            .map(client -> ClientEnd.describe(client.node))
            .findFirst()
            .orElse("No client node can be reached."));
  }

  private static <R extends Reply> R ask(
      Client client, Request request, Class<R> type, Duration timeout)
      throws IOException, InterruptedException {
    ClientControl control = client.control;
    if (control == null) {
      throw new IOException("Client node %s cannot be reached.".formatted(client.node.name()));
    }
    try {
      return control.ask(request, type, timeout);
    } catch (IOException failure) {
      throw explained(client, control, failure);
    }
  }

  /** Replaces the failure of a request with the cause of the client's end, if it has ended. */
  private static IOException explained(Client client, ClientControl control, IOException failure)
      throws InterruptedException {
    // The connection closes shortly before the process is seen to have ended.
    long deadline = System.nanoTime() + (control.isOpen() ? 0 : EXIT.toNanos());
    while (client.node.state() != NodeState.GONE && System.nanoTime() < deadline) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
    return client.node.state() == NodeState.GONE
        ? new IOException(ClientEnd.describe(client.node), failure)
        : failure;
  }

  /** Returns the counters of a dead process: nobody must wait for its operations. */
  private static LoadProgress ended(LoadProgress last) {
    return new LoadProgress(
        false, last.attempted(), last.ok(), last.acknowledged(), 0, 0, last.skipped());
  }

  private static LoadProgress sum(LoadProgress a, LoadProgress b) {
    return new LoadProgress(
        a.running() || b.running(),
        a.attempted() + b.attempted(),
        a.ok() + b.ok(),
        a.acknowledged() + b.acknowledged(),
        a.outstanding() + b.outstanding(),
        a.waiting() + b.waiting(),
        a.skipped() + b.skipped());
  }

  @Override
  public List<Path> directories() {
    return clients.stream().map(client -> client.node.directory()).toList();
  }

  @Override
  public void close() {
    for (Client client : clients) {
      ClientControl control = client.control;
      if (control != null) {
        try {
          if (control.isOpen()) {
            control.ask(new Request.Shutdown(), Reply.Done.class, DIAL);
          }
          control.close();
        } catch (IOException gone) {
          // The cluster kills clients that do not exit.
        } catch (InterruptedException ended) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
