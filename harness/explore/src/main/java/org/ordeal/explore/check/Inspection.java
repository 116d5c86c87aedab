package org.ordeal.explore.check;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.explore.check.Deliveries.Delivery;
import org.ordeal.explore.check.Ledger.Action;
import org.ordeal.explore.check.Ledger.Entry;
import org.ordeal.explore.check.Ledger.Receipt;
import org.ordeal.explore.check.Ledger.Request;
import org.ordeal.explore.check.MessageAccess.Broker;
import org.ordeal.explore.check.MessageAccess.Refusal;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.workloads.client.WholeMessage;

/**
 * Judges a recovered store by the obligations that were open at the crash. Thread-safe.
 *
 * <p>It first stores a new message in both plain queues and waits until they are served. Then the
 * broker has caught up with its log, and a new message in a wrong place shows as a loss.
 */
public final class Inspection {

  /** The first is short: a stale entry of a queue hides a message that ends before its own end. */
  private static final List<Request> PROBES =
      List.of(
          new Request(Action.SEND, "new-0", 0, 1, -100),
          new Request(Action.SEND, "new-1", 1, 64, -100));

  /** Apache rounds the time of a timer down to its precision of a second. */
  private static final long TIMER_PRECISION_MILLIS = 1000;

  /** A timer that is due later than this is not waited for. */
  private static final long TIMER_SOON_MILLIS = 2000;

  /** Brokers need not deliver timers that are older; only a stored image can be so old. */
  private static final long TIMER_EXPIRY_MILLIS = Duration.ofDays(1).toMillis();

  /** No queue of the load is that long; a broker that pulls on beyond it serves garbage. */
  private static final int MOST_PULLS = 2000;

  private final Ledger ledger;
  private final AnomalyJudge judge;
  private final Deliveries deliveries;
  private final Map<String, Entry> messages = new HashMap<>();
  private final Map<String, Entry> decisions = new HashMap<>();
  private final Map<String, String> tags = new HashMap<>();

  /** The judge is only asked what it would waive, which changes nothing in it. */
  public Inspection(Ledger ledger, AnomalyJudge judge) {
    this.ledger = ledger;
    this.judge = judge;
    for (Entry entry : ledger.entries()) {
      Request request = entry.request();
      if (request.bytes() > 0) {
        messages.put(request.name(), entry);
        tags.put(request.name(), request.message().tag());
      } else if (request.action() == Action.COMMIT || request.action() == Action.ROLLBACK) {
        decisions.put(request.name(), entry);
      }
    }
    deliveries =
        new Deliveries(
            Stream.concat(messages.values().stream().map(Entry::request), PROBES.stream())
                .toList());
  }

  /** Stores a message that belongs to no load in queue 0 or 1. */
  static Receipt probe(MessageAccess store, int queue) throws IOException, InterruptedException {
    Request probe = PROBES.get(queue);
    return store.send(queue, probe.message().body(), probe.message().flag(), probe.properties());
  }

  /**
   * Returns the outcome of a store. It writes to the store.
   *
   * @param patience the time in which the broker must take a message, and then the time in which it
   *     must deliver what is overdue
   * @throws IOException if the broker stops answering
   */
  public Outcome of(MessageAccess store, Moment crash, Duration patience)
      throws IOException, InterruptedException {
    return new Visit(store, crash).outcome(patience);
  }

  /** The inspection of one store. A read that the broker refuses shows as what is then missing. */
  private final class Visit {
    private final MessageAccess store;
    private final Moment crash;
    private final List<Entry> owed;
    private final long crashMillis;
    private final List<ImageAnomaly> findings = new ArrayList<>();
    private final List<Count> counts = new ArrayList<>();

    Visit(MessageAccess store, Moment crash) {
      this.store = store;
      this.crash = crash;
      this.owed = ledger.acknowledged(crash.point());
      this.crashMillis = owed.stream().mapToLong(Entry::millis).max().orElse(0);
    }

