package org.ordeal.workloads;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.workloads.application.ClassicLibrary;
import org.ordeal.workloads.application.ClientLibrary;
import org.ordeal.workloads.application.Consumers;
import org.ordeal.workloads.application.Groups;
import org.ordeal.workloads.application.GrpcEndpoint;
import org.ordeal.workloads.application.InvalidSend;
import org.ordeal.workloads.application.Producers;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClientProgram.Background;
import org.ordeal.workloads.client.MessageSizes;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.client.QueueFollower;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.features.CommittingConsumer;
import org.ordeal.workloads.features.LockRivals;
import org.ordeal.workloads.features.MetadataChurn;
import org.ordeal.workloads.recorder.RecordedProcess;

/** The part of an {@link ApplicationWorkload} that runs in a client node. */
class ApplicationProgram implements ClientProgram {

  /** Shares of the operations. */
  private static final Map<Feature, Integer> WEIGHTS =
      Map.of(
          Feature.SENDS, 24,
          Feature.BATCHES, 2,
          Feature.DELAY_LEVELS, 3,
          Feature.TIMERS, 3,
          Feature.TRANSACTIONS, 7,
          Feature.FIFO, 6,
          Feature.CHURN, 6,
          Feature.LIMITS, 2,
          Feature.RECALLS, 2);

  /** Plain messages go last, since they arrive at once. */
  private static final List<Feature> SWEPT =
      EnumSet.range(Feature.SENDS, Feature.FIFO).stream().toList().reversed();

  /** A level, from 1, is its place in {@code messageDelayLevel}. */
  private static final long[] LEVEL_MILLIS = {1_000, 5_000, 10_000};

  private static final long FOLLOWER_PAUSE_MILLIS = 400;
  private static final int LARGEST_BATCH = 16;
  private static final long REQUEST_MILLIS = 3_000;

  private final ClientEnvironment environment;
  private final Set<Feature> features;
  private final Map<String, MetadataChurn> names = new ConcurrentHashMap<>();
  private final CommittingConsumer committing;
  private @Nullable ClientLibrary library;
  private @Nullable Consumers consumers;
  private volatile long generatedNanos = System.nanoTime();

  ApplicationProgram(ClientEnvironment environment, Set<Feature> features) {
    this.environment = environment;
    this.features = features;
    this.committing =
        new CommittingConsumer(
            environment, new Operations(environment, MessageSizes.exactly(1), REQUEST_MILLIS));
  }

  private MetadataChurn names(String brokers) {
    boolean limits = features.contains(Feature.LIMITS);
    return names.computeIfAbsent(brokers, _ -> new MetadataChurn(environment, brokers, limits));
  }

  @Override
  public List<String> consumerGroups() {
    Layout any = Layout.of("t", 1, List.of("g"), 1);
    Set<Feature> subscribed = new Groups(environment, any, features).subscriptions().keySet();
    return features.stream()
        .filter(feature -> subscribed.contains(feature) || feature == Feature.OFFSETS)
        .map(feature -> Groups.onBrokers(feature.group()))
        .toList();
  }

  @Override
  public void setUp(Request.CreateTopics setup) throws Exception {
    new Groups(environment, setup.layout(), features).setUp();
  }

  @Override
  public Traffic traffic(Request.Load load, RandomGenerator random) throws Exception {
    return new Everything(load, random, open(load, true));
  }

  /** Opens the library and starts the consumers, if wanted, unless an earlier load has done so. */
  final ClientLibrary open(Request.Load load, boolean consumes) throws Exception {
    if (library == null) {
      var checker = Producers.checker(environment.recorder(), load.layout().topics());
      library =
          environment.config().speaksGrpc()
              ? GrpcEndpoint.ofNode(environment, load, checker)
              : new ClassicLibrary(environment, load, checker);
      consumers =
          new Consumers(
              environment,
              library,
              new Groups(environment, load.layout(), consumes ? features : Set.of()),
              load.seed(),
              new LoadOptions(load.options()).integer(QueueTraffic.CLIENT_INDEX, 0) == 0,
              () -> System.nanoTime() - generatedNanos < TimeUnit.SECONDS.toNanos(1));
    }
    return library;
  }

