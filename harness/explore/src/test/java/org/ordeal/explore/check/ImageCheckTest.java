package org.ordeal.explore.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.Ledger.LoadRequest;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.check.MessageAccess.FullAccess;
import org.ordeal.explore.check.MessageAccess.Refusal;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;

class ImageCheckTest {

  private static final SystemTraits REFERENCE = SystemTraits.reference("reference");
  private static final CrashGuarantee SYNC = judge(Flush.SYNC, REFERENCE, Requirement.DOCUMENTED);
  private static final CrashGuarantee ASYNC = judge(Flush.ASYNC, REFERENCE, Requirement.DOCUMENTED);
  private static final Moment KILL = new Moment(100, Ledger.NEVER, Ledger.NEVER);

  private final long now = System.currentTimeMillis();
  private final LoadRequest first = new LoadRequest(RequestType.SEND, "m0", 0, 50, 0);
  private final LoadRequest second = new LoadRequest(RequestType.SEND, "m1", 0, 50, 1);
  private final LoadRequest afterCrash = new LoadRequest(RequestType.SEND, "m2", 0, 50, 2);
  private final LoadRequest due = new LoadRequest(RequestType.TIMER, "due", 2, 40, now - 5000);
  private final LoadRequest far =
      new LoadRequest(RequestType.TIMER, "far", 2, 40, now + 86_400_000);
  private final LoadRequest half = new LoadRequest(RequestType.HALF, "half", 3, 40, 0);
  private final List<LedgerEntry> entries =
      List.of(
          entry(new LoadRequest(RequestType.TOPIC, Ledger.TOPIC, 0, 0, 0), -1, 5),
          entry(first, 0, 10),
          entry(second, 1, 20),
          entry(due, 0, 30),
          entry(far, 1, 40),
          entry(half, 0, 50),
          entry(new LoadRequest(RequestType.POP, "popped", 4, 0, now), -1, 55),
          entry(new LoadRequest(RequestType.OFFSET, "offset-7", 1, 0, 7), -1, 60),
          entry(afterCrash, 2, 200));

  /** At the crash, the first message is 17.5 s old and the second 14 s. */
  private static LedgerEntry entry(LoadRequest request, long offset, int point) {
    return new LedgerEntry(request, new SendReceipt(offset, 0), point - 3, point, point * 350L);
  }

  private static CrashGuarantee judge(Flush flush, SystemTraits system, Requirement require) {
    return new CrashGuarantee(new Configuration(Topology.SINGLE, flush, Map.of()), system, require);
  }

  /** A broker that has recovered everything up to point 100, until a test spoils it. */
  private final class FakeBroker implements FullAccess {
    final List<List<MessageExt>> queues =
        List.of(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    final Set<String> topics = new HashSet<>(Set.of(Ledger.TOPIC));
    boolean tags = true;
    String skipped = "";
    boolean index = true;
    boolean writable = true;
    boolean halves = true;
    boolean timers = true;
    long offset = 7;
    List<String> revived = List.of("popped");

    FakeBroker() {
      List.of(first, second, due).forEach(this::store);
    }

    void store(LoadRequest r) {
      append(r.queue(), r.message().body(), r.message().flag(), r.properties());
    }

    long append(int queue, byte[] body, int flag, Map<String, String> properties) {
      MessageExt message = new MessageExt();
      message.setTopic(Ledger.TOPIC);
      message.setQueueId(queue);
      message.setQueueOffset(queues.get(queue).size());
      message.setBody(body);
      message.setBodyCRC(UtilAll.crc32(body));
      message.setFlag(flag);
      message.setBornHost(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
      message.setStoreHost(message.getBornHost());
      MessageAccessor.setProperties(message, properties);
      queues.get(queue).add(message);
      return message.getQueueOffset();
    }

    private static byte[] encoded(List<MessageExt> messages) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try {
        for (MessageExt message : messages) {
          out.writeBytes(MessageDecoder.encode(message, false));
        }
      } catch (Exception e) {
        throw new AssertionError(e);
      }
      return out.toByteArray();
    }

    @Override
    public Batch pull(int queue, long from, String tag) {
      List<MessageExt> all = queues.get(queue);
      return new Batch(
          encoded(
              all.stream()
                  .skip(from)
                  .filter(message -> tag.equals("*") || (tags && tag.equals(message.getTags())))
                  .filter(one -> tag.equals("*") || !("m" + one.getQueueOffset()).matches(skipped))
                  .toList()),
          all.size());
    }

    @Override
    public byte[] query(String key) {
      return encoded(index ? queues.getFirst() : List.of());
    }

    @Override
    public SendReceipt send(int queue, byte[] body, int flag, Map<String, String> properties)
        throws Refusal {
      if (!writable) {
        throw new Refusal("not writable");
      }
      if (!timers && properties.containsKey("TIMER_DELIVER_MS")) {
        return new SendReceipt(0, 0);
      }
      return new SendReceipt(append(queue, body, flag, properties), 0);
    }

    @Override
    public void createGroup() {}

    @Override
    public List<String> pop() {
      return revived;
    }

    @Override
    public void createTopic(String name) {
      topics.add(name);
    }

    @Override
    public Set<String> topics() {
      return topics;
    }

    @Override
    public long offset(int queue) {
      return offset;
    }

    @Override
    public void decide(String name, SendReceipt receipt, boolean commit) {
      if (halves) {
        store(half);
      }
    }
  }

