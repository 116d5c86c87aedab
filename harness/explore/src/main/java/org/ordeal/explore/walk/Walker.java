package org.ordeal.explore.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.explore.check.Ledger.SendReceipt;
import org.ordeal.explore.walk.StoreWalk.WalkDemand;
import org.ordeal.explore.walk.WalkOutcome.WalkFailed;
import org.ordeal.explore.walk.WalkOutcome.WalkImpossible;
import org.ordeal.explore.walk.WalkOutcome.WalkPassed;
import org.ordeal.explore.walk.WalkStep.WalkAction;
import org.ordeal.explore.walk.WalkedStore.ServedMessage;
import org.ordeal.history.AnomalyKind;

/**
 * Takes a store through the steps of a walk, and compares it with a model after each. For one use.
 */
public final class Walker {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(2);

  /** A message that the store must have. */
  private record KeptMessage(int queue, SendReceipt receipt, String key, String body) {
    ServedMessage served() {
      return new ServedMessage(receipt.offset(), body);
    }
  }

  private record WalkDefect(AnomalyKind anomaly, String reason) {}

  private final WalkedStore store;
  private final boolean exact;
  private final int maxLooks;

  /** In the order of the log. */
  private final List<KeptMessage> kept = new ArrayList<>();

  /** By queue. A queue that a truncation or a kill has left empty may begin anywhere. */
  private final Map<Integer, Long> nextOffsets = new HashMap<>();

  /** The index may forget older messages in a kill or a truncation ({@code forgotten-keys}). */
  private final List<KeptMessage> indexed = new ArrayList<>();

  /** A truncation leaves the index as it is, which then ignores all positions that it has seen. */
  private long lastTruncatedPosition = -1;

  private int acknowledged;

  /**
   * Prepares a walk on a store that has not started.
   *
   * @param maxLooks at a wrong answer, 2 ms apart: queues and index follow the log on threads of
   *     their own. A count, unlike a timeout, also waits longer on a busy machine
   */
  public Walker(WalkedStore store, WalkDemand demand, int maxLooks) {
    this.exact = demand == WalkDemand.EVERYTHING;
    this.store = store;
    this.maxLooks = maxLooks;
  }

  /** Ends at the first step after which the store is wrong, and leaves the store running. */
  public WalkOutcome walk(List<WalkStep> steps) throws InterruptedException {
    try {
      store.start();
      for (int i = 0; i < steps.size(); i++) {
        WalkStep step = steps.get(i);
        Optional<WalkDefect> defect = takeAndCheck(step);
        if (defect.isPresent()) {
          return new WalkFailed(
              acknowledged, i + 1, step.action(), defect.get().anomaly, defect.get().reason);
        }
      }
      return new WalkPassed(acknowledged);
    } catch (IOException | UnsupportedOperationException impossible) {
      return new WalkImpossible(impossible.getMessage() + ".");
    }
  }

  private Optional<WalkDefect> takeAndCheck(WalkStep step) throws InterruptedException {
    Optional<WalkDefect> defect;
    try {
      defect = take(step);
    } catch (IOException refused) {
      boolean starts = step.action() == WalkAction.RESTART || step.action() == WalkAction.KILL;
      return Optional.of(
          starts
              ? new WalkDefect(
                  AnomalyKind.DOES_NOT_START,
                  "The store does not start: %s.".formatted(refused.getMessage()))
              : refusal(refused));
    }
    return defect.isPresent() ? defect : awaitAgreement(step);
  }

  private static WalkDefect refusal(IOException refused) {
    return new WalkDefect(
        AnomalyKind.NOT_SERVING, "The store answers: %s.".formatted(refused.getMessage()));
  }

  private Optional<WalkDefect> take(WalkStep step) throws IOException, InterruptedException {
    switch (step.action()) {
      case SEND -> {
        return send(step);
      }
      case EXPIRE -> {
        long first = store.expire(step.count());
        kept.removeIf(one -> one.receipt.position() < first);
        indexed.removeIf(one -> one.receipt.position() < first);
      }
      case TRUNCATE -> truncate(step.count());
      case RESTART -> {
        store.stop();
        store.start();
      }
      case KILL -> {
        store.kill();
        store.start();
        forgetWhatMayBeLost();
      }
    }
    return Optional.empty();
  }