  /** The last leader, too, is asked for offsets and for what exists. */
  @Override
  public void settle(FinalRead finalRead) throws InterruptedException {
    long millis = Math.min(FinalRead.SETTLING.toMillis(), 3 * finalRead.timeoutMillis());
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    if (features.contains(Feature.OFFSETS)) {
      committing.settle(
          finalRead.layout().queues().stream()
              .filter(queue -> MessageType.of(queue.topic()) == MessageType.NORMAL)
              .toList(),
          deadline);
    }
    RecordedProcess process = environment.recorder().newProcess();

    for (String group :
        features.contains(Feature.CHURN) ? finalRead.layout().groups() : List.<String>of()) {
      while (!names(group).list(process) && System.nanoTime() < deadline) {
        Thread.sleep(200);
      }
    }
  }

  @Override
  public void close() {
    if (consumers != null && library != null) {
      consumers.close();
      library.close();
    }
  }

  private final class Everything extends SendTraffic {
    private final Producers producers;
    private final List<Feature> lots = new ArrayList<>();
    private final Queue<Supplier<LaneStep>> sweep = new ConcurrentLinkedQueue<>();
    private final List<String> groups = load.layout().groups();

    /** The steps of each feature so far. Client nodes begin at different numbers. */
    private final Map<Feature, Integer> turns = new EnumMap<>(Feature.class);

    private final AtomicInteger sweeps = new AtomicInteger();
    private int position;

    Everything(Request.Load load, RandomGenerator random, ClientLibrary library) {
      super(ApplicationProgram.this.environment, load, random);
      this.producers = new Producers(library, environment, sizes());
      // Each feature comes at even distances, so that it has work pending at any moment.
      int slots = Collections.max(WEIGHTS.values());
      for (int slot = 0; slot < slots; slot++) {
        for (Feature feature : features) {
          int weight = WEIGHTS.getOrDefault(feature, 0);
          if (slot * weight % slots < weight) {
            lots.add(feature);
          }
        }
      }
      position = random.nextInt(lots.size());
    }

    /** One lane for each queue, and behind them one for the names of each broker group. */
    @Override
    public List<Integer> lanes() {
      List<Integer> lanes = new ArrayList<>(super.lanes());
      lanes.addAll(Collections.nCopies(groups.size(), 2));
      return lanes;
    }

    @Override
    public void sweep() {
      sweeps.incrementAndGet();
      sweep.clear();
      // The next fault waits for a delivery of each level, so the longest delay goes first.
      for (int i = LEVEL_MILLIS.length; i > 1 && features.contains(Feature.DELAY_LEVELS); i--) {
        int level = i;
        int lane = lanes(MessageType.DELAY)[0];
        LoadStep send =
            own -> producers.sendLater(own, queues.get(lane), LEVEL_MILLIS[level - 1], level, "");
        sweep.add(() -> new LaneStep(lane, send));
      }
      for (Feature feature : SWEPT.stream().filter(features::contains).toList()) {
        for (int lane : lanes(feature.type())) {
          sweep.add(() -> new LaneStep(lane, step(feature, queues.get(lane), true)));
        }
      }
    }

    @Override
    public LaneStep next() {
      generatedNanos = System.nanoTime();
      Supplier<LaneStep> swept = sweep.poll();
      if (swept != null) {
        return swept.get();
      }
      position = (position + 1) % lots.size();
      Feature feature = lots.get(position);
      if (feature == Feature.CHURN) {
        int group = random.nextInt(groups.size());
        int turn = turn(feature);
        return new LaneStep(
            queues.size() + group, process -> names(groups.get(group)).step(process, turn));
      } else if (feature == Feature.LIMITS) {
        int lane = random.nextInt(queues.size());
        InvalidSend[] all = InvalidSend.values();
        InvalidSend invalid = all[turn(feature) % all.length];
        return new LaneStep(lane, own -> producers.sendInvalid(own, queues.get(lane), invalid));
      }
      int[] lanes = lanes(feature.type());
      int lane = lanes[random.nextInt(lanes.length)];
      return new LaneStep(lane, step(feature, queues.get(lane), false));
    }

