package org.ordeal.broker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ordeal.broker.admin.AdminRequests;
import org.ordeal.broker.consume.ConsumeRequests;
import org.ordeal.broker.delay.DelayedDelivery;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.delay.Transactions;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.broker.node.Clients;
import org.ordeal.broker.node.NameServerQueries;
import org.ordeal.broker.node.OffsetCommits;
import org.ordeal.broker.node.OffsetLocks;
import org.ordeal.broker.node.SubscriptionGroups;
import org.ordeal.broker.node.Topics;
import org.ordeal.broker.send.SendRequests;
import org.ordeal.broker.statistics.TrafficStatistics;
import org.ordeal.remoting.EventLoops;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.Limits;
import org.ordeal.remoting.RemotingClient;
import org.ordeal.remoting.RemotingServer;
import org.ordeal.remoting.RequestHandler;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaFactory;
import org.ordeal.replication.api.RoleView;
import org.ordeal.settings.BrokerLog;
import org.ordeal.settings.SettingsException;
import org.ordeal.timing.ServerClock;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running broker: one member of its group, its server, and its registrations. */
public final class Broker implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Broker.class);

  private static final int READERS = 4;
  private static final int MAX_WAITING_READS = 20_000;
  private static final Duration HOUSEKEEPING = Duration.ofSeconds(1);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  private final BrokerContext node;
  private final EventLoops loops;
  private final ThreadPoolExecutor readers;
  private final Map<Integer, RequestHandler> routes = new HashMap<>();
  private final Worker housekeeper;
  private final TimedDelivery timed;
  private final DelayedDelivery delayed;
  private final Transactions transactions;
  final ConsumeRequests consuming; // Tests wait for its held requests.
  final Registrar registrar; // Tests wait for its registrations.
  private final RemotingClient forwarding;
  private final RemotingServer server;
  private long topicsTold = -1;

  private Broker(
      BrokerSettings settings,
      EventLoops loops,
      Worker housekeeper,
      Replica replica,
      ReplicaConfig config)
      throws IOException {
    this.loops = loops;
    this.readers =
        new ThreadPoolExecutor(
            READERS,
            READERS,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING_READS),
            Thread.ofPlatform().daemon().name("reader-", 0).factory());
    readers.allowCoreThreadTimeOut(true);
    this.node =
        new BrokerContext(
            settings,
            replica,
            new Topics(settings, replica),
            new SubscriptionGroups(replica, settings.autoCreateGroup()),
            new Clients(),
            new OffsetLocks(),
            new OffsetCommits(replica),
            new TrafficStatistics(settings.cluster(), config.clock()),
            readers,
            config.storeHost(),
            config.clock());
    this.housekeeper = housekeeper;
    this.registrar = new Registrar(node, loops);
    this.forwarding = new RemotingClient(loops, Limits.DEFAULT, CONNECT_TIMEOUT);
    this.timed = new TimedDelivery(node);
    this.delayed = new DelayedDelivery(node, timed);
    this.transactions = new Transactions(node, delayed);
    var nameServers = new NameServerQueries(forwarding, settings.nameServers());
    this.consuming = new ConsumeRequests(routes, node, timed, nameServers, housekeeper);
    SendRequests.route(routes, node, delayed, timed);
    AdminRequests.route(routes, node, nameServers, registrar::publish);
    routes.put(RequestCode.END_TRANSACTION, transactions::end);
    this.server =
        RemotingServer.listen(
            loops,
            settings.listen(),
            Limits.DEFAULT.withIdleTime(settings.maxIdle()),
            exchange ->
                routes.getOrDefault(exchange.request().code(), Broker::refuse).handle(exchange),
            peer -> peer.onClose(() -> node.clients().disconnected(peer)));
  }

  /**
   * Opens the store, joins the group and serves.
   *
   * @throws IOException with a message, when the store or a port cannot be used
   * @throws SettingsException when the advertised name cannot be resolved
   */
  static Broker start(BrokerSettings settings, ReplicaFactory replicas, ServerClock clock)
      throws IOException, SettingsException {
    var config = settings.replica(clock);
    // Bolt, which JRaft talks through, would write log files of its own below the home directory.
    System.getProperties().putIfAbsent("sofa.middleware.log.disable", "true");
    BrokerLog.describe(settings.self(), "0", "STARTING");
    var loops = new EventLoops(2);
    var housekeeper = new Worker("broker-housekeeper", clock);
    Replica replica = null;
    try {
      replica = replicas.open(config);
      var broker = new Broker(settings, loops, housekeeper, replica, config);
      broker.run();
      return broker;
    } catch (IOException | RuntimeException e) {
      if (replica != null) {
        replica.close();
      }
      housekeeper.close();
      loops.close();
      throw e;
    }
  }

  /**
   * Serves Apache's second port too, which the dashboard and clients before 4.5 dial by default.
   */
  private void listenForVipClients() {
    var first = server.address();
    try {
      server.listenAlso(
          new InetSocketAddress(node.settings().listen().getAddress(), first.getPort() - 2));
    } catch (IOException | IllegalArgumentException e) {
      log.warn("Clients with vipChannelEnabled=true cannot connect: {}", e.getMessage());
    }
  }

  private void run() {
    listenForVipClients();
    node.replica().onRoleChange(this::roleChanged);
    registrar.start();
    if (node.settings().timers().enabled()) {
      timed.start();
    }
    delayed.start();
    transactions.start();
    housekeeper.repeat(HOUSEKEEPING, this::housekeeping);
  }

  private void housekeeping() {
    node.counters().sample();
    node.clients().expire(node.clock().nanos());
    long version = node.replica().topicVersion().counter();
    if (version != topicsTold) {
      topicsTold = version;
      registrar.changed();
    }
  }

  private void roleChanged(RoleView role) {
    BrokerLog.describe(role.self(), Long.toString(role.term()), role.role().name());
    if (role.failure() == null) {
      log.info("Role: {}.", role.leads() ? "leads" : AppendResponses.whoLeads(role));
    } else {
      log.error("{} takes no more part: {}", role.self(), role.failure());
    }
    registrar.changed();
    readers.execute(consuming::resumeAll);
  }

  private static void refuse(Exchange exchange) throws BadRequestException {
    int code = exchange.request().code();
    var hint = RequestCode.isAccessControl(code) ? ": this broker has no access control (ACL)" : "";
    throw AppendResponses.refusal(
        ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "request type " + code + " not supported" + hint);
  }

  public InetSocketAddress address() {
    return server.address();
  }

  BrokerContext node() {
    return node;
  }

  @Override
  public void close() {
    registrar.close();
    forwarding.close();
    housekeeper.close();
    timed.close();
    delayed.close();
    transactions.close();
    server.close();
    node.replica().close();
    readers.shutdownNow();
    loops.close();
  }
}
