package org.ordeal.suite.trial;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.util.Collections;
import java.util.function.Supplier;
import org.ordeal.checks.explanation.DurableCopies;
import org.ordeal.gate.LossPlace;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Incident;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;

/** Measures where the missing messages of a run are. For one thread. */
final class LossPlaces {

  private final JudgedRun run;

  /** Has the record of the fault disks, if they could read the brokers' files. */
  private final Supplier<History> history = Suppliers.memoize(this::read);

  LossPlaces(JudgedRun run) {
    this.run = run;
  }

  private History read() {
    try {
      History all = History.of(HistorySource.of(run.directory().history()));
      boolean measured = !run.results().exposure().times().isEmpty();
      return all.with(measured ? DurableCopies.read(all, run.directory().durabilityLogs()) : null);
    } catch (IOException | HistoryFormatException unreadable) {
      // The judge has reported that, or has read the files of a killed run instead.
      return History.of(Collections.emptyIterator());
    }
  }

  LossPlace of(Incident missing) {
    String value = missing.anomaly().details().message();
    SendOp send = value == null ? null : history.get().send(history.get().message(value));
    if (send == null) {
      return LossPlace.NONE;
    }
    // The final read says nothing about the logs after the closing restart.
    boolean served =
        missing.kind() != AnomalyKind.GONE_AFTER_RESTART && history.get().survived(send.message());
    if (served || send.message().inFiles()) {
      return LossPlace.STILL_IN_LOG;
    }
    if (!(history.get().durableTimes() instanceof DurableCopies copies)) {
      return LossPlace.NONE;
    }
    int majority = run.info().spec().cluster().groupSize() / 2 + 1;
    if (copies.nanos(send.message(), majority) != DurableCopies.NEVER) {
      return LossPlace.ON_MAJORITY;
    }
    return copies.nanos(send.message(), 1) == DurableCopies.NEVER
        ? LossPlace.ON_NO_DISK
        : LossPlace.ON_MINORITY;
  }
}
