package org.ordeal.explore.check;

import static org.ordeal.explore.check.RecordedLoad.QUEUE_FILE_BYTES;
import static org.ordeal.history.Obligations.ObligationState.EXPIRED;
import static org.ordeal.history.Obligations.ObligationState.SATISFIED;
import static org.ordeal.history.Obligations.ObligationState.UNTESTED;
import static org.ordeal.history.Obligations.ObligationState.VIOLATED;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;
import static org.ordeal.history.anomaly.DamageKind.TORN_ENTRY;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.explore.check.Deliveries.Served;
import org.ordeal.explore.check.Ledger.LedgerEntry;
import org.ordeal.explore.check.Ledger.LoadRequest;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.check.MessageAccess.FullAccess;
import org.ordeal.explore.check.MessageAccess.Refusal;
import org.ordeal.explore.check.MessageAccess.StoreAccess;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.model.configuration.QueueEntries;
import org.ordeal.workloads.client.WholeMessage;

/**
 * Finds the anomalies of a recovered store, given the obligations that were open at the crash. Like
 * every check, it leaves waivers to the {@link CrashGuarantee}. Thread-safe.
 *
 * <p>It first stores a new message in both busy queues and waits until they are served. Then the
 * broker has caught up with its log, and a new message in a wrong place shows as a loss.
 */
public final class ImageCheck {

  /** The reason of an obligation whose message was found in the store, and was not delivered. */
  public static final String HELD = "held in the store";

  /** The first is short: a stale entry of a queue hides a message that ends before its own end. */
  private static final List<LoadRequest> PROBES =
      List.of(
          new LoadRequest(RequestType.SEND, "new-0", 0, 1, -100),
          new LoadRequest(RequestType.SEND, "new-1", 1, 64, -100));

  /** Apache rounds the time of a timer down to its precision of a second. */
  private static final long TIMER_PRECISION_MILLIS = 1000;

  /** A timer that is due later than this is not waited for. */
  private static final long TIMER_SOON_MILLIS = 2000;

  /** Brokers need not deliver timers that are older; only a stored image can be so old. */
  private static final long TIMER_EXPIRY_MILLIS = Duration.ofDays(1).toMillis();

  /** No queue of the load is that long; a broker that pulls on beyond it serves garbage. */
  private static final int MAX_PULLS = 2000;

  private final Ledger ledger;
  private final CrashGuarantee guarantee;
  private final Deliveries deliveries;
  private final Map<String, LedgerEntry> messages = new HashMap<>();
  private final Map<String, LedgerEntry> decisions = new HashMap<>();
  private final Map<String, String> tags = new HashMap<>();

  /** The judge is only asked what it would waive, which changes nothing in it. */
  public ImageCheck(Ledger ledger, CrashGuarantee guarantee) {
    this.ledger = ledger;
    this.guarantee = guarantee;
    for (LedgerEntry entry : ledger.entries()) {
      LoadRequest request = entry.request();
      if (request.bytes() > 0) {
        messages.put(request.name(), entry);
        tags.put(request.name(), request.message().tag());
      } else if (request.action() == RequestType.COMMIT
          || request.action() == RequestType.ROLLBACK) {
        decisions.put(request.name(), entry);
      }
    }
    List<LoadRequest> all = new ArrayList<>(PROBES);
    messages.values().forEach(entry -> all.add(entry.request()));
    all.addAll(delayedProbes());
    deliveries = new Deliveries(all);
  }

  /** Returns a message that is due soon, for each kind of delay that the broker has accepted. */
  private List<LoadRequest> delayedProbes() {
    long due = System.currentTimeMillis() + TIMER_PRECISION_MILLIS;
    List<LedgerEntry> accepted = ledger.acknowledged(Ledger.NEVER);
    return Stream.of(RequestType.TIMER, RequestType.DELAY)
        .filter(type -> accepted.stream().anyMatch(entry -> entry.request().action() == type))
        .map(type -> new LoadRequest(type, "new-" + type, Ledger.DELAYED_QUEUE, 40, due))
        .toList();
  }