    Outcome outcome(Duration patience) throws IOException, InterruptedException {
      try {
        if (store instanceof Broker broker) {
          Patience.retry(patience, broker::createGroup);
          topics(broker, patience);
        }
        newMessages(patience);
      } catch (Refusal refusal) {
        report(AnomalyKind.NOT_SERVING, "The broker refuses: " + refusal.getMessage() + ".");
      }
      // A helper only proposes, so it need not wait for the index.
      plainMessages(store instanceof Broker ? patience.dividedBy(16) : Duration.ZERO);
      // A broker that has failed is not waited for: that would make shrinking slow.
      boolean failed = findings.stream().anyMatch(ImageAnomaly::breaksPlainMessages);
      if (store instanceof Broker broker && !failed) {
        offsets(broker);
        halfMessages(broker, patience);
        timers(patience);
      } else {
        owed.stream()
            .filter(entry -> entry.request().action() != Action.SEND)
            .filter(entry -> entry.request().action() != Action.TOPIC || !(store instanceof Broker))
            .filter(entry -> !entry.equals(decisions.get(entry.request().name())))
            .forEach(
                entry -> count(entry, State.UNTESTED, failed ? "after a failure" : "store alone"));
      }
      return new Outcome(findings, new Obligations(counts));
    }

    private void topics(Broker broker, Duration patience) throws IOException, InterruptedException {
      Set<String> topics = new HashSet<>();
      Patience.accepted(() -> topics.addAll(broker.topics()));
      for (Entry entry : owed(Action.TOPIC)) {
        settle(entry, topics.contains(entry.request().name()), AnomalyKind.VANISHED);
      }
      if (!topics.contains(Ledger.TOPIC)) {
        // Its messages are a guarantee of their own.
        Patience.retry(patience, () -> broker.createTopic(Ledger.TOPIC));
      }
    }

    private void newMessages(Duration patience) throws IOException, InterruptedException {
      List<Receipt> receipts = new ArrayList<>();
      for (Request probe : PROBES) {
        Patience.retry(patience, () -> receipts.add(probe(store, probe.queue())));
      }
      for (Request probe : PROBES) {
        long offset = receipts.get(probe.queue()).offset();
        Delivery wanted = new Delivery(probe.name(), probe.queue(), offset, List.of());
        List<Delivery> served = new ArrayList<>();
        Patience.Attempt pull =
            () -> served.addAll(deliveries.of(store.pull(probe.queue(), offset, "*").messages()));
        if (!Patience.until(patience, () -> Patience.accepted(pull) && served.contains(wanted))) {
          pull.run(); // A broker that refuses the pull is reported for that.
          report(
              AnomalyKind.NOT_SERVING,
              "It does not serve the message that it acknowledged at offset %d of queue %d."
                  .formatted(offset, probe.queue()),
              AnomalyDetails.of(probe.name()).offset(offset).observed(ObservedState.ABSENT));
          return;
        }
      }
    }

    private void plainMessages(Duration indexLag) throws IOException, InterruptedException {
      Set<String> byOffset = new HashSet<>();
      Set<String> byTag = new HashSet<>();
      for (Request probe : PROBES) {
        byOffset.addAll(read(probe.queue(), "*"));
        for (String tag : WholeMessage.TAGS) {
          read(probe.queue(), tag).stream()
              .filter(n -> tag.equals(tags.get(n)))
              .forEach(byTag::add);
        }
      }
      Set<String> byKey =
          byKey(
              byOffset,
              ledger.untested().contains(AnomalyKind.NOT_FOUND_BY_KEY) ? Duration.ZERO : indexLag);
      for (Entry entry : owed(Action.SEND)) {
        String name = entry.request().name();
        if (!byOffset.contains(name)) {
          settle(entry, false, AnomalyKind.LOST);
        } else if (!byTag.contains(name)) {
          breach(entry, AnomalyKind.SKIPPED_BY_TAG, false);
        } else if (!byKey.contains(name)
            && !ledger.untested().contains(AnomalyKind.NOT_FOUND_BY_KEY)) {
          breach(entry, AnomalyKind.NOT_FOUND_BY_KEY, false);
        } else {
          count(entry, State.MET, "");
        }
      }
    }

