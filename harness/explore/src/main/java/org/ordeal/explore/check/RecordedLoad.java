package org.ordeal.explore.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.ordeal.explore.check.Ledger.LoadRequest;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.check.Ledger.SendReceipt;

/**
 * The load that is recorded: 480 plain messages, and between them timers, half messages, offsets
 * and topics. Queue 0 gets 360 messages, so that its entries cross a page and fill a file of 6,000
 * bytes. For one use.
 */
public final class RecordedLoad {

  /** The number of plain messages. */
  public static final int SENDS = 480;

  private static final int CLIENTS = 4;
  private static final int ROUNDS = SENDS / CLIENTS;
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration FAR_TIMER = Duration.ofDays(2);

  /** Writes an acknowledgement into the record of the disk. Thread-safe. */
  public interface Marks {
    void mark(String label) throws IOException;
  }

  /**
   * A request that was made.
   *
   * @param invokedNanos {@link System#nanoTime} before it
   * @param mark the label of its acknowledgement, which begins with its action; empty without one
   * @param millis time of the answer, from the start of the load
   */
  public record Call(
      LoadRequest request, SendReceipt receipt, long invokedNanos, String mark, long millis) {}

  private final InetSocketAddress address;
  private final Marks marks;
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final long begun = System.nanoTime();

  public RecordedLoad(InetSocketAddress address, Marks marks) {
    this.address = address;
    this.marks = marks;
  }

  /**
   * Makes all requests, and returns them. A request that the broker refuses is not repeated.
   *
   * @param length the time over which they are spread, if the broker keeps up
   * @throws IOException if the broker takes no first message, or stops answering
   */
  public List<Call> run(Duration length, long seed) throws IOException, InterruptedException {
    try (WireBroker broker = new WireBroker(address, ANSWER_TIMEOUT)) {
      RetryTimeout.retry(ANSWER_TIMEOUT, broker::createGroup);
      call(broker, new LoadRequest(RequestType.TOPIC, Ledger.TOPIC, 0, 0, 0), SendReceipt.NONE);
      RetryTimeout.retry(ANSWER_TIMEOUT, () -> Inspection.probe(broker, 1));
    }
    long start = System.nanoTime();
    List<Callable<Integer>> clients = new ArrayList<>();
    for (int client = 0; client < CLIENTS; client++) {
      int number = client;
      clients.add(() -> client(number, start, length, new Random(seed * CLIENTS + number)));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Integer> client : threads.invokeAll(clients)) {
        client.get();
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
    return List.copyOf(calls);
  }

  private int client(int client, long start, Duration length, Random random)
      throws IOException, InterruptedException {
    try (WireBroker broker = new WireBroker(address, ANSWER_TIMEOUT)) {
      for (int round = 0; round < ROUNDS; round++) {
        // All clients begin a round together, so that one sync covers several messages.
        TimeUnit.NANOSECONDS.sleep(start + length.toNanos() * round / ROUNDS - System.nanoTime());
        int number = round * CLIENTS + client;
        // Only a long message has a page or a sector that lies wholly within its body.
        int bytes = random.nextInt(24) == 0 ? random.nextInt(3000, 10_000) : random.nextInt(1, 100);
        LoadRequest send =
            new LoadRequest(RequestType.SEND, "m" + number, client == 0 ? 1 : 0, bytes, number);
        call(broker, send, SendReceipt.NONE);
        if (round % 10 == 2 * client + 1) {
          feature(broker, client, round);
        } else if (client == 0 && round % (ROUNDS / 3) == ROUNDS / 6) {
          broker.tidy();
        }
      }
    }
    return client;
  }

  /**
   * Makes a request other than a plain send. Each client has one kind, so that they are ordered.
   */
  private void feature(WireBroker broker, int client, int round)
      throws IOException, InterruptedException {
    int turn = round / 10;
    LoadRequest request =
        switch (client) {
          case 0 -> new LoadRequest(RequestType.OFFSET, "offset-" + round, 1, 0, round);
          case 1 -> new LoadRequest(RequestType.HALF, "half-" + turn, Ledger.HALF_QUEUE, 40, 0);
          case 2 -> delayed(turn);
          default -> new LoadRequest(RequestType.TOPIC, Ledger.TOPIC + "-" + turn, 0, 0, 0);
        };
    SendReceipt receipt = call(broker, request, SendReceipt.NONE);
    // Every third transaction stays open.
    if (request.action() == RequestType.HALF
        && !receipt.equals(SendReceipt.NONE)
        && turn % 3 != 2) {
      RequestType decision = turn % 3 == 0 ? RequestType.COMMIT : RequestType.ROLLBACK;
      call(broker, new LoadRequest(decision, request.name(), request.queue(), 0, 0), receipt);
    }
  }

  private static LoadRequest delayed(int turn) {
    long delay = turn == 1 ? FAR_TIMER.toMillis() : 1500;
    return new LoadRequest(
        turn % 3 == 2 ? RequestType.DELAY : RequestType.TIMER,
        "delayed-" + turn,
        Ledger.DELAYED_QUEUE,
        40,
        System.currentTimeMillis() + delay);
  }

  private SendReceipt call(WireBroker broker, LoadRequest request, SendReceipt half)
      throws IOException, InterruptedException {
    long invoked = System.nanoTime();
    SendReceipt receipt = SendReceipt.NONE;
    String mark = "";
    try {
      switch (request.action()) {
        case SEND, TIMER, DELAY, HALF -> receipt = send(broker, request);
        case COMMIT -> broker.decide(request.name(), half, true);
        case ROLLBACK -> broker.decide(request.name(), half, false);
        case OFFSET -> broker.commitOffset(request.queue(), request.number());
        case TOPIC -> broker.createTopic(request.name());
      }
      mark = request.action() + " " + request.name();
      marks.mark(mark);
    } catch (MessageAccess.Refusal unacknowledged) {
      // It may have taken effect all the same.
    }
    calls.add(new Call(request, receipt, invoked, mark, (System.nanoTime() - begun) / 1_000_000));
    return receipt;
  }

  private static SendReceipt send(WireBroker broker, LoadRequest request)
      throws IOException, InterruptedException {
    Map<String, String> properties = request.properties();
    properties.put("UNIQ_KEY", request.name());
    properties.putAll(
        switch (request.action()) {
          case TIMER -> Map.of("TIMER_DELIVER_MS", Long.toString(request.number()));
          case DELAY -> Map.of("DELAY", "1");
          case HALF -> Map.of("TRAN_MSG", "true", "PGROUP", Ledger.GROUP);
          case SEND, COMMIT, ROLLBACK, OFFSET, TOPIC -> Map.of();
        });
    return broker.send(
        request.queue(), request.message().body(), request.message().flag(), properties);
  }
}