  private ImageResult inspect(
      CrashGuarantee judge, Moment crash, Set<AnomalyKind> untested, Consumer<FakeBroker> spoil)
      throws Exception {
    FakeBroker broker = new FakeBroker();
    spoil.accept(broker);
    return new ImageCheck(new Ledger(entries, untested), judge)
        .of(broker, crash, Duration.ZERO, false);
  }

  private void assertBroken(AnomalyKind kind, Consumer<FakeBroker> spoil) throws Exception {
    assertThat(inspect(SYNC, KILL, Set.of(), spoil).anomalies())
        .as(kind.id())
        .anyMatch(anomaly -> anomaly.kind() == kind && !anomaly.waived());
  }

  @Test
  void shouldEndEveryObligationOfAnIntactStore() throws Exception {
    ImageResult outcome = inspect(SYNC, KILL, Set.of(), _ -> {});
    assertThat(outcome.anomalies()).isEmpty();
    assertThat(outcome.obligations().count(ObligationState.SATISFIED)).isEqualTo(7);
    assertThat(outcome.obligations().count(ObligationState.UNTESTED))
        .as("the far timer")
        .isEqualTo(1);
  }

  @Test
  void shouldCatchEachAnomaly() throws Exception {
    assertBroken(AnomalyKind.LOST, broker -> broker.queues.getFirst().removeLast());
    assertBroken(AnomalyKind.SKIPPED_BY_TAG, broker -> broker.tags = false);
    assertBroken(AnomalyKind.NOT_FOUND_BY_KEY, broker -> broker.index = false);
    assertBroken(AnomalyKind.NOT_SERVING, broker -> broker.writable = false);
    assertBroken(
        AnomalyKind.UNEXPECTED, broker -> broker.queues.getFirst().getLast().getBody()[9]++);
    assertBroken(AnomalyKind.UNEXPECTED, broker -> broker.queues.getFirst().getLast().setTags("x"));
    assertBroken(AnomalyKind.UNEXPECTED, broker -> broker.store(first));
    assertBroken(AnomalyKind.STORED_ELSEWHERE, broker -> broker.store(afterCrash));
    assertBroken(AnomalyKind.NEVER_DELIVERED, broker -> broker.queues.get(2).clear());
    assertBroken(AnomalyKind.NEVER_DELIVERED, broker -> broker.revived = List.of());
    assertBroken(AnomalyKind.EARLY_DELIVERY, broker -> broker.store(far));
    assertBroken(AnomalyKind.COMMITTED_MISSING, broker -> broker.halves = false);
    assertBroken(AnomalyKind.UNCOMMITTED_VISIBLE, broker -> broker.store(half));
    assertBroken(AnomalyKind.VANISHED, broker -> broker.topics.clear());
    assertBroken(AnomalyKind.GROUP_OFFSET_REGRESSION, broker -> broker.offset = 0);
    assertBroken(AnomalyKind.GROUP_OFFSET_REGRESSION, broker -> broker.offset = 8);
  }