    /** Asks for every key until the served messages are found: an index may be rebuilt late. */
    private Set<String> byKey(Set<String> served, Duration lag)
        throws IOException, InterruptedException {
      Set<String> found = new HashSet<>();
      List<Request> wanted =
          owed(Action.SEND).stream()
              .map(Entry::request)
              .filter(send -> served.contains(send.name()))
              .toList();
      Patience.until(
          lag,
          () -> {
            for (String key : wanted.stream().map(Request::sharedKey).distinct().toList()) {
              // Clients drop what has another key, so the index may return more.
              Patience.accepted(
                  () -> deliveries.of(store.query(key)).forEach(one -> found.add(one.name())));
            }
            return wanted.stream().map(Request::name).allMatch(found::contains);
          });
      return found;
    }

    /** Reads a queue to its end, and returns the messages that are intact and in their places. */
    private Set<String> read(int queue, String subscription)
        throws IOException, InterruptedException {
      Set<String> names = new HashSet<>();
      Patience.accepted(
          () -> {
            long from = 0;
            for (int pulls = 0; pulls < MOST_PULLS; pulls++) {
              MessageAccess.Batch batch = store.pull(queue, from, subscription);
              List<Delivery> served = deliveries.of(batch.messages());
              boolean dense = batch.next() - from == served.size();
              for (int i = 0; i < served.size(); i++) {
                Delivery delivery = served.get(i);
                if (asSent(delivery, queue, dense ? from + i : delivery.offset())) {
                  names.add(delivery.name());
                }
              }
              if (batch.next() <= from) {
                return;
              }
              from = batch.next();
            }
          });
      return names;
    }

    private boolean asSent(Delivery delivery, int queue, long offset) {
      Entry entry = messages.get(delivery.name());
      if (entry != null && entry.invoked() > crash.point()) {
        report(AnomalyKind.STORED_ELSEWHERE, "It serves %s.".formatted(delivery.name()));
        return false;
      }
      boolean placed =
          entry != null && entry.request().action() == Action.SEND && entry.receipt().offset() >= 0;
      long own = entry != null && placed ? entry.receipt().offset() : offset;
      String parts = String.join(", ", delivery.damage());
      if (parts.isEmpty() && delivery.queue() == queue && own == offset) {
        return true;
      }
      String value =
          parts.isEmpty() ? delivery.name() : "message" + AnomalyDetails.DIFFERS_IN + parts;
      String wrong =
          parts.isEmpty()
              ? "it is %s of queue %d, offset %d".formatted(value, delivery.queue(), own)
              : "it differs from what was sent in its " + parts;
      report(
          AnomalyKind.UNEXPECTED,
          "Queue %d, offset %d: %s.".formatted(queue, offset, wrong),
          AnomalyDetails.of(value).offset(offset));
      return false;
    }

    /** The load commits rising offsets of one queue, one after the other. */
    private void offsets(Broker broker) throws IOException, InterruptedException {
      long[] found = {0};
      Patience.accepted(() -> found[0] = broker.offset(1));
      boolean committed =
          ledger.entries().stream()
              .filter(entry -> entry.request().action() == Action.OFFSET)
              .anyMatch(e -> e.request().number() == found[0] && e.invoked() <= crash.point());
      if (!committed && found[0] != 0) {
        report(
            AnomalyKind.GROUP_OFFSET_REGRESSION,
            "The offset of queue 1 is %d, which nobody committed.".formatted(found[0]));
      }
      for (Entry entry : owed(Action.OFFSET)) {
        settle(entry, found[0] >= entry.request().number(), AnomalyKind.GROUP_OFFSET_REGRESSION);
      }
    }

    /**
     * Acts as the producer, who commits what was not rolled back: Apache does not sync a commit,
     * and asks for it again.
     */
    private void halfMessages(Broker broker, Duration patience)
        throws IOException, InterruptedException {
      Set<String> visible = read(Ledger.HALF_QUEUE, "*");
      for (String name : visible) {
        if (!decided(name, Action.COMMIT)) {
          report(AnomalyKind.UNCOMMITTED_VISIBLE, "It serves %s.".formatted(name));
        }
      }
      List<Entry> open = new ArrayList<>();
      for (Entry half : owed(Action.HALF)) {
        String name = half.request().name();
        if (decided(name, Action.ROLLBACK)) {
          count(half, visible.contains(name) ? State.BROKEN : State.MET, "");
          continue;
        }
        open.add(half);
        if (!visible.contains(name)) {
          Patience.accepted(() -> broker.decide(name, half.receipt(), true));
        }
      }
      await(Ledger.HALF_QUEUE, open, patience, AnomalyKind.COMMITTED_MISSING);
    }

