package org.ordeal.explore.recovery;

import static org.ordeal.explore.recovery.Reflection.call;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.Ledger;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.check.MessageAccess;
import org.ordeal.explore.check.MessageAccess.Refusal;
import org.ordeal.explore.recovery.HelperMain.OpenStore;
import org.ordeal.workloads.client.DecodableMessages;

/**
 * The message store of Apache RocketMQ 4.9 to 5.5 without its broker: commit log or DLedger's log,
 * queues, index, checkpoint and epoch file. It follows {@code BrokerController.initialize} and
 * {@code DLedgerRoleChangeHandler}. For use by one thread.
 */
final class ApacheStore implements OpenStore, MessageAccess.StoreAccess {

  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final Reflection classes;
  private @Nullable Object opened;

  ApacheStore(ClassLoader loader) {
    classes = new Reflection(loader, "org.apache.rocketmq.");
  }

  /** Returns the methods, by class, that have no part in a recovery and hinder the helper. */
  static Map<String, Set<String>> needless(Map<String, String> properties) {
    boolean rocksDb =
        properties.entrySet().stream()
            .anyMatch(
                p -> p.getKey().matches("(?i).*rocksdb.*enable") && p.getValue().equals("true"));
    return Map.of(
        // 5.4 and later open this RocksDB also if they do not use it, and go on if that fails.
        "org.apache.rocketmq.store.rocksdb.MessageRocksDBStorage",
        rocksDb ? Set.of() : Set.of("postLoad"),
        // RocksDB then logs into the image, and its log is deleted with that.
        "org.apache.rocketmq.common.config.ConfigHelper",
        Set.of("getDBLogDir"),
        // 5.5.1 has one native filter of expired entries for all stores, and each frees it.
        "org.apache.rocketmq.store.rocksdb.CqCompactionFilterJni",
        Set.of("isLoaded"),
        // A late thread of a closed store would end the JVM in an unmapped file.
        "org.apache.rocketmq.common.UtilAll",
        Set.of("cleanBuffer"),
        // The only member of a group talks to nobody, and must not listen on every address.
        "org.apache.rocketmq.store.ha.HAService",
        Set.of("start", "shutdown"),
        "org.apache.rocketmq.store.ha.DefaultHAService",
        Set.of("init", "start", "shutdown"),
        "io.openmessaging.storage.dledger.DLedgerRpcNettyService",
        Set.of("<init>", "startup", "shutdown"),
        // It would wait 2 s for their answers, also before it stops.
        "io.openmessaging.storage.dledger.DLedgerLeaderElector",
        Set.of("sendHeartbeats"));
  }

  /** Returns the properties of a broker that has its store in a directory, and knows no peer. */
  static Map<String, String> inDirectory(Map<String, String> given, Path root) {
    Map<String, String> properties = new HashMap<>(given);
    properties.remove("namesrvAddr");
    properties.put("storePathRootDir", root.toString());
    properties.put("storePathCommitLog", root.resolve("commitlog").toString());
    properties.put("bindAddress", "127.0.0.1");
    properties.put("brokerIP1", "127.0.0.1");
    return properties;
  }

  /** Returns Apache's {@code MessageStore}, once it is open. */
  Object opened() {
    return Objects.requireNonNull(opened);
  }

  @Override
  public MessageAccess open(Map<String, String> given) throws Exception {
    Properties properties = new Properties();
    properties.putAll(given);
    Path root = Path.of(properties.getProperty("storePathRootDir"));
    if (Boolean.parseBoolean(String.valueOf(properties.remove("enableControllerMode")))) {
      // Without a controller the store runs as a fixed master, which would not read this file.
      String epochs = root.resolve("epochFileCheckpoint").toString();
      call(classes.create("store.ha.autoswitch.EpochFileCache", epochs), "initCacheFromFile");
    }
    // The load has no compacted topic.
    properties.put("enableCompaction", "false");
    boolean rocksDb = "defaultRocksDB".equalsIgnoreCase(given.get("storeType"));
    Object store = construct(properties, rocksDb);
    opened = store;
    if (!(Boolean) call(store, "load")) {
      throw new IOException("DefaultMessageStore.load returns false");
    }
    call(store, "start");
    if (Boolean.parseBoolean(given.get("enableDLegerCommitLog"))) {
      lead(store);
    } else if (rocksDb) {
      awaitQueues(store);
    }
    return this;
  }

  private Object construct(Properties properties, boolean rocksDb) throws Exception {
    Object storeConfig = classes.create("store.config.MessageStoreConfig");
    Class<?> brokerType = classes.type("common.BrokerConfig");
    Object brokerConfig = call(brokerType, "new");
    for (Object config : List.of(storeConfig, brokerConfig)) {
      call(classes.type("common.MixAll"), "properties2Object", properties, config);
    }
    Constructor<?> constructor =
        classes.type(rocksDb ? "store.RocksDBMessageStore" : "store.DefaultMessageStore")
            .getConstructors()[0];
    Class<?>[] listener = {classes.type("store.MessageArrivingListener")};
    Object[] arguments = {
      storeConfig,
      Statistics.OF_RELEASE.get(classes.type("store.stats.BrokerStatsManager")),
      Proxy.newProxyInstance(classes.loader(), listener, (_, _, _) -> null),
      brokerConfig,
      new ConcurrentHashMap<>() // the topics, since 5.1.1
    };
    // Two constructors at once break a static TreeMap of StoreStatsService.
    synchronized (classes.loader()) {
      return constructor.newInstance(Arrays.copyOf(arguments, constructor.getParameterCount()));
    }
  }