  /** The entry at offset 25 has the bytes 500 to 519, so its tag begins a sector. */
  @ParameterizedTest
  @CsvSource({
    "m25, 6000, torn-entry 1",
    "m24, 6000, null 1",
    "m2[3-6], 6000, null 3;torn-entry 1",
    "m25, 400, null 1"
  })
  void shouldCountSkipsApartThatATornEntryExplains(String skipped, String fileBytes, String counts)
      throws Exception {
    FakeBroker broker = new FakeBroker();
    broker.skipped = skipped;
    List<LedgerEntry> all = new ArrayList<>(entries.subList(0, entries.size() - 1));
    for (int offset = 2; offset < 30; offset++) {
      LoadRequest send = new LoadRequest(RequestType.SEND, "m" + offset, 0, 50, offset);
      all.add(entry(send, offset, 65 + offset));
      broker.store(send);
    }
    var member =
        new Configuration(
            Topology.SINGLE, Flush.SYNC, Map.of("mappedFileSizeConsumeQueue", fileBytes));
    var guarantee = new CrashGuarantee(member, REFERENCE, Requirement.DOCUMENTED);

    ImageResult outcome =
        new ImageCheck(new Ledger(all, Set.of()), guarantee).of(broker, KILL, Duration.ZERO, false);

    assertThat(outcome.independent())
        .allMatch(one -> one.kind() == AnomalyKind.SKIPPED_BY_TAG)
        .map(one -> one.details().data().get("damage") + " " + one.count())
        .containsExactlyInAnyOrder(counts.split(";"));
  }

  @Test
  void shouldDemandANewTimerEvenIfTheImageMayLoseOldOnes() throws Exception {
    ImageCheck check = new ImageCheck(new Ledger(entries, Set.of()), ASYNC);
    Moment lacksWrites = new Moment(100, 18, 18);
    FakeBroker skipping = new FakeBroker();
    skipping.timers = false;

    assertThat(check.of(new FakeBroker(), lacksWrites, Duration.ZERO, true).anomalies()).isEmpty();
    assertThat(check.of(skipping, lacksWrites, Duration.ZERO, true).anomalies())
        .singleElement()
        .matches(one -> one.kind() == AnomalyKind.NEVER_DELIVERED && !one.waived());
  }

  @Test
  void shouldWaiveOnlyTheLossOfWhatAnImageLacks() throws Exception {
    Consumer<FakeBroker> lose = broker -> broker.queues.getFirst().removeLast();
    Moment lacksIt = new Moment(100, 18, 18);
    ImageResult waived = inspect(ASYNC, lacksIt, Set.of(), lose);
    assertThat(waived.passed()).isTrue();
    assertThat(waived.obligations().count(ObligationState.WAIVED)).isEqualTo(1);

    assertThat(inspect(SYNC, lacksIt, Set.of(), lose).passed()).isFalse();
    assertThat(inspect(ASYNC, KILL, Set.of(), lose).passed()).isFalse();
    assertThat(inspect(ASYNC, new Moment(100, 25, 25), Set.of(), lose).passed())
        .as("a later write")
        .isFalse();
    assertThat(inspect(ASYNC, new Moment(100, 18, Ledger.NEVER), Set.of(), lose).passed())
        .as("another file")
        .isFalse();
    assertThat(
            inspect(judge(Flush.ASYNC, REFERENCE, Requirement.KEEPS), lacksIt, Set.of(), lose)
                .passed())
        .isFalse();
    assertThat(
            inspect(judge(Flush.SYNC, REFERENCE, Requirement.NONE), KILL, Set.of(), lose).passed())
        .isTrue();
    assertThat(
            inspect(
                    ASYNC,
                    new Moment(100, 8, 8),
                    Set.of(),
                    broker -> broker.queues.getFirst().clear())
                .passed())
        .as("too old")
        .isFalse();
  }

