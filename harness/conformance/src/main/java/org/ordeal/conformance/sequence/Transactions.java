package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.requireEqual;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.conformance.sequence.Sends.AckedSend;
import org.ordeal.conformance.sequence.Session.RequestBuilder;

/** Transactions that their producer ends by itself, or when the broker asks. */
final class Transactions extends ModelPart {

  private static final int UNKNOWN = 0;
  private static final int COMMIT = 8;
  private static final int ROLLBACK = 12;
  private static final int MAX_OPEN = 3;
  private static final String PRODUCER = "producer";

  private final Topics topics;
  private final Sends sends;
  private final List<Half> open = new ArrayList<>();

  /** Each has a producer group of its own, so that the broker asks only about the one wanted. */
  private record Half(String topic, String group, AckedSend sent) {}

  Transactions(Session session, RandomSource random, Topics topics, Sends sends) {
    super(session, random);
    this.topics = topics;
    this.sends = sends;
  }

  @Override
  List<ModelStep> operations() {
    return List.of(this::begin, this::end);
  }

  private void begin() throws InterruptedException {
    if (open.size() == MAX_OPEN) {
      end();
    }
    MessageQueue queue = topics.randomWritable();
    String group = session.transport().resolve("$group") + "-" + random.hex(8);
    // Apache's broker times its questions by the producer's clock, and loses the flag with them
    // (the defect half-message-flag). Recorded cases cover both.
    Message message = sends.generate().with("bornTimestamp", Session.now()).with("flag", 0);
    open.add(
        new Half(
            queue.topic(),
            group,
            sends.send(
                queue, message, Map.of("TRAN_MSG", true, "PGROUP", group), MessageQueue.NEVER)));
  }

  private void end() throws InterruptedException {
    if (open.isEmpty()) {
      return;
    }
    Half half = open.remove(random.below(open.size()));
    RequestBuilder end =
        session
            .request("endTransaction")
            .with("topic", half.topic())
            .with("producerGroup", half.group());
    if (random.oneIn(4)) {
      awaitCheck(half, end);
      if (random.oneIn(4)) {
        if (random.oneIn(2)) {
          end.with("decision", UNKNOWN).tell();
        }
        awaitCheck(half, end);
      }
      session.transport().disconnect(PRODUCER);
    } else {
      Response sent = half.sent().reply();
      end.with("tranStateTableOffset", sent.field("queueOffset"))
          .with("commitLogOffset", String.join("", sent.find("position")));
      if (random.oneIn(4)) {
        end.with("decision", UNKNOWN).tell();
      }
    }
    int decision = random.of(COMMIT, COMMIT, ROLLBACK);
    end.with("decision", decision).ask();
    MessageQueue.Arrival arrival = half.sent().arrival();
    arrival.repeated = end.repeated() && !session.transport().deliversOnce();
    arrival.heldBack = false;
    arrival.dueMillis = decision == COMMIT ? 0 : MessageQueue.NEVER;
  }

  /** Waits for the broker's question, and makes a request its answer. */
  private void awaitCheck(Half half, RequestBuilder end) throws InterruptedException {
    Message sent = half.sent().arrival().sent;
    Map<String, Object> heartbeat =
        Map.of(
            "clientID", "$client", "producerDataSet", List.of(Map.of("groupName", half.group())));
    session.await(
        () -> {
          session.request("producerHeartbeat").from(PRODUCER).with("body", heartbeat).ask();
          Optional<Response> check =
              session.transport().transactionCheck(PRODUCER).await(Duration.ofSeconds(1));
          check.ifPresent(
              asked -> {
                requireEqual("Messages in a question", 1, asked.messages().size());
                sent.requireIn(asked.read().getFirst());
                end.with("fromTransactionCheck", true)
                    .with("tranStateTableOffset", asked.field("tranStateTableOffset"))
                    .with("commitLogOffset", asked.field("commitLogOffset"));
              });
          return check.isPresent();
        },
        () -> "the broker has not asked about the transaction of " + sent);
  }

  @Override
  void finish() throws InterruptedException {
    while (!open.isEmpty()) {
      end();
    }
  }
}
