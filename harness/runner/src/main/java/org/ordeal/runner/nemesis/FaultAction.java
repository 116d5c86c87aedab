package org.ordeal.runner.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Injection;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.Schedule;

/** One entry of a schedule and what became of it. Written by its own thread, read by any. */
final class FaultAction {
  final int number;
  final Schedule.Entry entry;
  final long seed;

  /** Open until it is in force, or was found not to be possible, or will not be begun. */
  final CountDownLatch tried = new CountDownLatch(1);

  /** Open until its own thread has nothing more to do. */
  final CountDownLatch finished = new CountDownLatch(1);

  volatile boolean begun;
  volatile long begunNanos;
  volatile long healBegunNanos;
  volatile @Nullable Injection injection;
  volatile @Nullable Long endNanos;
  volatile @Nullable String trouble;

  /** The role of each node that it hit, when it did. */
  volatile List<Schedule.Role> roles = List.of();

  /** True once the fault itself is gone and only the system has not come back from it. */
  volatile boolean lifted;

  /** True where the system failed under it before the injection was complete. */
  volatile boolean brokeSystem;

  FaultAction(int number, Schedule.Entry entry, long seed) {
    this.number = number;
    this.entry = entry;
    this.seed = seed;
  }

  boolean isFinished() {
    return finished.getCount() == 0;
  }

  boolean inForce() {
    Injection present = injection;
    return present != null && !present.healed();
  }

  /** Returns the time of its injection, in nanoseconds since the start of the run, if any. */
  OptionalLong startNanos() {
    Injection present = injection;
    return present == null ? OptionalLong.empty() : OptionalLong.of(present.startNanos());
  }

  /** Returns when it began to act on the system, if it did, also without a complete injection. */
  OptionalLong actedNanos() {
    return brokeSystem ? OptionalLong.of(begunNanos) : startNanos();
  }

  /** The nodes that it hits, or is planned to hit. */
  List<String> nodes() {
    Injection present = injection;
    return present == null ? entry.nodes() : present.nodes();
  }

  /** See {@link Injection#displaced}. */
  List<String> displaced() {
    Injection present = injection;
    return present == null ? entry.nodes() : present.displaced();
  }

  String words() {
    List<String> nodes = nodes();
    return "%s:%s%s"
        .formatted(
            entry.fault(),
            entry.target(),
            nodes.isEmpty() ? "" : " (" + String.join(" ", nodes) + ")");
  }

  /** Returns how far it is; empty before it was begun. */
  Optional<FaultStatus> status() {
    if (!begun) {
      return Optional.empty();
    }
    Injection present = injection;
    String what = trouble;
    FaultStatus.Stage stage;
    if (present == null) {
      stage = what == null ? FaultStatus.Stage.BEGINNING : FaultStatus.Stage.REFUSED;
    } else if (present.healed()) {
      stage = FaultStatus.Stage.HEALED;
    } else {
      stage = healBegunNanos == 0 ? FaultStatus.Stage.IN_FORCE : FaultStatus.Stage.HEALING;
    }
    long begin = present == null ? begunNanos : present.startNanos();
    return Optional.of(
        new FaultStatus(
            number,
            entry.fault(),
            entry.target().toString(),
            nodes(),
            stage,
            begin,
            stage == FaultStatus.Stage.REFUSED ? (Long) begin : endNanos,
            what));
  }

  FaultRecord record() {
    Injection present = injection;
    String what = trouble;
    List<Evidence> evidence = new ArrayList<>();
    if (present != null) {
      evidence.addAll(present.evidence());
    } else {
      evidence.add(
          new Evidence(
              begunNanos,
              String.join(" ", entry.nodes()),
              begun || what != null
                  ? "Not injected: " + (what == null ? "no reason is known." : what)
                  : "Never begun: the run ended before its time."));
    }
    if (present != null && what != null && !present.healed()) {
      evidence.add(new Evidence(healBegunNanos, String.join(" ", present.nodes()), what));
    }
    return new FaultRecord(
        entry.fault(),
        entry.traits(),
        entry.target(),
        nodes(),
        present == null ? entry.attributes() : present.attributes(),
        present == null ? begunNanos : present.startNanos(),
        endNanos,
        present != null && present.took(),
        evidence);
  }
}
