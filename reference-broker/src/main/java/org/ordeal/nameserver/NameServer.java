package org.ordeal.nameserver;

import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.nameserver.Registration.TopicQueues;
import org.ordeal.remoting.EventLoops;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.Limits;
import org.ordeal.remoting.Peer;
import org.ordeal.remoting.RemotingServer;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.settings.PropertyFile;
import org.ordeal.timing.ServerClock;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running NameServer: serves brokers and clients from a {@link RouteTable}. */
public final class NameServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(NameServer.class);

  /** Bits of topicSysFlag. */
  private static final int UNIT = 1;

  private static final int UNIT_SUB = 2;

  private static final int V4_9_4 = 401;

  private final NameServerSettings settings;
  private final ServerClock clock;
  private final RouteTable routes;
  private final KeyValueTable keyValues;
  private final EventLoops loops;
  private final RemotingServer server;
  private final Worker expiry;
  private final long started;

  private NameServer(NameServerSettings settings, EventLoops loops, ServerClock clock)
      throws IOException {
    this.settings = settings;
    this.clock = clock;
    this.started = clock.nanos();
    this.routes = new RouteTable(clock::nanos);
    this.loops = loops;
    this.keyValues = new KeyValueTable(settings.keyValueFile());
    this.server =
        RemotingServer.listen(
            loops,
            settings.listen(),
            Limits.DEFAULT.withIdleTime(settings.maxIdle()),
            exchange -> exchange.reply(answer(exchange)),
            peer -> peer.onClose(() -> disconnected(peer)));
    this.expiry = new Worker("route-expiry", clock);
    expiry.repeat(settings.scanInterval(), this::expire);
  }

  /**
   * Starts serving.
   *
   * @throws IOException with a message, when the address or the key-value file cannot be used
   */
  public static NameServer start(NameServerSettings settings, ServerClock clock)
      throws IOException {
    var loops = new EventLoops(2);
    try {
      return new NameServer(settings, loops, clock);
    } catch (IOException e) {
      loops.close();
      throw e;
    }
  }

  public InetSocketAddress address() {
    return server.address();
  }

  private void disconnected(Peer peer) {
    for (var address : routes.disconnected(peer)) {
      log.warn("Forgot broker {}: its connection {} ended.", address, peer);
    }
  }

  private void expire() {
    for (var address : routes.expire()) {
      log.warn("Forgot broker {}: it was silent for longer than its timeout.", address);
    }
  }

  private Command answer(Exchange exchange) throws BadRequestException, IOException {
    var fields = exchange.fields();
    return switch (exchange.request().code()) {
      case RequestCode.GET_ROUTEINFO_BY_TOPIC -> route(exchange);
      case RequestCode.REGISTER_BROKER -> register(exchange);
      case RequestCode.UNREGISTER_BROKER -> unregister(exchange);
      case RequestCode.QUERY_DATA_VERSION -> queryVersion(exchange);
      case RequestCode.BROKER_HEARTBEAT -> {
        routes.heard(
            fields.required("clusterName"), fields.required("brokerAddr"), exchange.peer());
        yield Command.success();
      }
      case RequestCode.REGISTER_TOPIC_IN_NAMESRV -> registerTopic(exchange);
      case RequestCode.DELETE_TOPIC_IN_NAMESRV -> {
        routes.deleteTopic(fields.required("topic"), fields.text("clusterName"));
        yield Command.success();
      }
      case RequestCode.GET_BROKER_CLUSTER_INFO ->
          Command.success(RouteBodies.clusters(routes.brokers()));
      case RequestCode.GET_BROKER_MEMBER_GROUP ->
          members(fields.required("clusterName"), fields.required("brokerName"));
      case RequestCode.WIPE_WRITE_PERM_OF_BROKER ->
          permission(fields.required("brokerName"), false, "wipeTopicCount");
      case RequestCode.ADD_WRITE_PERM_OF_BROKER ->
          permission(fields.required("brokerName"), true, "addTopicCount");
      case RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER ->
          settings.allTopicList()
              ? Command.success(RouteBodies.topics(routes.topics(_ -> true), null))
              : Command.answer(ResponseCode.SYSTEM_ERROR, "disable");
      case RequestCode.GET_TOPICS_BY_CLUSTER ->
          Command.success(RouteBodies.topics(routes.topicsOf(fields.required("cluster")), null));
      case RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS -> systemTopics();
      case RequestCode.GET_UNIT_TOPIC_LIST -> flagged(UNIT, 0);
      case RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST -> flagged(UNIT_SUB, 0);
      case RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST -> flagged(UNIT_SUB, UNIT);
      case RequestCode.PUT_KV_CONFIG -> {
        keyValues.put(
            fields.required("namespace"), fields.required("key"), fields.text("value", ""));
        yield Command.success();
      }
      case RequestCode.GET_KV_CONFIG ->
          keyValue(fields.required("namespace"), fields.required("key"));
      case RequestCode.DELETE_KV_CONFIG -> {
        keyValues.delete(fields.required("namespace"), fields.required("key"));
        yield Command.success();
      }
      case RequestCode.GET_KVLIST_BY_NAMESPACE -> namespace(fields.required("namespace"));
      case RequestCode.GET_NAMESRV_CONFIG -> Command.success(configuration());
      case RequestCode.UPDATE_NAMESRV_CONFIG -> configure(exchange.request().body());
      default ->
          Command.answer(
              ResponseCode.REQUEST_CODE_NOT_SUPPORTED,
              " request type " + exchange.request().code() + " not supported");
    };
  }

  private Command route(Exchange exchange) {
    var topic = exchange.fields().text("topic", "");
    if (clock.nanos() - started < settings.warmUp().toNanos()) {
      return Command.answer(ResponseCode.SYSTEM_ERROR, "name server not ready");
    }
    var route = routes.route(topic);
    if (route == null) {
      return Command.answer(
          ResponseCode.TOPIC_NOT_EXIST,
          "No topic route info in name server for the topic: " + topic);
    }
    var order = settings.orderMessages() ? keyValues.get(KeyValueTable.ORDER_TOPICS, topic) : null;
    boolean standardJson =
        exchange.request().version() >= V4_9_4 || exchange.fields().flag("acceptStandardJsonOnly");
    return Command.success(RouteBodies.route(route, order, standardJson));
  }

  private Command register(Exchange exchange) throws BadRequestException {
    var told = RegistrationReader.read(exchange.request());
    var before = routes.known(told.cluster(), told.brokerAddr());
    var result = routes.register(told, exchange.peer());
    if (!result.accepted() && result.masterAddr().isEmpty()) {
      log.warn(
          "Refused the registration of {} as {} of {}: it is not known here, or another has"
              + " registered since.",
          told.brokerAddr(),
          told.brokerId(),
          told.brokerName());
      return Command.answer(ResponseCode.SYSTEM_ERROR, "register broker failed");
    }
    if (!result.accepted()) {
      log.warn(
          "Ignored {}, which calls itself master of {} in term {}: {} leads in a later one.",
          told.brokerAddr(),
          told.brokerName(),
          told.version().stateVersion(),
          result.masterAddr());
    } else if (before == null || before.stateVersion() != told.version().stateVersion()) {
      log.info(
          "Broker {} registered as {} of {} ({} topics, term {}).",
          told.brokerAddr(),
          told.brokerId(),
          told.brokerName(),
          told.topics().size(),
          told.version().stateVersion());
    }
    var answer =
        result.masterAddr().isEmpty()
            ? Command.success()
            : Command.success(
                Map.of("haServerAddr", result.haServerAddr(), "masterAddr", result.masterAddr()));
    var order = keyValues.namespace(KeyValueTable.ORDER_TOPICS);
    return order == null ? answer : answer.withBody(Bodies.write(order));
  }

  private Command unregister(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var address = fields.required("brokerAddr");
    boolean done =
        routes.unregister(
            fields.required("clusterName"),
            address,
            fields.required("brokerName"),
            fields.large("brokerId"),
            exchange.peer());
    if (done) {
      log.info("Broker {} unregistered.", address);
    } else {
      log.warn("Ignored a stale unregistration of {}: it has registered again since.", address);
    }
    return Command.success();
  }

  private Command queryVersion(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var told = RegistrationReader.version(Bodies.read(exchange.request().body()));
    var known =
        routes.heard(
            fields.required("clusterName"), fields.required("brokerAddr"), exchange.peer());
    var answer =
        Command.success(Map.of("changed", Boolean.toString(known == null || !known.equals(told))));
    if (known == null) {
      return answer;
    }
    return answer.withBody(
        Bodies.write(
            Bodies.object()
                .put("counter", known.counter())
                .put("stateVersion", known.stateVersion())
                .put("timestamp", known.timestamp())));
  }

  private Command registerTopic(Exchange exchange) throws BadRequestException {
    var topic = exchange.fields().required("topic");
    for (var queues : Bodies.read(exchange.request().body()).path("queueDatas")) {
      routes.registerTopic(
          topic,
          queues.path("brokerName").asString(""),
          new TopicQueues(
              queues.path("readQueueNums").asInt(0),
              queues.path("writeQueueNums").asInt(0),
              queues.path("perm").asInt(0),
              queues.path("topicSysFlag").asInt(0)));
    }
    return Command.success();
  }

  private Command members(String cluster, String brokerName) {
    var found = routes.brokers().stream().filter(view -> view.brokerName().equals(brokerName));
    return Command.success(RouteBodies.members(cluster, brokerName, found.findAny().orElse(null)));
  }

  private Command permission(String brokerName, boolean give, String countField) {
    int count = routes.writePermission(brokerName, give);
    log.info(
        "Write permission of {}: {} on {} topics.", brokerName, give ? "given" : "taken", count);
    return Command.success(Map.of(countField, Integer.toString(count)));
  }

  private Command systemTopics() {
    var names = new TreeSet<String>();
    String first = null;
    for (var view : routes.brokers()) {
      names.add(view.cluster());
      names.add(view.brokerName());
      if (first == null) {
        first = view.addresses().firstEntry().getValue();
      }
    }
    return Command.success(RouteBodies.topics(names, first));
  }

  private Command flagged(int set, int clear) {
    var names = routes.topics(each -> (each.topicSysFlag() & (set | clear)) == set);
    return Command.success(RouteBodies.topics(names, null));
  }

  private Command keyValue(String namespace, String key) {
    var value = keyValues.get(namespace, key);
    return value == null
        ? Command.answer(
            ResponseCode.QUERY_NOT_FOUND,
            "No config item, Namespace: " + namespace + " Key: " + key)
        : Command.success(Map.of("value", value));
  }

  private Command namespace(String namespace) {
    var table = keyValues.namespace(namespace);
    return table == null
        ? Command.answer(ResponseCode.QUERY_NOT_FOUND, "No config item, Namespace: " + namespace)
        : Command.success(table);
  }

  /** Ignores unknown settings, like Apache RocketMQ, and refuses to change a known setting. */
  private Command configure(byte @Nullable [] body) throws IOException, BadRequestException {
    if (body != null && body.length > KeyValueTable.MAX_BYTES) {
      throw new BadRequestException("Settings may take at most 1 MiB.");
    }
    var wanted = new Properties();
    wanted.load(new StringReader(body == null ? "" : new String(body, StandardCharsets.UTF_8)));
    return settings.effective().entrySet().stream()
            .allMatch(
                own -> own.getValue().equals(wanted.getProperty(own.getKey(), own.getValue())))
        ? Command.success()
        : Command.answer(
            ResponseCode.NO_PERMISSION,
            "This NameServer's settings do not change while it runs: edit its file and restart it.");
  }

  private byte[] configuration() {
    var values = new TreeMap<>(settings.effective());
    values.put("listenPort", Integer.toString(address().getPort()));
    return PropertyFile.format(values).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    expiry.close();
    server.close();
    loops.close();
  }
}
