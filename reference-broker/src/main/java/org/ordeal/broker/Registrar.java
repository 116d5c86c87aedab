package org.ordeal.broker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.EventLoops;
import org.ordeal.remoting.Limits;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.RoleView;
import org.ordeal.store.Checksums;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each NameServer told who this broker is and what it holds.
 *
 * <p>Every change of role, term or topics is told to all of them at once. Between changes each is
 * asked every second whether it still knows the version that it was told (QUERY_DATA_VERSION): that
 * keeps the registration alive, and finds a NameServer that has been restarted. A NameServer that
 * does not answer holds up nobody else.
 */
final class Registrar implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Registrar.class);

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(1500);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** Nobody waits longer for NameServers to know of a change. */
  private static final int PUBLISH_SECONDS = 5;

  /** A NameServer may forget this broker after so long a silence. */
  private static final long TIMEOUT_MILLIS = 10_000;

  /** Content of the last registration: it is repeated when it is no longer true. */
  private record Told(long brokerId, RoleView.Role role, long term, long counter, long timestamp) {}

  /** One NameServer, as this broker sees it. */
  private static final class Listener {
    final String address;
    volatile @Nullable Told told;
    volatile long toldAt;
    volatile boolean busy;
    volatile boolean again;
    volatile boolean reachable = true;

    /**
     * Completed when it knows what is true now, or cannot be told. Touched on the worker's thread.
     */
    private List<CompletableFuture<Void>> waiting = new ArrayList<>();

    Listener(String address) {
      this.address = address;
    }

    List<CompletableFuture<Void>> takeWaiting() {
      var taken = waiting;
      waiting = new ArrayList<>();
      return taken;
    }
  }

  private final BrokerContext node;
  private final RemotingClient client;
  private final List<Listener> listeners;
  private final Worker worker;

  Registrar(BrokerContext node, EventLoops loops) {
    this.worker = new Worker("registrar", node.clock());
    this.node = node;
    this.client = new RemotingClient(loops, Limits.DEFAULT, CONNECT_TIMEOUT);
    this.listeners = node.settings().nameServers().stream().map(Listener::new).toList();
  }

  void start() {
    changed();
    worker.repeat(TICK, this::tick);
  }

  /** Tells all NameServers soon what has changed; returns at once. */
  void changed() {
    worker.execute(this::tick);
  }

  /**
   * Tells all NameServers what has changed.
   *
   * @return completes, never exceptionally, when each that can be reached knows it
   */
  CompletableFuture<Void> publish() {
    var told = new CompletableFuture<Void>();
    boolean running =
        worker.offer(
            () -> {
              var each = new ArrayList<CompletableFuture<Void>>();
              for (var listener : listeners) {
                if (listener.reachable) {
                  var known = new CompletableFuture<Void>();
                  listener.waiting.add(known);
                  each.add(known);
                }
              }
              tick();
              var _ =
                  CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                      .thenRun(() -> told.complete(null));
            });
    return running
        ? told.completeOnTimeout(null, PUBLISH_SECONDS, TimeUnit.SECONDS)
        : CompletableFuture.completedFuture(null);
  }

  private void tick() {
    listeners.forEach(this::inform);
  }

  private Told now() {
    var role = node.replica().role();
    var version = node.replica().topicVersion();
    return new Told(
        node.brokerId(), role.role(), role.term(), version.counter(), version.timestampMillis());
  }

  private void inform(Listener listener) {
    if (listener.busy) {
      listener.again = true;
      return;
    }
    var role = node.replica().role();
    if (role.role() == RoleView.Role.CANDIDATE && listener.told == null && role.term() == 0) {
      // Nothing is known yet; the first election tells at once.
      listener.takeWaiting().forEach(each -> each.complete(null));
      return;
    }
    var now = now();
    boolean old =
        node.clock().nanos() - listener.toldAt > node.settings().registerInterval().toNanos();
    listener.busy = true;
    var request = now.equals(listener.told) && !old ? question() : registration(now);
    boolean registers = request.code() == RequestCode.REGISTER_BROKER;
    var served = listener.takeWaiting();
    var _ =
        client
            .ask(listener.address, request, ANSWER_TIMEOUT)
            .whenCompleteAsync(
                (answer, failure) -> {
                  listener.busy = false;
                  if (failure != null) {
                    failed(listener, failure);
                  } else if (registers) {
                    registered(listener, now, answer);
                  } else if (!"false".equals(answer.fields().get("changed"))) {
                    listener.told = null;
                    listener.waiting.addAll(served);
                    inform(listener);
                    return;
                  }
                  served.forEach(each -> each.complete(null));
                  if (listener.again) {
                    listener.again = false;
                    inform(listener);
                  }
                },
                worker);
  }

  private void failed(Listener listener, Throwable failure) {
    listener.told = null;
    if (listener.reachable) {
      listener.reachable = false;
      log.warn("NameServer {} cannot be told: {}", listener.address, failure.getMessage());
    }
  }

  private void registered(Listener listener, Told told, Command answer) {
    if (answer.code() != ResponseCode.SUCCESS) {
      log.warn(
          "NameServer {} refused the registration: {} {}",
          listener.address,
          answer.code(),
          Objects.requireNonNullElse(answer.remark(), ""));
      listener.told = null;
      return;
    }
    if (!listener.reachable || listener.told == null || listener.told.term() != told.term()) {
      log.info(
          "Registered as {} of {} with NameServer {}.",
          told.brokerId(),
          node.settings().brokerName(),
          listener.address);
    }
    listener.reachable = true;
    listener.told = told;
    listener.toldAt = node.clock().nanos();
  }

  private Map<String, String> identity() {
    return Map.of(
        "brokerName",
        node.settings().brokerName(),
        "brokerAddr",
        node.settings().address(),
        "clusterName",
        node.settings().cluster(),
        "brokerId",
        Long.toString(node.brokerId()));
  }

  private Command question() {
    return Command.request(RequestCode.QUERY_DATA_VERSION, identity())
        .withBody(Bodies.write(node.version(node.replica().topicVersion())));
  }

  private Command registration(Told told) {
    var wrapper = Bodies.object();
    wrapper.set("dataVersion", node.version(node.replica().topicVersion()));
    var table = wrapper.putObject("topicConfigTable");
    int closed = (Topics.PERM_READ | Topics.PERM_WRITE) & ~node.settings().permission();
    for (var named : node.topics().all().entrySet()) {
      var topic = named.getValue();
      table.set(named.getKey(), Topics.json(topic).put("perm", topic.perm() & ~closed));
    }
    var body = Bodies.object();
    body.putArray("filterServerList");
    body.set("topicConfigSerializeWrapper", wrapper);
    var bytes = Bodies.write(body);
    var fields = new HashMap<>(identity());
    fields.put("brokerId", Long.toString(told.brokerId()));
    fields.put("haServerAddr", node.settings().host() + ":" + (node.settings().port() + 1));
    fields.put("heartbeatTimeoutMillis", Long.toString(TIMEOUT_MILLIS));
    fields.put("compressed", "false");
    fields.put("bodyCrc32", Integer.toString(Checksums.bodyCrc(bytes)));
    return Command.request(RequestCode.REGISTER_BROKER, fields).withBody(bytes);
  }

  /** The number of NameServers that were told the present state. */
  int informed() {
    var now = now();
    return (int) listeners.stream().filter(each -> now.equals(each.told)).count();
  }

  /** Takes the registrations back, then ends. */
  @Override
  public void close() {
    worker.close();
    var goodbye = Command.request(RequestCode.UNREGISTER_BROKER, identity());
    var answers =
        listeners.stream()
            .filter(each -> each.told != null)
            .map(each -> client.ask(each.address, goodbye, Duration.ofMillis(500)))
            .toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(answers).orTimeout(600, TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      log.debug("A NameServer was not told of the end: {}", e.toString());
    }
    client.close();
  }
}
