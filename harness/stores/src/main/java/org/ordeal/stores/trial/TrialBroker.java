package org.ordeal.stores.trial;

import java.io.File;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Apache's broker as the only member of its group. It loads the store, becomes master as its mode
 * prescribes, and delivers timers and delays. It starts no server and no client.
 */
final class TrialBroker {
  private static final String APACHE = "org.apache.rocketmq.";
  private static final int POLL_MILLIS = 20;

  /** Polls without progress after which a wait ends. A frozen process does not use them up. */
  private static final int PATIENCE = 500;

  /** Polls for which a real broker fills its wheel, while it starts its servers. */
  private static final int HEAD_START = 15;

  /** The wheel holds timers for this many slots, whatever the settings are. */
  private static final long WHEEL_SLOTS = 7 * 86_400;

  private interface Gauge {
    long read() throws ReflectiveOperationException;
  }

  private final Reflected broker;
  private final Reflected config;
  private final boolean dledger;
  private final boolean controller;

  /**
   * Creates the broker.
   *
   * @param settings of the store. The rest of the broker has its defaults, so it contacts nobody
   */
  TrialBroker(Properties settings) throws ReflectiveOperationException {
    dledger = Boolean.parseBoolean(settings.getProperty("enableDLegerCommitLog"));
    controller = Boolean.parseBoolean(settings.getProperty("enableControllerMode"));
    Properties own = new Properties();
    own.putAll(Map.of("brokerIP1", "127.0.0.1", "brokerIP2", "127.0.0.1", "controllerAddr", ""));
    own.put("enableControllerMode", String.valueOf(controller));
    own.put("brokerId", dledger ? "-1" : "0");
    own.put("transactionCheckInterval", String.valueOf(Integer.MAX_VALUE));
    config = new Reflected(configured("store.config.MessageStoreConfig", settings));
    Object[] parts = {
      configured("common.BrokerConfig", own),
      configured("remoting.netty.NettyServerConfig", own),
      configured("remoting.netty.NettyClientConfig", own),
      config.target()
    };
    Class<?>[] types = List.of(parts).stream().map(Object::getClass).toArray(Class<?>[]::new);
    broker =
        new Reflected(
            Class.forName(APACHE + "broker.BrokerController")
                .getConstructor(types)
                .newInstance(parts));
  }

  private static Object configured(String name, Properties settings)
      throws ReflectiveOperationException {
    Object config = Class.forName(APACHE + name).getConstructor().newInstance();
    Class.forName(APACHE + "common.MixAll")
        .getMethod("properties2Object", Properties.class, Object.class)
        .invoke(null, settings, config);
    return config;
  }

  /** Loads and recovers the store. Returns false if the broker refuses it. */
  boolean load() throws ReflectiveOperationException {
    return Boolean.TRUE.equals(broker.call("initialize"));
  }

  Reflected store() throws ReflectiveOperationException {
    return broker.get("getMessageStore");
  }

  /** Returns the timer store; null in 4.x, or if it is turned off. */
  private @Nullable Reflected timers() throws ReflectiveOperationException {
    Object timers = isBefore5() ? null : broker.call("getTimerMessageStore");
    return timers == null ? null : new Reflected(timers);
  }

  private Reflected delays() throws ReflectiveOperationException {
    return (isBefore5() ? store() : broker).get("getScheduleMessageService");
  }

  private Map<?, ?> delayOffsets() throws ReflectiveOperationException {
    return delays().field("offsetTable") instanceof Map<?, ?> table ? table : Map.of();
  }

  private boolean isBefore5() {
    return !broker.has("changeSpecialServiceStatus", 1);
  }

  /** Adds the topics that the broker has loaded, and the offsets at which its consumers begin. */
  void describeInto(Properties answer) throws ReflectiveOperationException {
    for (Object topic : broker.get("getTopicConfigManager").map("getTopicConfigTable").keySet()) {
      answer.put(TrialAnswer.TOPIC.key(topic), "");
    }
    for (var group : broker.get("getConsumerOffsetManager").map("getOffsetTable").entrySet()) {
      String[] names = group.getKey().toString().split("@", 2);
      for (var queue : ((Map<?, ?>) group.getValue()).entrySet()) {
        String subject = names[names.length - 1] + "@" + names[0] + "/" + queue.getKey();
        answer.put(TrialAnswer.PROGRESS.key(subject), String.valueOf(queue.getValue()));
      }
    }
    for (var level : delayOffsets().entrySet()) {
      String subject = "@" + DeliveryStamp.DELAYS + "/" + ((Integer) level.getKey() - 1);
      answer.put(TrialAnswer.PROGRESS.key(subject), String.valueOf(level.getValue()));
    }
    Reflected timers = timers();
    if (timers != null) {
      answer.put(
          TrialAnswer.PROGRESS.key("@" + DeliveryStamp.TIMERS + "/0"),
          String.valueOf(timers.number("getCommitQueueOffset")));
    }
  }

