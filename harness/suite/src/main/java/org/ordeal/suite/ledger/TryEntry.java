package org.ordeal.suite.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;

/**
 * One line of a {@link TryLedger}. A try has one line before it starts, and another when it has
 * ended. Immutable.
 *
 * @param folder in which the try was told to store its result, relative to the ledger
 * @param build the digest of the system
 * @param end null before the try starts
 * @param closings null unless a loss of the try has closed the gate
 */
public record TryEntry(
    String folder,
    String system,
    String build,
    TryId id,
    @Nullable TryEnd end,
    @JsonInclude(Include.NON_NULL) @Nullable List<LossClosing> closings) {

  /**
   * The decision that a loss is new. Later tries of the baseline could overturn it, so it is kept.
   *
   * @param baseline the digest of the baseline
   */
  public record LossClosing(String baseline, Symptom symptom) {}

  /**
   * The end of a try.
   *
   * @param seal the digest of the seal of its result; empty if there is none
   * @param harness the digest of the build of Ordeal that has read the result
   * @param result its directory is relative to the ledger
   */
  public record TryEnd(String seal, String harness, TryResult result) {}

  public TryEntry ended(TryEnd with) {
    return new TryEntry(folder, system, build, id, with, closings);
  }

  public TryEntry closing(LossClosing added) {
    return new TryEntry(
        folder, system, build, id, end, Stream.concat(allClosings(), Stream.of(added)).toList());
  }

  public Stream<LossClosing> allClosings() {
    return closings == null ? Stream.empty() : closings.stream();
  }
}