  @Test
  void shouldAskForNoMoreThanIsGuaranteed() throws Exception {
    CrashGuarantee apache =
        judge(Flush.SYNC, SystemTraits.apache("Apache", "5.5.1"), Requirement.DOCUMENTED);
    assertThat(inspect(apache, KILL, Set.of(), broker -> broker.offset = 0).passed()).isTrue();
    assertThat(inspect(apache, KILL, Set.of(), broker -> broker.offset = 8).passed()).isFalse();
    ImageResult withoutIndex =
        inspect(SYNC, KILL, Set.of(AnomalyKind.NOT_FOUND_BY_KEY), b -> b.index = false);
    assertThat(withoutIndex.anomalies()).isEmpty();
  }

  @Test
  void shouldTakeOnlyAFeatureThatIsWhollyAbsentForLacking() throws Exception {
    assertThat(lacking(broker -> broker.index = false))
        .containsExactly(AnomalyKind.NOT_FOUND_BY_KEY);
    assertThat(lacking(broker -> broker.store(far))).containsExactly(AnomalyKind.EARLY_DELIVERY);

    assertThat(lacking(broker -> broker.offset = 99)).isEmpty();
    assertThat(lacking(broker -> broker.topics.clear())).isEmpty();
    assertThat(lacking(broker -> broker.queues.get(2).clear())).isEmpty();
  }

  private Set<AnomalyKind> lacking(Consumer<FakeBroker> spoil) throws Exception {
    return inspect(SYNC, KILL, Set.of(), spoil).lackingFeatures();
  }

  @Test
  void shouldTellADamagedBodyOfAMessageWithoutKeys() throws Exception {
    ImageResult outcome =
        inspect(
            SYNC,
            KILL,
            Set.of(),
            broker -> {
              broker.queues.getFirst().forEach(message -> message.setKeys("gone"));
              broker.queues.getFirst().getLast().getBody()[9]++;
            });

    assertThat(outcome.anomalies())
        .extracting(anomaly -> anomaly.details().damagedParts())
        .contains(List.of("keys"), List.of("body", "keys"));
  }

  @Test
  void shouldDemandHalfAndDelayedMessagesOfAStoreWithoutItsBroker() throws Exception {
    assertThat(holding("half", "far")).isEmpty();
    assertThat(holding("far")).containsExactly(AnomalyKind.COMMITTED_MISSING);
    assertThat(holding("half")).containsExactly(AnomalyKind.NEVER_DELIVERED);
  }

  private List<AnomalyKind> holding(Object... held) throws Exception {
    FakeBroker broker = new FakeBroker();
    var store =
        (MessageAccess)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {MessageAccess.StoreAccess.class},
                (_, method, arguments) ->
                    method.getName().equals("holds")
                        ? List.of(held).contains(arguments[0])
                        : method.invoke(broker, arguments));
    return new ImageCheck(new Ledger(entries, Set.of()), SYNC)
        .of(store, KILL, Duration.ZERO, false).anomalies().stream()
            .map(ImageAnomaly::kind)
            .toList();
  }

  @Test
  void shouldBlameAnotherBrokerForAnOffsetOnlyOnceItHadTimeToSaveIt() throws Exception {
    SystemTraits other = SystemTraits.undeclared("other");
    CrashGuarantee judge = judge(Flush.SYNC, other, Requirement.DOCUMENTED);
    FakeBroker broker = new FakeBroker();
    broker.offset = 0;

    assertThat(
            new ImageCheck(new Ledger(entries, Set.of()), judge)
                .of(broker, KILL, Duration.ZERO, false)
                .anomalies())
        .singleElement()
        .extracting(ImageAnomaly::describe)
        .asString()
        .contains("violated", "is 0, though 7 was committed at least 0 ms before");
    assertThat(judge.mayLoseOffset(5_000)).isTrue();
    assertThat(judge(Flush.SYNC, other, Requirement.KEEPS).mayLoseOffset(0)).isFalse();
  }
}
