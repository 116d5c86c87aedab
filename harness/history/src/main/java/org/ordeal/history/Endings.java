package org.ordeal.history;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Obligations.State;

/**
 * The obligations that one check has ended, each by the {@linkplain Operation#index index} of its
 * acknowledgement. An obligation that no check of a run ends is untested. Takes about four bytes
 * for each event of the history. Not thread-safe.
 */
public final class Endings {

  private static final int PAGE = 1024;

  /**
   * The end of one obligation.
   *
   * @param reason see {@link Obligations.Count#reason}
   * @param anomaly that breaks it; the verdict decides whether the anomaly is waived
   * @param explanation the faults that explain the anomaly
   */
  public record Ending(
      State state,
      String reason,
      @Nullable AnomalyKind anomaly,
      @Nullable Explanation explanation) {

    /** The obligation was seen to hold. */
    public static final Ending MET = of(State.MET, "");

    /** Returns an ending without an anomaly. */
    public static Ending of(State state, String reason) {
      return new Ending(state, reason, null, null);
    }

    /** Returns the ending of an obligation of which nothing is known, for a reason in a clause. */
    public static Ending untested(String reason) {
      return of(State.UNTESTED, reason);
    }

    /** Returns the ending of an obligation that an anomaly breaks. */
    public static Ending broken(AnomalyKind anomaly) {
      return broken(anomaly, anomaly.id());
    }

    /** Returns the same with another reason, such as the class of a message. */
    public static Ending broken(AnomalyKind anomaly, String reason) {
      return new Ending(State.BROKEN, reason, anomaly, null);
    }

    /** Returns the worse of two endings, and this one if they are alike. */
    public Ending or(Ending other) {
      return other.state.compareTo(state) > 0 ? other : this;
    }
  }

  private final Map<Long, @Nullable Ending[]> pages = new HashMap<>();
  private final Function<Operation, Optional<Ending>> rule;

  /** Begins with no obligation ended. */
  public Endings() {
    this(acknowledgement -> Optional.empty());
  }

  /** Ends obligations by a rule, which is given each acknowledgement that has no other ending. */
  public Endings(Function<Operation, Optional<Ending>> rule) {
    this.rule = rule;
  }

  /** Ends an obligation, unless it has ended worse already. */
  public void end(long acknowledgement, Ending ending) {
    put(acknowledgement, of(acknowledgement).orElse(ending).or(ending));
  }

  /** Adds an explanation to an obligation that the explained anomaly has broken. */
  public void explain(long acknowledgement, Explanation why) {
    of(acknowledgement)
        .filter(ended -> ended.anomaly == why.anomaly())
        .ifPresent(
            ended ->
                put(acknowledgement, new Ending(ended.state, ended.reason, ended.anomaly, why)));
  }

  private void put(long index, Ending ending) {
    pages.computeIfAbsent(index / PAGE, page -> new Ending[PAGE])[(int) (index % PAGE)] = ending;
  }

  /** Returns the ending of an obligation; empty if this check has not looked at it. */
  public Optional<Ending> of(Operation acknowledgement) {
    return of(acknowledgement.index()).or(() -> rule.apply(acknowledgement));
  }

  private Optional<Ending> of(long acknowledgement) {
    return Optional.ofNullable(pages.get(acknowledgement / PAGE))
        .map(page -> page[(int) (acknowledgement % PAGE)]);
  }

  /** Returns a sentence if this check has left obligations untested. */
  public Optional<String> doubt() {
    var untested =
        pages.values().stream()
            .flatMap(Arrays::stream)
            .filter(Objects::nonNull)
            .filter(ending -> ending.state == State.UNTESTED)
            .toList();
    return untested.stream()
        .findFirst()
        .map(one -> "%d acknowledgements are untested: %s.".formatted(untested.size(), one.reason));
  }
}