  private Optional<WalkDefect> send(WalkStep step) throws IOException, InterruptedException {
    for (int i = 0; i < step.count(); i++) {
      String key = "m" + acknowledged;
      String body = key + ".".repeat(Math.max(0, step.bytes() - key.length()));
      SendReceipt receipt = store.send(step.queue(), key, body);
      acknowledged++;
      Long expected = nextOffsets.put(step.queue(), receipt.offset() + 1);
      if (exact && expected != null && expected != receipt.offset()) {
        return Optional.of(
            new WalkDefect(
                expected < receipt.offset()
                    ? AnomalyKind.OFFSET_GAP
                    : AnomalyKind.NONMONOTONIC_OFFSET,
                "Queue %d gives a message the offset %d in place of %d."
                    .formatted(step.queue(), receipt.offset(), expected)));
      }
      kept.add(new KeptMessage(step.queue(), receipt, key, body));
      if (receipt.position() > lastTruncatedPosition) {
        indexed.add(kept.getLast());
      }
    }
    return Optional.empty();
  }

  /** Leaves one message: a replica that shares nothing with its master is rebuilt instead. */
  private void truncate(int messages) throws IOException, InterruptedException {
    List<KeptMessage> tail =
        kept.subList(Math.min(kept.size(), Math.max(1, kept.size() - messages)), kept.size());
    if (!tail.isEmpty()) {
      store.truncate(tail.getFirst().receipt.position());
      lastTruncatedPosition = Math.max(lastTruncatedPosition, tail.getLast().receipt.position());
      tail.reversed().forEach(one -> nextOffsets.put(one.queue, one.receipt.offset()));
      tail.clear();
      forgetWhatMayBeLost();
    }
  }

  private void forgetWhatMayBeLost() {
    nextOffsets.keySet().retainAll(queues());
    indexed.clear();
  }

  private Set<Integer> queues() {
    return new TreeSet<>(kept.stream().map(KeptMessage::queue).toList());
  }

  private Optional<WalkDefect> awaitAgreement(WalkStep step) throws InterruptedException {
    Optional<WalkDefect> defect = look(step);
    for (int looks = 1; defect.isPresent() && looks < maxLooks; looks++) {
      Thread.sleep(BETWEEN_LOOKS);
      defect = look(step);
    }
    return defect;
  }

  /** After a send, only its own queue is read. */
  private Optional<WalkDefect> look(WalkStep step) throws InterruptedException {
    boolean sends = step.action() == WalkAction.SEND;
    try {
      for (int queue : queues()) {
        Optional<WalkDefect> defect =
            sends && queue != step.queue() ? Optional.empty() : read(queue);
        if (defect.isPresent()) {
          return defect;
        }
      }
      return exact && !indexed.isEmpty() ? find() : Optional.empty();
    } catch (IOException refused) {
      return Optional.of(refusal(refused));
    }
  }

  private Optional<WalkDefect> read(int queue) throws IOException, InterruptedException {
    List<ServedMessage> wanted =
        kept.stream().filter(one -> one.queue == queue).map(KeptMessage::served).toList();
    List<ServedMessage> served = store.read(queue, wanted.getFirst().offset());
    Set<ServedMessage> distinct = Set.copyOf(served);
    for (ServedMessage one : wanted) {
      if (!distinct.contains(one)) {
        return Optional.of(
            new WalkDefect(
                AnomalyKind.UNREADABLE,
                "Queue %d does not serve the acknowledged message at offset %d."
                    .formatted(queue, one.offset())));
      }
    }
    return !exact || served.equals(wanted)
        ? Optional.empty()
        : Optional.of(
            new WalkDefect(
                AnomalyKind.UNEXPECTED,
                "Queue %d serves %d messages in place of its %d, or in another order."
                    .formatted(queue, served.size(), wanted.size())));
  }

  /** Looks for the oldest and the newest message that the index must have. */
  private Optional<WalkDefect> find() throws IOException, InterruptedException {
    for (KeptMessage one : List.of(indexed.getFirst(), indexed.getLast())) {
      if (!store.find(one.key).contains(one.body)) {
        return Optional.of(
            new WalkDefect(
                AnomalyKind.NOT_FOUND_BY_KEY,
                "The message at offset %d of queue %d is not found by its key."
                    .formatted(one.receipt.offset(), one.queue)));
      }
    }
    return Optional.empty();
  }
}