  /** Stores a message that belongs to no load in queue 0 or 1. */
  static SendReceipt probe(MessageAccess store, int queue)
      throws IOException, InterruptedException {
    LoadRequest probe = PROBES.get(queue);
    return store.send(queue, probe.message().body(), probe.message().flag(), probe.properties());
  }

  /**
   * Returns the outcome of a store. It writes to the store.
   *
   * @param timeout the time in which the broker must take a message, and then the time in which it
   *     must deliver what is overdue
   * @param newDelays whether a whole broker must also deliver new delayed messages, which takes a
   *     second. Only these messages show stored progress that is ahead of its queue
   * @throws IOException if the broker stops answering
   */
  public ImageResult of(MessageAccess store, Moment crash, Duration timeout, boolean newDelays)
      throws IOException, InterruptedException {
    return new Visit(store, crash).outcome(timeout, newDelays);
  }

  private interface Source {
    Collection<String> names() throws IOException, InterruptedException;
  }

  /** The inspection of one store. A read that the broker refuses shows as what is then missing. */
  private final class Visit {
    private final MessageAccess store;
    private final Moment crash;
    private final List<LedgerEntry> owed;
    private final long crashMillis;
    private final List<ImageAnomaly> anomalies = new ArrayList<>();
    private final List<Count> counts = new ArrayList<>();
    private final Set<LedgerEntry> counted = new HashSet<>();

    Visit(MessageAccess store, Moment crash) {
      this.store = store;
      this.crash = crash;
      this.owed = new ArrayList<>(ledger.acknowledged(crash.point()));
      this.crashMillis = owed.stream().mapToLong(LedgerEntry::millis).max().orElse(0);
    }

    ImageResult outcome(Duration timeout, boolean newDelays)
        throws IOException, InterruptedException {
      try {
        if (store instanceof FullAccess broker) {
          RetryTimeout.retry(timeout, broker::createGroup);
          topics(broker, timeout);
        }
        newMessages(timeout);
        for (LoadRequest probe : newDelays ? delayedProbes() : List.<LoadRequest>of()) {
          RetryTimeout.retry(timeout, () -> RecordedLoad.send(store, probe));
          owed.add(new LedgerEntry(probe, SendReceipt.NONE, -1, -1, crashMillis));
        }
      } catch (Refusal refusal) {
        report(AnomalyKind.NOT_SERVING, "The broker refuses: " + refusal.getMessage() + ".");
      }
      // A helper only proposes, so it need not wait for the index.
      plainMessages(store instanceof FullAccess ? timeout.dividedBy(16) : Duration.ZERO);
      // A broker that has failed is not waited for: that would make shrinking slow.
      boolean failed = anomalies.stream().anyMatch(ImageAnomaly::breaksPlainMessages);
      if (store instanceof FullAccess broker && !failed) {
        offsets(broker);
        halfMessages(broker, timeout);
        timers(
            owed(RequestType.TIMER, RequestType.DELAY),
            () -> read(Ledger.DELAYED_QUEUE, "*"),
            timeout);
        timers(owed(RequestType.POP), broker::pop, timeout);
      } else if (store instanceof StoreAccess alone && !failed) {
        heldMessages(alone);
      }
      owed.stream()
          .filter(entry -> !counted.contains(entry) && !decisions.containsValue(entry))
          .forEach(entry -> count(entry, UNTESTED, failed ? "after a failure" : "store alone"));
      return new ImageResult(anomalies, new Obligations(counts));
    }

    private void topics(FullAccess broker, Duration timeout)
        throws IOException, InterruptedException {
      Set<String> topics = new HashSet<>();
      RetryTimeout.accepted(() -> topics.addAll(broker.topics()));
      for (LedgerEntry entry : owed(RequestType.TOPIC)) {
        settle(entry, topics.contains(entry.request().name()), AnomalyKind.VANISHED);
      }
      if (!topics.contains(Ledger.TOPIC)) {
        // Its messages are a guarantee of their own.
        RetryTimeout.retry(timeout, () -> broker.createTopic(Ledger.TOPIC));
      }
    }

