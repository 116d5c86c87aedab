package org.ordeal.cli.bench;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.AckCallback;
import org.apache.rocketmq.client.consumer.AckResult;
import org.apache.rocketmq.client.consumer.AckStatus;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.PopCallback;
import org.apache.rocketmq.client.consumer.PopResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.constant.ConsumeInitMode;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingSysResponseCode;
import org.apache.rocketmq.remoting.protocol.header.AckMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/**
 * Measures two systems beside each other with the same Apache client: {@code BrokerSpeed OURS
 * THEIRS SECONDS MESSAGES TOPOLOGY,... FLUSH,...}.
 *
 * <p>Both clusters run at once, and each cell is measured in slices, ours and theirs by turns, so
 * that what else the machine does hits both. Only the ratios mean something.
 */
public final class BrokerSpeed {
  private static final int[] BODIES = {200, 4096};
  private static final int[] THREADS = {1, 16, 64};
  private static final int SLICES = 4;
  private static final int PORTS_FROM = 21_000;
  private static final int QUEUES = 8;
  private static final int BATCH = 32;
  private static final long LARGE_MESSAGES = Long.getLong("ordeal.large", 0);
  private static final int LARGE_TOPICS = 8;
  private static final int LARGE_QUEUES = 1000;
  private static final int MAX_REFUSALS = 100;
  private static final long WARM_UP_MILLIS = Long.getLong("ordeal.warmUp", 50) * 1000;
  private static final Pattern CELLS = Pattern.compile(System.getProperty("ordeal.cells", ""));
  private static final long START_MILLIS = 90_000;
  private static final int SEND_MILLIS = 10_000;
  private static final long INVISIBLE_MILLIS = 60_000;
  static final String TOPIC = "Speed";

  /**
   * Topic for pulls: one of its own, since whoever stored more large messages before would have
   * more to carry here.
   */
  private static final String PULLED = "SpeedPull";

  private final List<SystemUnderTest> systems;
  private final Path directory;
  private final Path hosts;
  private final long cellMillis;
  private final long messages;

  @SuppressWarnings("deprecation") // as in pull
  private final Map<Side, DefaultMQPullConsumer> consumers = new HashMap<>();

  private BrokerSpeed(
      List<SystemUnderTest> systems, Path directory, Path hosts, long cellMillis, long messages) {
    this.systems = systems;
    this.directory = directory;
    this.hosts = hosts;
    this.cellMillis = cellMillis;
    this.messages = messages;
  }

  /** One cluster and its clients. */
  record Side(BareCluster cluster, DefaultMQProducer producer) {}

  /** Slice of a cell; returns how many messages it moved. */
  private interface Load {
    long run(Side side) throws Exception;
  }

  /**
   * One row of the table.
   *
   * @param warmUpSlices not measured: whoever came first would pay for the client's compilation
   */
  private record Cell(String name, Load load, int warmUpSlices) {}

  /** Sums over the slices of one side. */
  private record Cost(long messages, double seconds, double cpuSeconds) {
    Cost plus(Cost other) {
      return new Cost(
          messages + other.messages, seconds + other.seconds, cpuSeconds + other.cpuSeconds);
    }

    double perSecond() {
      return messages / seconds;
    }

    double cpuMicros() {
      return cpuSeconds * 1e6 / messages;
    }
  }