    private int[] lanes(MessageType type) {
      return IntStream.range(0, queues.size())
          .filter(lane -> MessageType.of(queues.get(lane).topic()) == type)
          .toArray();
    }

    /** In a sweep, delays are short and every other transaction waits for a check-back. */
    private LoadStep step(Feature feature, Layout.Queue queue, boolean swept) {
      int turn = swept ? 0 : turn(feature);
      String mark = swept ? "" : mark(feature, turn);
      int size = MessageVariant.LARGEST.marks(mark) ? 2 : random.nextInt(LARGEST_BATCH) + 1;
      int levels = LEVEL_MILLIS.length;
      int level = MessageVariant.RARE_OPTIONS.marks(mark) ? levels : turn % levels + 1;
      // Only the long timers of variants roll in the wheel, not the many checkpoints of pops.
      int seconds = mark.isEmpty() ? turn % 2 * 5 + random.nextInt(5) : turn % 2 * 11;
      long millis = (swept ? 1 : seconds) * 1_000L + random.nextInt(1, 1_000);
      TransactionDecision decision =
          random.nextInt(8) < 5 ? TransactionDecision.COMMIT : TransactionDecision.ROLLBACK;
      boolean later = swept ? queue.id() % 2 == 0 : turn % 3 == 0;
      return switch (feature) {
        case BATCHES -> process -> producers.sendBatch(process, queue, size, mark);
        case DELAY_LEVELS ->
            process -> producers.sendLater(process, queue, LEVEL_MILLIS[level - 1], level, mark);
        case TIMERS -> process -> producers.sendLater(process, queue, millis, 0, mark);
        case RECALLS -> process -> producers.recall(process, queue);
        case TRANSACTIONS ->
            process -> producers.transact(process, queue.topic(), decision, later, mark);
        default -> process -> producers.send(process, queue, mark);
      };
    }

    private int turn(Feature feature) {
      return turns.merge(feature, options.integer(CLIENT_INDEX, 0), (last, _) -> last + 1);
    }

    /**
     * Gives each kind of message each variant once in about six cycles. The period has no factor in
     * common with those of delays and check-backs, so that all combinations come.
     */
    private String mark(Feature feature, int turn) {
      int place = turn % (6 * WEIGHTS.getOrDefault(feature, 0) + 1);
      MessageVariant[] all = MessageVariant.values();
      String mark =
          features.contains(Feature.LIMITS) && place < all.length ? all[place].mark() : "";
      boolean spared =
          (feature == Feature.TIMERS || feature == Feature.TRANSACTIONS)
              && sweeps.get() < options.integer(ApplicationWorkload.SWEEPS_BEFORE_LARGEST, 0);
      return spared && MessageVariant.LARGEST.marks(mark) ? "" : mark;
    }

    @Override
    public Map<String, Background> background() {
      Map<String, Background> readers = new HashMap<>(super.background());
      if (!consumerGroups().isEmpty()) {
        // Groups read the other queues.
        readers.keySet().removeIf(follower -> !MessageType.of(follower).isHeld());
      }
      if (features.contains(Feature.PUSH)) {
        // That group sees each message first, so nothing is gained by frequent polls.
        readers.replaceAll(
            (_, reader) ->
                process -> {
                  reader.run(process);
                  Thread.sleep(FOLLOWER_PAUSE_MILLIS);
                });
      }
      if (features.contains(Feature.OFFSETS)) {
        Map<String, Background> ofOffsets = oneReaderPerQueue("consume", committing::of);
        ofOffsets.keySet().removeIf(name -> MessageType.of(name) != MessageType.NORMAL);
        readers.putAll(ofOffsets);
      }
      if (features.contains(Feature.PUSH) && options.integer(CLIENT_INDEX, 0) == 0) {
        readers.put(
            "followers", QueueFollower.ofFollowers(environment, operations, queues.getFirst()));
      }
      if (features.contains(Feature.FIFO) && !environment.config().speaksGrpc()) {
        readers.put(
            "locks", new LockRivals(environment, queues.get(lanes(MessageType.FIFO)[0]))::run);
      }
      return readers;
    }
  }
}
