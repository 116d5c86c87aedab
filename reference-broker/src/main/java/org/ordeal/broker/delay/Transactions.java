package org.ordeal.broker.delay;

import static org.ordeal.replication.api.AppendOutcome.DONE;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.Replica.TagFilter;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transactional messages: 37, and the questions after those that nobody ended.
 *
 * <p>A half message lies in {@code RMQ_SYS_TRANS_HALF_TOPIC}, invisible to consumers, with its true
 * topic as a property. Ending it appends, <em>in one atomic append</em>, the message to its true
 * topic (commit only) and a mark with the half message's offset to {@code
 * RMQ_SYS_TRANS_OP_HALF_TOPIC}: so a half message is never both done and not done, which Apache's
 * two separate writes allow. The leader walks the half topic from a replicated position; it asks a
 * producer of the group after each half message that is unmarked and older than the timeout, and
 * gives up after transactionCheckMax questions: the message goes to {@code
 * TRANS_CHECK_MAX_TIME_TOPIC}.
 */
public final class Transactions implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Transactions.class);

  private static final String GROUP = HeldBack.HALF.group();
  private static final int TYPE_BITS = 12;
  private static final int COMMIT = 8;
  private static final int ROLLBACK = 12;
  private static final int BATCH = 64;
  private static final int MAX_OPEN = 100_000;
  private static final int MAX_BYTES = 1 << 20;
  private static final Duration FIRST_LOOK = Duration.ofSeconds(1);

  /** A half message that was not ended when it was last looked at. */
  private record Open(long offset, int asked, long sinceMillis, long waitMillis) {}

  private final BrokerContext node;
  private final DelayedDelivery delayed;
  private final BrokerSettings.TransactionChecks settings;
  private final Worker worker;

  /** Ends that are on their way, by the half message's offset. */
  private final Map<Long, CompletableFuture<AppendOutcome>> ending = new ConcurrentHashMap<>();

  // Touched on the worker's thread, valid for one term.
  private final Map<Long, Open> open = new HashMap<>();
  private final Set<Long> ended = new HashSet<>();
  private long halfRead;
  private long marksRead;
  private long term = -1;

  public Transactions(BrokerContext node, DelayedDelivery delayed) {
    this.delayed = delayed;
    this.node = node;
    this.settings = node.settings().transactions();
    this.worker = new Worker("transactions", node.clock());
  }

  public void start() {
    worker.repeat(Collections.min(List.of(FIRST_LOOK, settings.interval())), this::tick);
  }

  /** Refuses a further half message where too many are open: each of them takes memory. */
  public static void requireRoom(Replica replica) throws BadRequestException {
    long ended =
        Math.max(
            replica.maxOffset(Topics.HALF_DONE, 0), replica.consumerOffset(GROUP, Topics.HALF, 0));
    if (replica.maxOffset(Topics.HALF, 0) - ended >= MAX_OPEN) {
      throw new BadRequestException(ResponseCode.SYSTEM_BUSY, MAX_OPEN + " transactions are open.");
    }
  }

  /** Ends a transaction; an end of unknown kind leaves it open, to be asked after. */
  public void end(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    int kind = fields.number("commitOrRollback") & TYPE_BITS;
    long commitLogOffset = fields.large("commitLogOffset");
    long halfOffset = fields.large("tranStateTableOffset");
    var producerGroup = fields.text("producerGroup", "");
    if (kind != COMMIT && kind != ROLLBACK) {
      return; // Apache's broker does not answer either.
    }
    node.readAsLeader(
        exchange,
        () -> {
          var bytes = node.replica().messageAt(commitLogOffset);
          if (bytes == null) {
            return AppendResponses.refused(
                ResponseCode.SYSTEM_ERROR, "Find prepared transaction message failed");
          }
          var half = StoredMessage.decode(bytes);
          if (!half.topic().equals(Topics.HALF)
              || half.queueOffset() != halfOffset
              || !producerGroup.equals(half.properties().get(MessageProperties.PRODUCER_GROUP))) {
            return AppendResponses.refused(
                ResponseCode.SYSTEM_ERROR,
                "The prepared message is not the one that the request names");
          }
          var drafts =
              kind == COMMIT ? List.of(visible(half), mark(halfOffset)) : List.of(mark(halfOffset));
          AppendResponses.reply(exchange, endOnce(halfOffset, drafts));
          return null;
        });
  }

  /**
   * Appends what ends a half message, its mark included, unless it has been ended already. While
   * another end of the same is on its way, the outcome is that one's.
   */
  private CompletableFuture<AppendOutcome> endOnce(long halfOffset, List<MessageDraft> drafts) {
    var mine = new CompletableFuture<AppendOutcome>();
    var running = ending.putIfAbsent(halfOffset, mine);
    if (running != null) {
      return running;
    }
    try {
      var ended =
          isMarked(halfOffset) ? CompletableFuture.completedFuture(DONE) : node.append(drafts);
      var _ =
          ended.thenAccept(
              outcome -> {
                ending.remove(halfOffset);
                mine.complete(outcome);
              });
    } catch (RuntimeException e) {
      ending.remove(halfOffset);
      mine.complete(new AppendOutcome.Unknown("The transaction could not be ended: " + e));
      throw e;
    }
    return mine;
  }

  /** Returns whether a half message has been ended: a repeated end must not deliver it twice. */
  private boolean isMarked(long halfOffset) {
    return !node.replica()
        .messagesByKey(Topics.HALF_DONE, Long.toString(halfOffset), 1, 0, Long.MAX_VALUE)
        .isEmpty();
  }

  /**
   * Returns the message as consumers see it: with all properties, as from Apache's broker, since
   * clients take the transaction's id from a message only where {@code TRAN_MSG} is true. It may
   * have to wait for a time first.
   */
  private MessageDraft visible(StoredMessage half) throws BadRequestException {
    var topic = half.realTopic();
    int queueId = half.realQueueId();
    var properties = new LinkedHashMap<>(half.properties());
    properties.remove(MessageProperties.REAL_TOPIC);
    properties.remove(MessageProperties.REAL_QUEUE_ID);
    var held = delayed.divert(topic, queueId, properties);
    return half.movedTo(
        held == null ? topic : held.topic(),
        held == null ? queueId : held.queueId(),
        properties,
        (half.sysFlag() & ~TYPE_BITS) | COMMIT,
        half.reconsumeTimes(),
        half.commitLogOffset());
  }

  private MessageDraft mark(long halfOffset) {
    var text = Long.toString(halfOffset);
    return node.ownMessage(
        Topics.HALF_DONE,
        text.getBytes(StandardCharsets.UTF_8),
        Map.of(MessageProperties.TAGS, "d", MessageProperties.KEYS, text));
  }

  private void tick() throws BadRequestException {
    var role = node.replica().role();
    if (!role.leads()) {
      term = -1;
      return;
    }
    if (role.term() != term) {
      term = role.term();
      open.clear();
      ended.clear();
      halfRead = Math.max(0, node.replica().consumerOffset(GROUP, Topics.HALF, 0));
      marksRead = Math.max(0, node.replica().consumerOffset(GROUP, Topics.HALF_DONE, 0));
    }
    readHalves();
    readMarks();
    ask();
    advance();
  }

  private void readHalves() throws BadRequestException {
    while (true) {
      var found = node.replica().fetch(Topics.HALF, 0, halfRead, BATCH, MAX_BYTES, TagFilter.ALL);
      if (found.isGone(halfRead)) {
        log.warn(
            "Half messages {} to {} were deleted for space, or damaged.",
            halfRead,
            found.nextOffset());
        halfRead = found.nextOffset();
        continue;
      }
      if (found.status() != Fetch.Status.FOUND) {
        return;
      }
      for (var half : StoredMessage.decodeAll(found.messages())) {
        long wait = settings.timeout().toMillis();
        var immunity = half.properties().get(MessageProperties.CHECK_IMMUNITY_SECONDS);
        if (immunity != null && immunity.matches("[0-9]{1,6}")) {
          wait = Long.parseLong(immunity) * 1000;
        }
        if (!ended.remove(half.queueOffset())
            && (open.size() < MAX_OPEN || !isMarked(half.queueOffset()))) {
          open.put(
              half.queueOffset(), new Open(half.queueOffset(), 0, half.storeTimestamp(), wait));
        }
        halfRead = half.queueOffset() + 1;
      }
    }
  }

  private void readMarks() throws BadRequestException {
    while (true) {
      var found =
          node.replica().fetch(Topics.HALF_DONE, 0, marksRead, BATCH, MAX_BYTES, TagFilter.ALL);
      if (found.isGone(marksRead)) {
        marksRead = found.nextOffset();
        continue;
      }
      if (found.status() != Fetch.Status.FOUND) {
        return;
      }
      for (var mark : StoredMessage.decodeAll(found.messages())) {
        long half = Long.parseLong(new String(mark.body(), StandardCharsets.UTF_8));
        if (open.remove(half) == null && half >= halfRead) {
          ended.add(half);
        }
        marksRead = mark.queueOffset() + 1;
      }
    }
  }

  private void ask() throws BadRequestException {
    long now = node.clock().millis();
    long interval = settings.interval().toMillis();
    for (var each : List.copyOf(open.values())) {
      if (each.sinceMillis() > now) {
        // A clock was ahead, by any amount. The wait begins anew, and does not grow by that.
        open.put(each.offset(), new Open(each.offset(), each.asked(), now, each.waitMillis()));
        continue;
      }
      if (each.sinceMillis() + each.waitMillis() > now) {
        continue;
      }
      var half = half(each.offset());
      if (half == null) {
        if (!node.replica()
            .fetch(Topics.HALF, 0, each.offset(), 1, MAX_BYTES, TagFilter.ALL)
            .isGone(each.offset())) {
          continue; // Not readable here and now: it stays open, for this leader or the next.
        }
        log.warn(
            "The half message {} was deleted for space, or damaged, while it was open.",
            each.offset());
        open.remove(each.offset());
      } else if (each.asked() >= settings.maxChecks()) {
        open.put(each.offset(), new Open(each.offset(), each.asked(), now, interval));
        giveUp(half);
      } else {
        question(half, each.asked() + 1);
        open.put(each.offset(), new Open(each.offset(), each.asked() + 1, now, interval));
      }
    }
  }

  private @Nullable StoredMessage half(long offset) throws BadRequestException {
    var found = node.replica().fetch(Topics.HALF, 0, offset, 1, MAX_BYTES, TagFilter.ALL);
    return found.status() == Fetch.Status.FOUND ? StoredMessage.decode(found.messages()) : null;
  }

  /** Asks one of the group's producers, with the message as it will be seen. */
  private void question(StoredMessage half, int times) throws BadRequestException {
    var group = half.properties().getOrDefault(MessageProperties.PRODUCER_GROUP, "");
    var producers = node.clients().producerGroup(group);
    var bytes = node.replica().messageAt(half.commitLogOffset());
    if (producers.isEmpty() || bytes == null) {
      return;
    }
    // In turn: a connection may be dead for minutes before anybody notices.
    var producer = producers.get(Math.floorMod(half.queueOffset() + times, producers.size()));
    var unique = half.properties().getOrDefault(MessageProperties.UNIQ_KEY, "");
    var fields =
        Map.of(
            "bname",
            node.settings().brokerName(),
            "topic",
            Topics.HALF,
            "commitLogOffset",
            Long.toString(half.commitLogOffset()),
            "tranStateTableOffset",
            Long.toString(half.queueOffset()),
            "msgId",
            unique,
            "transactionId",
            unique,
            "offsetMsgId",
            half.messageId());
    var checks = Map.of(MessageProperties.TRANSACTION_CHECK_TIMES, Integer.toString(times));
    var body = StoredMessage.withPlace(bytes, half.realTopic(), half.realQueueId(), checks);
    producer
        .peer()
        .tell(Command.request(RequestCode.CHECK_TRANSACTION_STATE, fields).withBody(body));
  }

  /** Sets a half message aside; it stays open, to be set aside again, until its mark is read. */
  private void giveUp(StoredMessage half) {
    var aside = half.movedTo(Topics.CHECKED_TOO_OFTEN, 0, half.properties());
    var _ =
        endOnce(half.queueOffset(), List.of(aside, mark(half.queueOffset())))
            .thenAccept(
                outcome ->
                    log.warn(
                        "Gave up the transaction of {} after {} questions; it goes to {}: {}",
                        half.messageId(),
                        settings.maxChecks(),
                        Topics.CHECKED_TOO_OFTEN,
                        outcome));
  }

  /** Commits how far all is ended, so that the next leader need not begin at the beginning. */
  private void advance() {
    long position = open.keySet().stream().mapToLong(Long::longValue).min().orElse(halfRead);
    if (position > Math.max(0, node.replica().consumerOffset(GROUP, Topics.HALF, 0))) {
      // Marks below this may belong to half messages still open only if those are older.
      long marks = open.isEmpty() && ended.isEmpty() ? marksRead : 0;
      var offsets = new ArrayList<ConsumerOffset>();
      offsets.add(new ConsumerOffset(GROUP, Topics.HALF, 0, position));
      if (marks > 0) {
        offsets.add(new ConsumerOffset(GROUP, Topics.HALF_DONE, 0, marks));
      }
      var _ = node.replica().commitOffsets(offsets);
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
