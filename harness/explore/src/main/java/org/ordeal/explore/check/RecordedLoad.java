package org.ordeal.explore.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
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
 * The load that is recorded: 480 plain messages, and between them timers, half messages, pops,
 * offsets and topics. Queue 0 gets 360 messages, so that its entries cross a page and fill a file
 * of 6,000 bytes. For one use.
 *
 * <p>Four clients send together in each round, so that one sync covers several messages. Between
 * the rounds, other messages are sent alone and under slow syncs: the sync for a neighbour would
 * hide that such a message was acknowledged too early.
 */
public final class RecordedLoad {

  /** The size of a file of the commit log, in bytes. */
  public static final int LOG_FILE_BYTES = 65_536;

  /** The size of a file of a queue, in bytes. */
  public static final int QUEUE_FILE_BYTES = 6000;

  /** The number of plain messages for the busy queues. */
  public static final int SENDS = 480;

  private static final int CLIENTS = 4;
  private static final int ROUNDS = SENDS / CLIENTS;
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration FAR_TIMER = Duration.ofDays(2);

  /** A body of this length has a page that holds nothing else, and that only a checksum guards. */
  private static final int LONG_BYTES = 9000;

  /** The disk that is recorded. Thread-safe. */
  public interface RecordedDisk {
    /** Writes an acknowledgement into the record. */
    void mark(String label) throws IOException;

    /** Makes syncs much slower than the way of an acknowledgement into the record, or ends that. */
    void slowSyncs(boolean slow) throws IOException;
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
  private final RecordedDisk disk;
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final long begun = System.nanoTime();
  private int plainMessages;
  private SendReceipt lastHalf = SendReceipt.NONE;

  public RecordedLoad(InetSocketAddress address, RecordedDisk disk) {
    this.address = address;
    this.disk = disk;
  }

  /**
   * Makes all requests, and returns them. A request that the broker refuses is not repeated.
   *
   * @param length the time over which they are spread, if the broker keeps up
   * @throws IOException if the broker takes no first message, or stops answering
   */
  public List<Call> run(Duration length, long seed) throws IOException, InterruptedException {
    List<WireBroker> clients = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      while (clients.size() < CLIENTS) {
        clients.add(new WireBroker(address, ANSWER_TIMEOUT));
      }
      WireBroker first = clients.getFirst();
      RetryTimeout.retry(ANSWER_TIMEOUT, first::createGroup);
      call(first, new LoadRequest(RequestType.TOPIC, Ledger.TOPIC, 0, 0, 0));
      RetryTimeout.retry(ANSWER_TIMEOUT, () -> ImageCheck.probe(first, 1));
      Random random = new Random(seed);
      long start = System.nanoTime();
      for (int round = 0; round < ROUNDS; round++) {
        TimeUnit.NANOSECONDS.sleep(start + length.toNanos() * round / ROUNDS - System.nanoTime());
        List<Future<SendReceipt>> sends = new ArrayList<>();
        for (WireBroker client : clients) {
          int bytes =
              random.nextInt(40) == 0 ? random.nextInt(3000, 10_000) : random.nextInt(1, 100);
          LoadRequest send = plain(sends.isEmpty() ? 1 : 0, bytes);
          sends.add(threads.submit(() -> call(client, send)));
        }
        long end = 0;
        for (Future<SendReceipt> send : sends) {
          end = Math.max(end, send.get().position());
        }
        // Two files of three end with a message that is alone; the third ends within a round.
        if (end % LOG_FILE_BYTES > LOG_FILE_BYTES - LONG_BYTES && end / LOG_FILE_BYTES % 3 != 1) {
          alone(first, plain(1, LONG_BYTES));
        }
        feature(first, round);
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } finally {
      clients.forEach(WireBroker::close);
    }
    return List.copyOf(calls);
  }

  private LoadRequest plain(int queue, int bytes) {
    int number = plainMessages++;
    return new LoadRequest(RequestType.SEND, "m" + number, queue, bytes, number);
  }