  /**
   * Measures all cells and prints a table; with a system alone, only fetches what it is made of,
   * since a JVM with a hosts file of its own knows no other host. The hosts file that {@code
   * jdk.net.hosts.file} names must call every node 127.0.0.1; the clusters live beside it.
   */
  public static void main(String[] arguments) throws Exception {
    if (arguments.length == 1) {
      Systems.resolve(arguments[0], System.err::println);
      return;
    }
    Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
    Path directory = hosts.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IllegalArgumentException("The hosts file needs a directory.");
    }
    var speed =
        new BrokerSpeed(
            List.of(
                Systems.resolve(arguments[0], System.err::println),
                Systems.resolve(arguments[1], System.err::println)),
            directory,
            hosts,
            (long) (Double.parseDouble(arguments[2]) * 1000),
            Long.parseLong(arguments[3]));
    System.out.printf(
        "%-8s %-6s %-32s %10s %14s %6s %28s%n",
        "topology",
        "flush",
        "cell, messages a second",
        arguments[0],
        arguments[1],
        "ratio",
        "CPU for each, µs, and ratio");
    for (String topology : arguments[4].split(",")) {
      for (String flush : arguments[5].split(",")) {
        speed.compare(
            Topology.valueOf(topology.toUpperCase(Locale.ROOT)),
            Flush.valueOf(flush.toUpperCase(Locale.ROOT)));
      }
    }
    System.exit(0); // The client leaves threads.
  }

  @SuppressWarnings("deprecation") // as in pull
  private void compare(Topology topology, Flush flush) throws Exception {
    int nodes = topology == Topology.SINGLE ? 1 : 3;
    var spec = new ClusterSpec(topology, flush, 1, nodes, nodes, 0, 0, Map.of(), Map.of(), false);
    List<Side> sides = new ArrayList<>();
    try {
      for (int i = 0; i < systems.size(); i++) {
        Path home = Files.createDirectories(directory.resolve("cluster" + i));
        sides.add(
            start(
                systems.get(i),
                spec,
                home,
                hosts,
                topology.label() + flush + i,
                PORTS_FROM + i * 1000));
      }
      if (topology != Topology.SINGLE) {
        row(topology, flush, "idle memory, MiB", memory(sides));
      }
      if (messages > 0) {
        for (Side side : sides) {
          fill(side);
        }
      }
      // After the batches, which make the compilers begin again.
      for (int threads : new int[] {16, 1}) {
        alternate(sides, side -> send(side, 1024, threads, WARM_UP_MILLIS / 2), 1);
      }
      measure(topology, flush, sides, "");
      if (LARGE_MESSAGES > 0) {
        double[] failed = new double[sides.size()];
        double[] perSecond = new double[sides.size()];
        for (int i = 0; i < sides.size(); i++) {
          long began = System.nanoTime();
          failed[i] = (double) enlarge(sides.get(i));
          perSecond[i] = LARGE_MESSAGES * 1e9 / (System.nanoTime() - began);
        }
        row(topology, flush, "enlarging, in batches", perSecond);
        row(topology, flush, "failed batches while enlarging", failed);
        measure(topology, flush, sides, "large: ");
      }
    } finally {
      consumers.values().forEach(consumer -> consumer.shutdown());
      consumers.clear();
      for (Side side : sides) {
        side.producer.shutdown();
        side.cluster.warnings().forEach(System.err::println);
        side.cluster.close();
      }
    }
  }

  private void measure(Topology topology, Flush flush, List<Side> sides, String store)
      throws Exception {
    List<Cell> cells = new ArrayList<>();
    long slice = cellMillis / SLICES;
    for (int body : BODIES) {
      for (int threads : THREADS) {
        String name = "send %d B, %d thread%s".formatted(body, threads, threads == 1 ? "" : "s");
        cells.add(new Cell(name, side -> send(side, body, threads, slice), 0));
      }
    }
    if (messages > 0) {
      cells.add(new Cell("pull", side -> pull(side, 2 * slice), SLICES));
      cells.add(new Cell("pop and ack", side -> pop(side, slice), 2 * SLICES));
    }
    for (Cell cell : cells) {
      if (CELLS.matcher(store + cell.name).find()) {
        alternate(sides, cell.load, cell.warmUpSlices);
        Cost[] costs = alternate(sides, cell.load, SLICES);
        print(
            topology,
            flush,
            store + cell.name,
            new double[] {costs[0].perSecond(), costs[1].perSecond()},
            "%10.2f %10.2f %6.2f"
                .formatted(
                    costs[0].cpuMicros(),
                    costs[1].cpuMicros(),
                    costs[0].cpuMicros() / costs[1].cpuMicros()));
      }
    }
  }

  /**
   * Adds the messages of a large store, spread over 8,000 queues. Returns the number of batches
   * that failed, as they do when the leader changes.
   */
  @SuppressWarnings("deprecation") // as in serves
  private static long enlarge(Side side) throws Exception {
    String broker = side.producer.fetchPublishMessageQueues(TOPIC).getFirst().getBrokerName();
    return together(
        LARGE_TOPICS,
        thread -> {
          String topic = "SpeedLarge" + thread;
          side.producer.createTopic("TBW102", topic, LARGE_QUEUES, Map.of());
          long failed = 0;
          for (long i = 0; i * BATCH * LARGE_TOPICS < LARGE_MESSAGES; ) {
            var batch =
                Stream.generate(() -> new Message(topic, new byte[200])).limit(BATCH).toList();
            var queue = new MessageQueue(topic, broker, (int) (i % LARGE_QUEUES));
            try {
              i += acknowledged(() -> side.producer.send(batch, queue)) ? 1 : 0;
            } catch (MQBrokerException | MQClientException | RemotingException refusal) {
              if (++failed > MAX_REFUSALS) {
                throw refusal;
              }
              TimeUnit.SECONDS.sleep(1);
              side.producer
                  .getDefaultMQProducerImpl()
                  .getMqClientFactory()
                  .updateTopicRouteInfoFromNameServer();
            }
          }
          return failed;
        });
  }

  static Side start(
      SystemUnderTest system, ClusterSpec spec, Path home, Path hosts, String group, int firstPort)
      throws Exception {
    BareCluster cluster = BareCluster.start(system, spec, home, hosts, firstPort);
    var producer = new DefaultMQProducer(group);
    producer.setNamesrvAddr(cluster.nameServerAddresses());
    producer.setInstanceName(group);
    producer.setSendMsgTimeout(SEND_MILLIS);
    producer.setVipChannelEnabled(false);
    var side = new Side(cluster, producer);
    try {
      producer.start();
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(START_MILLIS);
      while (!serves(side)) {
        if (!cluster.ended().isEmpty() || System.nanoTime() > deadline) {
          throw new IllegalStateException(
              "%s did not start: %s".formatted(system.name(), cluster.ended()));
        }
        TimeUnit.MILLISECONDS.sleep(200);
      }
      return side;
    } catch (Exception e) {
      producer.shutdown();
      cluster.warnings().forEach(System.err::println);
      cluster.close();
      throw e;
    }
  }

  @SuppressWarnings("deprecation") // the old way to create a topic, which all clients have
  private static boolean serves(Side side) {
    try {
      side.producer.createTopic("TBW102", TOPIC, QUEUES, Map.of());
      side.producer.createTopic("TBW102", PULLED, QUEUES, Map.of());
      return side.producer.send(new Message(TOPIC, new byte[8])).getSendStatus()
          == SendStatus.SEND_OK;
    } catch (Exception e) {
      return false;
    }
  }

  private static double[] memory(List<Side> sides) {
    return sides.stream().mapToDouble(side -> side.cluster.memoryMebibytes()).toArray();
  }

  /** Runs the slices of both sides by turns; the best slice is not taken, all are. */
  private static Cost[] alternate(List<Side> sides, Load load, int slices) throws Exception {
    Cost[] costs = {new Cost(0, 0, 0), new Cost(0, 0, 0)};
    for (int slice = 0; slice < slices; slice++) {
      for (int turn = 0; turn < sides.size(); turn++) {
        // Every other round the other way about, so that neither always comes first.
        int i = slice % 2 == 0 ? turn : sides.size() - 1 - turn;
        BareCluster cluster = sides.get(i).cluster;
        double cpuBefore = cluster.brokerCpuSeconds();
        long began = System.nanoTime();
        long moved = load.run(sides.get(i));
        double seconds = (System.nanoTime() - began) / 1e9;
        costs[i] = costs[i].plus(new Cost(moved, seconds, cluster.brokerCpuSeconds() - cpuBefore));
      }
    }
    return costs;
  }

  private static long send(Side side, int bodyBytes, int threads, long millis) throws Exception {
    byte[] body = new byte[bodyBytes];
    Arrays.fill(body, (byte) 'x');
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    return together(
        threads,
        thread -> {
          long sent = 0;
          while (System.nanoTime() < until) {
            if (acknowledged(() -> side.producer.send(new Message(TOPIC, body)))) {
              sent++;
            }
          }
          return sent;
        });
  }

  /**
   * Returns whether a send was acknowledged. On a slow machine Apache's broker refuses some as
   * busy.
   */
  private static boolean acknowledged(Callable<SendResult> send) throws Exception {
    try {
      return send.call().getSendStatus() == SendStatus.SEND_OK;
    } catch (MQBrokerException | MQClientException e) {
      Throwable cause = e instanceof MQClientException ? e.getCause() : e;
      if (cause instanceof MQBrokerException refusal
          && refusal.getResponseCode() == RemotingSysResponseCode.SYSTEM_BUSY) {
        return false;
      }
      throw e;
    }
  }

  /** A task of one of several threads. */
  private interface Task {
    long run(int thread) throws Exception;
  }

  private static long together(int threads, Task task) throws Exception {
    try (var executor = Executors.newFixedThreadPool(threads)) {
      List<Callable<Long>> tasks = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        int thread = i;
        tasks.add(() -> task.run(thread));
      }
      long sum = 0;
      for (Future<Long> each : executor.invokeAll(tasks)) {
        sum += each.get();
      }
      return sum;
    }
  }

  /**
   * Returns a message with the properties that brokers add to a single one. 5.5.0 does not add them
   * within a batch, as 5.1.0 and the reference do, and its consumers would have less to decode.
   */
  private static Message pulledMessage() {
    var message = new Message(PULLED, new byte[200]);
    message
        .getProperties()
        .putAll(
            Map.of("CLUSTER", "OrdealCluster", "MSG_REGION", "DefaultRegion", "TRACE_ON", "true"));
    return message;
  }

  /** Stores the wanted number of messages of 200 bytes. */
  private void fill(Side side) throws Exception {
    together(
        QUEUES,
        thread -> {
          MessageQueue queue = side.producer.fetchPublishMessageQueues(PULLED).get(thread);
          long wanted = messages / QUEUES + 1;
          long sent = 0;
          int refused = 0;
          while (sent < wanted) {
            List<Message> batch = new ArrayList<>();
            for (int i = 0; i < BATCH; i++) {
              batch.add(pulledMessage());
            }
            if (acknowledged(() -> side.producer.send(batch, queue))) {
              sent += BATCH;
              refused = 0;
            } else if (++refused > MAX_REFUSALS) {
              throw new IllegalStateException(
                  "A broker refused %d batches in a row.".formatted(refused));
            }
          }
          return 0;
        });
  }

  /** Pulls all queues for a fixed time, again from their start. Returns the number of messages. */
  @SuppressWarnings("deprecation") // The pull consumer measures the broker, not a rebalance.
  private long pull(Side side, long millis) throws Exception {
    if (!consumers.containsKey(side)) { // In the warm-up: a start takes longer than a slice.
      var consumer = new DefaultMQPullConsumer("speed" + System.nanoTime());
      consumer.setNamesrvAddr(side.cluster.nameServerAddresses());
      consumer.setInstanceName("pull" + System.nanoTime());
      consumer.setVipChannelEnabled(false);
      consumer.start();
      consumers.put(side, consumer);
    }
    var consumer = Objects.requireNonNull(consumers.get(side));
    var queues = List.copyOf(consumer.fetchSubscribeMessageQueues(PULLED));
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    return together(
        queues.size(),
        thread -> {
          long got = 0;
          long offset = 0;
          while (System.nanoTime() < until) {
            var result = consumer.pull(queues.get(thread), "*", offset, BATCH);
            if (result.getPullStatus() == PullStatus.FOUND) {
              got += result.getMsgFoundList().size();
            }
            offset =
                result.getNextBeginOffset() < result.getMaxOffset()
                    ? result.getNextBeginOffset()
                    : 0;
          }
          return got;
        });
  }

  /** A new group pops batches, and acknowledges each message. Returns the acknowledged ones. */
  @SuppressWarnings("deprecation") // No consumer class pops and acknowledges on request.
  private static long pop(Side side, long millis) throws Exception {
    var client = side.producer.getDefaultMQProducerImpl().getMqClientFactory();
    var api = client.getMQClientAPIImpl();
    String broker = side.producer.fetchPublishMessageQueues(PULLED).getFirst().getBrokerName();
    String address = client.findBrokerAddressInPublish(broker);
    String group = "pop" + System.nanoTime();
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    return together(
        QUEUES,
        queue -> {
          long acknowledged = 0;
          while (System.nanoTime() < until) {
            var pop = new PopMessageRequestHeader();
            pop.setConsumerGroup(group);
            pop.setTopic(PULLED);
            pop.setQueueId(queue);
            pop.setMaxMsgNums(BATCH);
            pop.setInvisibleTime(INVISIBLE_MILLIS);
            pop.setInitMode(ConsumeInitMode.MIN);
            pop.setBornTime(System.currentTimeMillis());
            var popped = new Popped();
            api.popMessageAsync(broker, address, pop, SEND_MILLIS, popped);
            for (var message : popped.get()) {
              var ack = new AckMessageRequestHeader();
              ack.setConsumerGroup(group);
              ack.setTopic(PULLED);
              ack.setQueueId(queue);
              ack.setOffset(message.getQueueOffset());
              ack.setExtraInfo(message.getProperty(MessageConst.PROPERTY_POP_CK));
              var acked = new Acked();
              api.ackMessageAsync(address, SEND_MILLIS, acked, ack);
              acknowledged += acked.get() ? 1 : 0;
            }
          }
          return acknowledged;
        });
  }

  private static final class Popped extends CompletableFuture<List<MessageExt>>
      implements PopCallback {
    @Override
    public void onSuccess(PopResult result) {
      complete(Objects.requireNonNullElse(result.getMsgFoundList(), List.of()));
    }

    @Override
    public void onException(Throwable refusal) {
      complete(List.of());
    }
  }

  private static final class Acked extends CompletableFuture<Boolean> implements AckCallback {
    @Override
    public void onSuccess(AckResult result) {
      complete(result.getStatus() == AckStatus.OK);
    }

    @Override
    public void onException(Throwable refusal) {
      complete(false);
    }
  }

  private static void row(Topology topology, Flush flush, String cell, double[] values) {
    print(topology, flush, cell, values, "");
  }

  private static void print(
      Topology topology, Flush flush, String cell, double[] values, String cpu) {
    System.out.printf(
        "%-8s %-6s %-32s %10.0f %14.0f %6.2f %28s   load %.0f%n",
        topology.label(),
        flush.name().toLowerCase(Locale.ROOT),
        cell,
        values[0],
        values[1],
        values[0] / values[1],
        cpu,
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
  }
}