  /** Starts the services in the order of {@code BrokerController.start}. */
  void start() throws ReflectiveOperationException, InterruptedException {
    store().call("start");
    Reflected timers = timers();
    if (timers != null) {
      timers.call("start");
      awaitZero(() -> untakenTimers(timers), HEAD_START);
    }
    if (dledger) {
      // The member elects itself, and the release's own handler makes it master.
      if (!awaitZero(() -> isMaster() ? 0 : 1 + undispatchedBytes(), 3 * PATIENCE)) {
        throw TrialProgram.giveUp("it did not become master of a group of one");
      }
    } else if (!isBefore5()) {
      if (controller) {
        promote();
      }
      broker.call("changeSpecialServiceStatus", true);
    }
    awaitZero(this::undispatchedBytes, PATIENCE);
  }

  /** Does what {@code ReplicasManager} does when the controller elects this broker. */
  private void promote() throws ReflectiveOperationException {
    Reflected replication = store().get("getHaService");
    replication.call("setSyncStateSet", Set.of(1L));
    replication.call("changeToMaster", (int) Math.max(0, replication.number("getLastEpoch")) + 1);
    config
        .target()
        .getClass()
        .getMethod("setBrokerRole", String.class)
        .invoke(config.target(), "SYNC_MASTER");
    Reflected replicas = broker.get("getReplicasManager");
    if (replicas.has("setFenced", 1)) {
      replicas.call("setFenced", false);
    }
  }

  private boolean isMaster() throws ReflectiveOperationException {
    return config.get("getBrokerRole").target().toString().equals("SYNC_MASTER");
  }

  /** Makes all timers and delays due, and waits until they are delivered or stand still. */
  void deliverAll() throws ReflectiveOperationException, InterruptedException {
    Reflected timers = timers();
    long now = TrialClock.currentTimeMillis();
    TrialClock.advance(Duration.ofDays(100 * 365));
    if (timers != null && end(DeliveryStamp.TIMERS, 0) > 0) {
      long horizon = now + WHEEL_SLOTS * timers.number("getPrecisionMs");
      awaitZero(
          () ->
              Math.max(0, horizon - timers.number("getCurrReadTimeMs"))
                  + undispatchedBytes()
                  + untakenTimers(timers),
          PATIENCE,
          () -> deliveredWhileReading(timers, horizon));
    }
    if (timers != null) {
      timers.call("setShouldRunningDequeue", false);
    }
    awaitZero(this::pendingDelays, PATIENCE);
    if (!awaitZero(this::undispatchedBytes, PATIENCE)) {
      System.out.println("ERROR The dispatch of the log to the queues stands still.");
    }
  }

  /** A slot with many timers keeps the wheel's time still, while the log grows. */
  private long deliveredWhileReading(Reflected timers, long horizon)
      throws ReflectiveOperationException {
    return timers.number("getCurrReadTimeMs") < horizon ? store().number("getMaxPhyOffset") : 0;
  }

  private long untakenTimers(Reflected timers) throws ReflectiveOperationException {
    return Math.max(0, end(DeliveryStamp.TIMERS, 0) - timers.number("getCommitQueueOffset"));
  }

  private long pendingDelays() throws ReflectiveOperationException {
    long pending = 0;
    for (int level = 1; level <= delays().number("getMaxDelayLevel"); level++) {
      long first = store().number("getMinOffsetInQueue", DeliveryStamp.DELAYS, level - 1);
      long next = delayOffsets().get(level) instanceof Long offset ? offset : 0;
      pending += Math.max(0, end(DeliveryStamp.DELAYS, level - 1) - Math.max(first, next));
    }
    return pending;
  }

  private long end(String topic, int queue) throws ReflectiveOperationException {
    return store().number("getMaxOffsetInQueue", topic, queue);
  }

  private long undispatchedBytes() throws ReflectiveOperationException {
    return Math.max(0, store().number("dispatchBehindBytes"));
  }

  private static boolean awaitZero(Gauge left, int patience)
      throws ReflectiveOperationException, InterruptedException {
    return awaitZero(left, patience, () -> 0);
  }

  /**
   * Returns false if some polls in a row see neither a new low of the work that is left, nor a new
   * high of the work that is done.
   */
  private static boolean awaitZero(Gauge left, int patience, Gauge done)
      throws ReflectiveOperationException, InterruptedException {
    long lowest = Long.MAX_VALUE;
    long highest = 0;
    for (int idle = 0; idle < patience; idle++) {
      long remaining = left.read();
      if (remaining == 0) {
        return true;
      }
      long finished = done.read();
      idle = remaining < lowest || finished > highest ? 0 : idle;
      lowest = Math.min(lowest, remaining);
      highest = Math.max(highest, finished);
      Thread.sleep(POLL_MILLIS);
    }
    return false;
  }

  /** Lets each table write its file, and returns one that fails. A broker only logs that. */
  Optional<String> unsavedTable() throws ReflectiveOperationException {
    Class<?> table = Class.forName(APACHE + "common.ConfigManager");
    List<Reflected> tables = new ArrayList<>();
    for (Reflected owner : List.of(broker, store())) {
      for (Field field : owner.target().getClass().getDeclaredFields()) {
        // Some releases declare a table by an interface, so the value decides.
        Object value = owner.field(field.getName());
        if (value != null && table.isInstance(value)) {
          tables.add(new Reflected(value));
        }
      }
    }
    for (Reflected saved : tables) {
      File file = new File((String) saved.get("configFilePath").target());
      boolean _ = file.setLastModified(0);
      saved.call("persist");
      if (file.isDirectory() || (file.exists() && file.lastModified() == 0)) {
        return Optional.of(file.getName());
      }
    }
    return Optional.empty();
  }
}