  /** One manager of statistics for all stores: each has threads and timers of its own. */
  private static final class Statistics extends ClassValue<Object> {
    static final Statistics OF_RELEASE = new Statistics();

    @Override
    protected Object computeValue(Class<?> type) {
      return call(type, "new", "explore", false);
    }
  }

  /** Waits until the only member of the group leads, and has dispatched its log. */
  private static void lead(Object store) throws InterruptedException {
    Object server = call(call(store, "getCommitLog"), "getdLedgerServer");
    Object state = call(server, "getMemberState");
    while (!(Boolean) call(state, "isLeader")) {
      Thread.sleep(2);
    }
    Object log = call(server, "getdLedgerStore");
    // The leader would do this itself, a second later.
    call(log, "updateCommittedIndex", call(state, "currTerm"), call(log, "getLedgerEndIndex"));
    awaitDispatch(store);
    call(store, "recoverTopicQueueTable");
  }

  /**
   * Waits until RocksDB has the entries that the recovery made. The store does not wait for them,
   * and would give a new message the offset of an old one; a broker opens its port much later.
   */
  private static void awaitQueues(Object store) throws InterruptedException {
    Object queues = call(store, "getQueueStore");
    long end = (Long) call(store, "getMaxPhyOffset");
    // The log can end with a record that has no entry.
    for (int polls = 0;
        polls < 100 && (Long) call(queues, "getMaxPhyOffsetInConsumeQueue") < end;
        polls++) {
      Thread.sleep(3);
    }
  }

  private static void awaitDispatch(Object store) throws InterruptedException {
    for (int polls = 0; polls < 1000 && (Long) call(store, "dispatchBehindBytes") > 0; polls++) {
      Thread.sleep(1);
    }
  }

  @Override
  public Batch pull(int queue, long offset, String subscription) throws Refusal {
    Class<?> filters =
        classes.type("remoting.protocol.filter.FilterAPI", "common.filter.FilterAPI");
    Object data = call(filters, "buildSubscriptionData", Ledger.TOPIC, subscription);
    Object filter = classes.create("broker.filter.ExpressionMessageFilter", data, null, null);
    Object result = ask("getMessage", "explorers", Ledger.TOPIC, queue, offset, 32, filter);
    return new Batch(messages(result), (Long) call(result, "getNextBeginOffset"));
  }

  @Override
  public byte[] query(String key) throws Refusal {
    return messages(ask("queryMessage", Ledger.TOPIC, key, 64, 0L, Long.MAX_VALUE));
  }

  @Override
  public boolean holds(String name, SendReceipt receipt) throws Refusal {
    Object logged = ask("lookMessageByOffset", receipt.position());
    Object topic = call(logged, "getTopic");
    Object offset = call(logged, "getQueueOffset");
    Object queued =
        ask("getMessage", "explorers", topic, call(logged, "getQueueId"), offset, 1, null);
    return DecodableMessages.decode(ByteBuffer.wrap(messages(queued))).stream()
        .anyMatch(message -> name.equals(message.getProperty("UNIQ_KEY")));
  }

  private static byte[] messages(Object result) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Object message : (List<?>) call(result, "getMessageBufferList")) {
      byte[] bytes = new byte[((ByteBuffer) message).remaining()];
      ((ByteBuffer) message).get(bytes);
      out.writeBytes(bytes);
    }
    call(result, "release");
    return out.toByteArray();
  }

  @Override
  public SendReceipt send(int queue, byte[] body, int flag, Map<String, String> properties)
      throws Refusal, InterruptedException {
    Object message =
        call(
            classes.type("common.message.MessageExtBrokerInner", "store.MessageExtBrokerInner"),
            "new");

    call(message, "setTopic", Ledger.TOPIC);
    call(message, "setQueueId", queue);
    call(message, "setFlag", flag);
    call(message, "setBody", (Object) body);
    call(message, "setBodyCRC", UtilAll.crc32(body));
    call(
        classes.type("common.message.MessageAccessor"),
        "setProperties",
        message,
        new HashMap<>(properties));
    call(message, "setPropertiesString", MessageDecoder.messageProperties2String(properties));
    call(message, "setBornHost", LOOPBACK);
    call(message, "setStoreHost", LOOPBACK);
    Object result = ask("putMessage", message);
    String status = call(result, "getPutMessageStatus").toString();
    if (!status.equals("PUT_OK")) {
      throw new Refusal(status);
    }
    Object appended = call(result, "getAppendMessageResult");
    return new SendReceipt(
        (Long) call(appended, "getLogicsOffset"), (Long) call(appended, "getWroteOffset"));
  }

  /** Calls the store. A broker would answer an exception, or null, with an error code. */
  private Object ask(String method, @Nullable Object... arguments) throws Refusal {
    try {
      Object result = call(opened(), method, arguments);
      if (result instanceof String) {
        throw new Refusal(method + " returns null");
      }
      return result;
    } catch (IllegalStateException e) {
      Refusal refusal = new Refusal(Reflection.describe(e));
      refusal.initCause(e);
      throw refusal;
    }
  }

  @Override
  public void close() {
    if (opened == null) {
      return;
    }
    Thread.currentThread().interrupt(); // ends the sleep of 3 s in shutdown
    try {
      call(opened, "shutdown");
    } catch (IllegalStateException halfOpen) {
      // A store that did not start has nothing more to tell.
    } finally {
      boolean _ = Thread.interrupted();
    }
  }
}