    private boolean decided(String name, Action how) {
      Entry decision = decisions.get(name);
      return decision != null
          && decision.request().action() == how
          && decision.invoked() <= crash.point();
    }

    private void timers(Duration patience) throws IOException, InterruptedException {
      long now = System.currentTimeMillis();
      List<Entry> due = new ArrayList<>();
      List<Entry> later = new ArrayList<>();
      for (Entry entry :
          Stream.concat(owed(Action.TIMER).stream(), owed(Action.DELAY).stream()).toList()) {
        long left = entry.request().number() - now;
        if (left < -TIMER_EXPIRY_MILLIS) {
          count(entry, State.EXPIRED, "");
        } else {
          (left < TIMER_SOON_MILLIS ? due : later).add(entry);
        }
      }
      Set<String> visible = await(Ledger.DELAYED_QUEUE, due, patience, AnomalyKind.NEVER_DELIVERED);
      for (Entry entry : later) {
        if (visible.contains(entry.request().name())
            && entry.request().number() - System.currentTimeMillis() > TIMER_PRECISION_MILLIS) {
          breach(entry, AnomalyKind.EARLY_DELIVERY, false);
        } else {
          count(entry, State.UNTESTED, "not due");
        }
      }
    }

    /** Reads a queue until it has these messages, and returns what it has. */
    private Set<String> await(int queue, List<Entry> wanted, Duration patience, AnomalyKind missing)
        throws IOException, InterruptedException {
      // A broker is given less time for what it may have lost.
      boolean guaranteed = wanted.stream().anyMatch(e -> !isLossWaived(e));
      Duration bound = guaranteed ? patience : patience.dividedBy(16);
      Set<String> visible = new HashSet<>();
      Patience.until(
          ledger.untested().contains(missing) ? Duration.ZERO : bound,
          () -> {
            visible.addAll(read(queue, "*"));
            return wanted.stream().allMatch(e -> visible.contains(e.request().name()));
          });
      wanted.forEach(entry -> settle(entry, visible.contains(entry.request().name()), missing));
      return visible;
    }

    private List<Entry> owed(Action action) {
      return owed.stream().filter(entry -> entry.request().action() == action).toList();
    }

    private void settle(Entry entry, boolean kept, AnomalyKind loss) {
      if (kept) {
        count(entry, State.MET, "");
      } else {
        breach(entry, loss, isLossWaived(entry));
      }
    }

    /** Tells the judge which state the crash put at risk, and for how long. */
    private boolean isLossWaived(Entry entry) {
      long from = entry.millis() * 1_000_000;
      long to = crashMillis * 1_000_000;
      Risk write = crash.lacksWriteOf(entry) ? Risk.UNSYNCED_WRITE : Risk.BUFFERED_WRITE;
      return judge.wouldWaive(write.during(from, to))
          || (entry.request().action() == Action.OFFSET
              && judge.wouldWaive(Risk.CONSUMER_OFFSET.during(from, to)));
    }

    private void breach(Entry entry, AnomalyKind kind, boolean waived) {
      State state = waived ? State.WAIVED : State.BROKEN;
      count(entry, ledger.untested().contains(kind) ? State.UNTESTED : state, kind.id());
      Request request = entry.request();
      String place =
          request.action() == Action.SEND
              ? ", acknowledged at offset %d of queue %d"
                  .formatted(entry.receipt().offset(), request.queue())
              : "";
      String example = "The first is " + request.name() + place + ".";
      AnomalyDetails details = AnomalyDetails.of(request.name());
      add(new ImageAnomaly(kind, waived, example, entry.acknowledged(), details));
    }

    private void report(AnomalyKind kind, String example) {
      report(kind, example, AnomalyDetails.NONE);
    }

    private void report(AnomalyKind kind, String example, AnomalyDetails details) {
      add(new ImageAnomaly(kind, false, example, -1, details));
    }

    private void add(ImageAnomaly finding) {
      if (!ledger.untested().contains(finding.kind())
          && findings.stream().noneMatch(finding::resembles)) {
        findings.add(finding);
      }
    }

    private void count(Entry entry, State state, String reason) {
      counts.add(new Count(entry.request().action().kind, state, reason, 1));
    }
  }
}