    private void newMessages(Duration timeout) throws IOException, InterruptedException {
      List<SendReceipt> receipts = new ArrayList<>();
      for (LoadRequest probe : PROBES) {
        RetryTimeout.retry(timeout, () -> receipts.add(probe(store, probe.queue())));
      }
      for (LoadRequest probe : PROBES) {
        long offset = receipts.get(probe.queue()).offset();
        Served wanted = new Served(probe.name(), probe.queue(), offset, List.of());
        List<Served> served = new ArrayList<>();
        BrokerCall pull =
            () -> served.addAll(deliveries.of(store.pull(probe.queue(), offset, "*").messages()));
        if (!RetryTimeout.until(
            timeout, () -> RetryTimeout.accepted(pull) && served.contains(wanted))) {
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
      for (int queue : List.of(0, 1, Ledger.QUIET_QUEUE)) {
        byOffset.addAll(read(queue, "*"));
        for (String tag : WholeMessage.TAGS) {
          read(queue, tag).stream().filter(n -> tag.equals(tags.get(n))).forEach(byTag::add);
        }
      }
      Set<String> byKey =
          byKey(
              byOffset,
              ledger.untested().contains(AnomalyKind.NOT_FOUND_BY_KEY) ? Duration.ZERO : indexLag);
      for (LedgerEntry entry : owed(RequestType.SEND)) {
        String name = entry.request().name();
        if (!byOffset.contains(name)) {
          settle(entry, false, AnomalyKind.LOST);
        } else if (!byTag.contains(name)) {
          breach(entry, AnomalyKind.SKIPPED_BY_TAG, false);
        } else if (!byKey.contains(name)
            && !ledger.untested().contains(AnomalyKind.NOT_FOUND_BY_KEY)) {
          breach(entry, AnomalyKind.NOT_FOUND_BY_KEY, false);
        } else {
          count(entry, SATISFIED, "");
        }
      }
    }

    /** Asks for every key until the served messages are found: an index may be rebuilt late. */
    private Set<String> byKey(Set<String> served, Duration lag)
        throws IOException, InterruptedException {
      Set<String> found = new HashSet<>();
      List<LoadRequest> wanted =
          owed(RequestType.SEND).stream()
              .map(LedgerEntry::request)
              .filter(send -> served.contains(send.name()))
              .toList();
      RetryTimeout.until(
          lag,
          () -> {
            for (String key : wanted.stream().map(LoadRequest::sharedKey).distinct().toList()) {
              // Clients drop what has another key, so the index may return more.
              RetryTimeout.accepted(
                  () -> deliveries.of(store.query(key)).forEach(one -> found.add(one.name())));
            }
            return wanted.stream().map(LoadRequest::name).allMatch(found::contains);
          });
      return found;
    }

    /** Reads a queue to its end, and returns the messages that are intact and in their places. */
    private Set<String> read(int queue, String subscription)
        throws IOException, InterruptedException {
      Set<String> names = new HashSet<>();
      RetryTimeout.accepted(
          () -> {
            long from = 0;
            for (int pulls = 0; pulls < MAX_PULLS; pulls++) {
              MessageAccess.Batch batch = store.pull(queue, from, subscription);
              List<Served> served = deliveries.of(batch.messages());
              boolean dense = batch.next() - from == served.size();
              for (int i = 0; i < served.size(); i++) {
                Served delivery = served.get(i);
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

    private boolean asSent(Served delivery, int queue, long offset) {
      LedgerEntry entry = messages.get(delivery.name());
      if (entry != null && entry.invoked() > crash.point()) {
        report(AnomalyKind.STORED_ELSEWHERE, "It serves %s.".formatted(delivery.name()));
        return false;
      }
      boolean placed =
          entry != null
              && entry.request().action() == RequestType.SEND
              && entry.receipt().offset() >= 0;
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
    private void offsets(FullAccess broker) throws IOException, InterruptedException {
      long[] found = {0};
      RetryTimeout.accepted(() -> found[0] = broker.offset(1));
      boolean committed =
          ledger.entries().stream()
              .filter(entry -> entry.request().action() == RequestType.OFFSET)
              .anyMatch(e -> e.request().number() == found[0] && e.invoked() <= crash.point());
      if (!committed && found[0] != 0) {
        report(
            AnomalyKind.GROUP_OFFSET_REGRESSION,
            "The offset of queue 1 is %d, which nobody committed.".formatted(found[0]));
      }
      for (LedgerEntry entry : owed(RequestType.OFFSET)) {
        if (found[0] >= entry.request().number()) {
          count(entry, SATISFIED, "");
        } else {
          String example =
              "The offset of queue 1 is %d, though %d was committed at least %d ms before the crash."
                  .formatted(found[0], entry.request().number(), crashMillis - entry.millis());
          breach(entry, AnomalyKind.GROUP_OFFSET_REGRESSION, isLossWaived(entry), example);
        }
      }
    }

    /**
     * Acts as the producer, who commits what was not rolled back: Apache does not sync a commit,
     * and asks for it again.
     */
    private void halfMessages(FullAccess broker, Duration timeout)
        throws IOException, InterruptedException {
      Set<String> visible = committed();
      List<LedgerEntry> open = new ArrayList<>();
      for (LedgerEntry half : owed(RequestType.HALF)) {
        String name = half.request().name();
        if (decided(name, RequestType.ROLLBACK)) {
          count(half, visible.contains(name) ? VIOLATED : SATISFIED, "");
          continue;
        }
        open.add(half);
        if (!visible.contains(name)) {
          RetryTimeout.accepted(() -> broker.decide(name, half.receipt(), true));
        }
      }
      await(() -> read(Ledger.HALF_QUEUE, "*"), open, timeout, AnomalyKind.COMMITTED_MISSING);
    }

    /** Returns the half messages that consumers get. */
    private Set<String> committed() throws IOException, InterruptedException {
      Set<String> visible = read(Ledger.HALF_QUEUE, "*");
      for (String name : visible) {
        if (!decided(name, RequestType.COMMIT)) {
          report(AnomalyKind.UNCOMMITTED_VISIBLE, "It serves %s.".formatted(name));
        }
      }
      return visible;
    }

    /** Demands that each half or delayed message was delivered or rolled back, or is still held. */
    private void heldMessages(StoreAccess alone) throws IOException, InterruptedException {
      Set<String> kept = committed();
      kept.addAll(read(Ledger.DELAYED_QUEUE, "*"));
      for (LedgerEntry entry : owed(RequestType.HALF, RequestType.TIMER, RequestType.DELAY)) {
        String name = entry.request().name();
        boolean half = entry.request().action() == RequestType.HALF;
        boolean[] held = {false};
        RetryTimeout.accepted(() -> held[0] = alone.holds(name, entry.receipt()));
        if (held[0] || kept.contains(name) || decided(name, RequestType.ROLLBACK)) {
          count(entry, SATISFIED, HELD);
        } else {
          settle(entry, false, half ? AnomalyKind.COMMITTED_MISSING : AnomalyKind.NEVER_DELIVERED);
        }
      }
    }

    private boolean decided(String name, RequestType how) {
      LedgerEntry decision = decisions.get(name);
      return decision != null
          && decision.request().action() == how
          && decision.invoked() <= crash.point();
    }

    private void timers(List<LedgerEntry> entries, Source source, Duration timeout)
        throws IOException, InterruptedException {
      long now = System.currentTimeMillis();
      List<LedgerEntry> due = new ArrayList<>();
      List<LedgerEntry> later = new ArrayList<>();
      for (LedgerEntry entry : entries) {
        long left = entry.request().number() - now;
        if (left < -TIMER_EXPIRY_MILLIS) {
          count(entry, EXPIRED, "");
        } else {
          (left < TIMER_SOON_MILLIS ? due : later).add(entry);
        }
      }
      Set<String> visible = await(source, due, timeout, AnomalyKind.NEVER_DELIVERED);
      for (LedgerEntry entry : later) {
        if (visible.contains(entry.request().name())
            && entry.request().number() - System.currentTimeMillis() > TIMER_PRECISION_MILLIS) {
          breach(entry, AnomalyKind.EARLY_DELIVERY, false);
        } else {
          count(entry, UNTESTED, "not due");
        }
      }
    }

    /** Reads a queue until it has these messages, and returns what it has. */
    private Set<String> await(
        Source source, List<LedgerEntry> wanted, Duration timeout, AnomalyKind missing)
        throws IOException, InterruptedException {
      // A broker is given less time for what it may have lost.
      Set<String> visible = new HashSet<>();
      for (boolean waived : List.of(false, true)) {
        var names =
            wanted.stream()
                .filter(e -> isLossWaived(e) == waived)
                .map(e -> e.request().name())
                .toList();
        RetryTimeout.until(
            waived ? timeout.dividedBy(16) : timeout,
            () -> {
              RetryTimeout.accepted(() -> visible.addAll(source.names()));
              return visible.containsAll(names);
            });
      }
      wanted.forEach(entry -> settle(entry, visible.contains(entry.request().name()), missing));
      return visible;
    }

    private List<LedgerEntry> owed(RequestType... actions) {
      return owed.stream().filter(e -> List.of(actions).contains(e.request().action())).toList();
    }

    private void settle(LedgerEntry entry, boolean kept, AnomalyKind loss) {
      if (kept) {
        count(entry, SATISFIED, "");
      } else {
        breach(entry, loss, isLossWaived(entry));
      }
    }

    private boolean isLossWaived(LedgerEntry entry) {
      boolean isNew = entry.acknowledged() < 0;
      return (!isNew && guarantee.mayLose(crashMillis - entry.millis(), crash.lacksWriteOf(entry)))
          || (entry.request().action() == RequestType.OFFSET
              && guarantee.mayLoseOffset(crashMillis));
    }

    private void breach(LedgerEntry entry, AnomalyKind kind, boolean waived) {

      LoadRequest request = entry.request();
      String place =
          request.action() == RequestType.SEND
              ? ", acknowledged at offset %d of queue %d"
                  .formatted(entry.receipt().offset(), request.queue())
              : "";

      breach(entry, kind, waived, "The first is " + request.name() + place + ".");
    }

    private void breach(LedgerEntry entry, AnomalyKind kind, boolean waived, String example) {
      ObligationState state = waived ? WAIVED : VIOLATED;
      count(entry, ledger.untested().contains(kind) ? UNTESTED : state, kind.id());
      // Skips that a torn entry can explain are counted apart, so that they hide no other skip.
      boolean torn =
          kind == AnomalyKind.SKIPPED_BY_TAG
              && QueueEntries.canTear(
                  entry.receipt().offset(), guarantee.member(), QUEUE_FILE_BYTES);
      AnomalyDetails details =
          AnomalyDetails.of(entry.request().name()).with("damage", torn ? TORN_ENTRY : null);
      ImageAnomaly anomaly = new ImageAnomaly(kind, waived, example, entry.acknowledged(), details);
      anomalies.replaceAll(first -> first.resembles(anomaly) ? first.again() : first);
      add(anomaly);
    }

    private void report(AnomalyKind kind, String example) {
      report(kind, example, AnomalyDetails.NONE);
    }

    private void report(AnomalyKind kind, String example, AnomalyDetails details) {
      add(new ImageAnomaly(kind, false, example, -1, details));
    }

    private void add(ImageAnomaly anomaly) {
      if (!ledger.untested().contains(anomaly.kind())
          && anomalies.stream().noneMatch(anomaly::resembles)) {
        anomalies.add(anomaly);
      }
    }

    private void count(LedgerEntry entry, ObligationState state, String reason) {
      counted.add(entry);
      counts.add(new Count(entry.request().action().kind, state, reason, 1));
    }
  }
}
