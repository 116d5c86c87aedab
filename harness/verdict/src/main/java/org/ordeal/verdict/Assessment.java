package org.ordeal.verdict;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import org.ordeal.checks.Gap;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;

/**
 * All that decides the verdict of a run, an audit or an exploration. A round is a {@linkplain
 * #during filter} on it. Immutable.
 *
 * @param failures the anomalies that were ruled violations, grouped by cause
 * @param gaps all that was not tested or not decided, also where a failure outweighs it
 */
public record Assessment(List<Failure> failures, List<Gap> gaps) {
  /**
   * Takes the findings of a run. A gap of {@code unreal}, such as a wrong disk, voids all failures.
   */
  public static Assessment of(List<Failure> failures, List<Gap> gaps, List<Gap> unreal) {
    return new Assessment(
        unreal.isEmpty() ? failures : List.of(),
        Stream.concat(gaps.stream(), unreal.stream()).distinct().toList());
  }

  /** Returns the same assessment with further gaps, which explain the others. */
  Assessment withFirst(List<Gap> causes) {
    return new Assessment(failures, Stream.concat(causes.stream(), gaps.stream()).toList());
  }

  /** Returns fail if there is a violation, else unknown if there is a gap, else pass. */
  public Verdict verdict() {
    return Verdict.of(!failures.isEmpty(), !gaps.isEmpty());
  }

  /** Returns the part of one round. A loss that no read has dated leaves the other rounds open. */
  Assessment during(RoundSpan round, List<RoundSpan> all) {
    Stream<Gap> undated =
        failures.stream()
            .filter(one -> !round.has(one, all) && round.mayHave(one))
            .limit(1)
            .map(
                _ ->
                    new Gap(
                        InconclusiveReason.Kind.UNDECIDED_CHECK,
                        "It is not known which fault took the messages that are gone in the end."));
    Stream<Gap> own = gaps.stream().filter(gap -> gap.overlaps(round.fromNanos(), round.toNanos()));
    return new Assessment(
        failures.stream().filter(one -> round.has(one, all)).toList(),
        Stream.concat(own, undated).toList());
  }

  /** Returns the gaps as results have them. */
  public List<InconclusiveReason> inconclusive() {
    return gaps.stream().map(Gap::reason).distinct().toList();
  }

  /** Returns the reason of the verdict; {@code passed} for a pass. */
  public String reason(String passed) {
    return switch (verdict()) {
      case FAIL -> failures.stream().map(Failure::message).collect(joining(" "));
      case UNKNOWN ->
          gaps.stream().map(Gap::message).collect(joining(" ", "The run proves nothing: ", ""));
      case PASS -> passed;
    };
  }
}