  /** Makes the request that follows a round, if any. */
  private void feature(WireBroker broker, int round) throws IOException, InterruptedException {
    int turn = round / 10;
    switch (round % 10) {
      case 1 -> call(broker, new LoadRequest(RequestType.OFFSET, "offset-" + round, 1, 0, round));
      case 3 -> transaction(broker, turn);
      case 5 -> alone(broker, delayed(turn));
      case 7 ->
          call(broker, new LoadRequest(RequestType.TOPIC, Ledger.TOPIC + "-" + turn, 0, 0, 0));
      default -> {
        if (round % 20 == 8) {
          LoadRequest quiet = plain(Ledger.QUIET_QUEUE, 40);
          if (!alone(broker, quiet).equals(SendReceipt.NONE)) {
            long now = System.currentTimeMillis();
            call(broker, new LoadRequest(RequestType.POP, quiet.name(), quiet.queue(), 0, now));
          }
        } else if (round % 40 == 20) {
          broker.tidy();
        }
      }
    }
  }

  /** Sends a half message. Every third transaction stays open. */
  private void transaction(WireBroker broker, int turn) throws IOException, InterruptedException {
    LoadRequest half = new LoadRequest(RequestType.HALF, "half-" + turn, Ledger.HALF_QUEUE, 40, 0);
    lastHalf = alone(broker, half);
    if (!lastHalf.equals(SendReceipt.NONE) && turn % 3 != 2) {
      RequestType decision = turn % 3 == 0 ? RequestType.COMMIT : RequestType.ROLLBACK;
      call(broker, new LoadRequest(decision, half.name(), half.queue(), 0, 0));
    }
  }

  private SendReceipt alone(WireBroker broker, LoadRequest message)
      throws IOException, InterruptedException {
    disk.slowSyncs(true);
    SendReceipt receipt = call(broker, message);
    disk.slowSyncs(false);
    return receipt;
  }

  private static LoadRequest delayed(int turn) {
    // The timers of 4 s overlap: at any crash, one comes due while the broker is down.
    long delay = turn == 1 ? FAR_TIMER.toMillis() : turn % 3 == 0 ? 4000 : 1500;
    return new LoadRequest(
        turn % 3 == 2 ? RequestType.DELAY : RequestType.TIMER,
        "delayed-" + turn,
        Ledger.DELAYED_QUEUE,
        40,
        System.currentTimeMillis() + delay);
  }

  private SendReceipt call(WireBroker broker, LoadRequest request)
      throws IOException, InterruptedException {
    long invoked = System.nanoTime();
    SendReceipt receipt = SendReceipt.NONE;
    String mark = "";
    try {
      switch (request.action()) {
        case SEND, TIMER, DELAY, HALF -> receipt = send(broker, request);
        case COMMIT -> broker.decide(request.name(), lastHalf, true);
        case ROLLBACK -> broker.decide(request.name(), lastHalf, false);
        case POP -> broker.pop();
        case OFFSET -> broker.commitOffset(request.queue(), request.number());
        case TOPIC -> broker.createTopic(request.name());
      }
      mark = request.action() + " " + request.name();
      disk.mark(mark);
    } catch (MessageAccess.Refusal unacknowledged) {
      // It may have taken effect all the same.
    }
    calls.add(new Call(request, receipt, invoked, mark, (System.nanoTime() - begun) / 1_000_000));
    return receipt;
  }

  static SendReceipt send(MessageAccess broker, LoadRequest request)
      throws IOException, InterruptedException {
    Map<String, String> properties = request.properties();
    properties.put("UNIQ_KEY", request.name());
    properties.putAll(
        switch (request.action()) {
          case TIMER -> Map.of("TIMER_DELIVER_MS", Long.toString(request.number()));
          case DELAY -> Map.of("DELAY", "1");
          case HALF -> Map.of("TRAN_MSG", "true", "PGROUP", Ledger.GROUP);
          case SEND, COMMIT, ROLLBACK, POP, OFFSET, TOPIC -> Map.of();
        });
    return broker.send(
        request.queue(), request.message().body(), request.message().flag(), properties);
  }
}
