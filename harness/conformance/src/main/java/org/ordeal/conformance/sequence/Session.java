package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends requests as a client does: a request that fails is repeated on a new connection. */
final class Session {

  private static final int BUSY = 2;
  private static final long PAUSE_MILLIS = 200;

  /** Time after a restart in which the broker may still refuse requests. */
  private static final long RECOVERY_MILLIS = 5_000;

  /** Failed requests that need no restart as a reason: a busy machine can cause an election. */
  private static final int MAX_UNEXPLAINED = 2;

  private final Transport transport;
  private final Duration timeout;
  private final Consumer<String> trace;
  private final List<OutageSpan> outages = new ArrayList<>();
  private @Nullable Future<?> restart;
  private long restartMillis;
  private long recoveredMillis;
  private int unexplained;

  private record OutageSpan(long beginMillis, long endMillis) {}

  /** A question to the broker. */
  interface Condition {
    boolean holds() throws InterruptedException;
  }

  Session(Transport transport, Duration timeout, Consumer<String> trace) {
    this.transport = transport;
    this.timeout = timeout;
    this.trace = trace;
  }

  static long now() {
    return System.currentTimeMillis();
  }

  Transport transport() {
    return transport;
  }

  RequestBuilder request(String call) {
    return new RequestBuilder(call);
  }

  /** Returns whether a restart, a failed request or a stall overlaps a span of time. */
  boolean disturbed(long beginMillis, long endMillis) {
    return (restart != null && restartMillis <= endMillis)
        || outages.stream()
            .anyMatch(each -> each.beginMillis() <= endMillis && each.endMillis() >= beginMillis);
  }

  void beginRestart() throws InterruptedException {
    trace.accept("ready for a restart");
    restartMillis = now();
    restart = transport.restart();
  }

  boolean restarting() throws InterruptedException {
    if (restart != null && restart.isDone()) {
      awaitRestart();
    }
    return restart != null;
  }

  void awaitRestart() throws InterruptedException {
    Future<?> begun = restart;
    if (begun == null) {
      return;
    }
    restart = null;
    try {
      begun.get();
    } catch (ExecutionException e) {
      throw new Contradiction(String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
    }
    reconnect(restartMillis);
    recoveredMillis = now() + RECOVERY_MILLIS;
  }

  private void reconnect(long sinceMillis) {
    trace.accept("reconnecting");
    transport.reconnect();
    outages.add(new OutageSpan(sinceMillis, now()));
  }

  /** Asks until a condition holds. The time of a restart does not count. */
  void await(Condition condition, Supplier<String> otherwise) throws InterruptedException {
    long begun = now();
    for (long pause = 5; ; pause = Math.min(2 * pause, PAUSE_MILLIS)) {
      boolean waived = restarting();
      boolean last = now() - begun > timeout.toMillis();
      if (condition.holds()) {
        return;
      }
      // The other sequences do not wait for this one, so a restart always ends.
      begun = waived ? now() : begun;
      if (last && !waived) {
        throw new Contradiction(
            "After %d s, %.400s.".formatted(timeout.toSeconds(), otherwise.get()));
      }
      Thread.sleep(pause);
    }
  }

  /** A request that is being put together. */
  final class RequestBuilder {
    private final String call;
    private final Map<String, Object> arguments = new LinkedHashMap<>();
    private final Set<Integer> codes = new HashSet<>(Set.of(0));
    private String client = "main";
    private boolean repeated;

    private RequestBuilder(String call) {
      this.call = call;
    }

    RequestBuilder with(String name, Object value) {
      return with(Map.of(name, value));
    }

    RequestBuilder with(Map<String, ?> values) {
      arguments.putAll(values);
      return this;
    }

    RequestBuilder from(String name) {
      client = name;
      return this;
    }

    /** Accepts these codes beside success. */
    RequestBuilder or(Integer... others) {
      codes.addAll(List.of(others));
      return this;
    }

    /** Returns whether an earlier try failed, and so may have taken effect too. */
    boolean repeated() {
      return repeated;
    }

    /** Sends the request once, and ignores any answer. */
    void tell() {
      send();
    }

    Response ask() throws InterruptedException {
      return askDuring(() -> {});
    }

    /** Sends the request, runs an operation, and only then waits for the answer. */
    Response askDuring(ModelStep meanwhile) throws InterruptedException {
      restarting();
      long begun = now();
      int outagesBefore = outages.size();
      Transport.Pending pending = send();
      meanwhile.run();
      for (long failing = now(); ; pending = send()) {
        Optional<Response> reply = pending.await(timeout);
        String seen = reply.map(Response::toString).orElse("no answer");
        trace.accept("  " + seen);
        int code = reply.map(Response::code).orElse(-1);
        boolean slow = now() - failing > MessageQueue.PROGRESS_MILLIS;
        if (slow && !arguments.containsKey("suspendTimeoutMillis")) {
          outages.add(new OutageSpan(failing, now()));
        }
        if (codes.contains(code)) {
          return reply.orElseThrow();
        }
        if (code != BUSY
            && !repeated
            && restart == null
            && begun > recoveredMillis
            && outages.size() == outagesBefore) {
          unexplained++;
        }
        repeated = true;
        if (restart != null) {
          awaitRestart();
          failing = now();
          continue;
        }
        require(
            unexplained <= MAX_UNEXPLAINED,
            this,
            "is the third that fails without a restart: " + seen);
        require(now() - failing < timeout.toMillis(), this, "keeps failing: " + seen);
        Thread.sleep(PAUSE_MILLIS);
        reconnect(begun);
      }
    }

    private Transport.Pending send() {
      trace.accept(client + ": " + this);
      return transport.send(client, call, arguments);
    }

    @Override
    public String toString() {
      return call + " " + arguments.entrySet().stream().map("%.250s"::formatted).toList();
    }
  }
}
