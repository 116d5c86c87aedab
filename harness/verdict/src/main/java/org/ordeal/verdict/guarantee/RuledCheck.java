package org.ordeal.verdict.guarantee;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.UNDECIDED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.VIOLATED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.WAIVED;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.ordeal.checks.Gap;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Verdict;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;

/**
 * The result of a check with one ruling for each of its anomalies. Nothing waives an anomaly that
 * the check has only counted. Immutable.
 *
 * @param rulings in the order of {@link CheckResult#found}
 */
public record RuledCheck(CheckResult found, List<RuledAnomaly> rulings) {
  /** An anomaly and the decision on it. */
  public record RuledAnomaly(Anomaly anomaly, Ruling ruling) {}

  /** Rules on the anomalies of a check that has failed; {@code rule} gets the check's name too. */
  public static RuledCheck of(CheckResult check, BiFunction<String, Anomaly, Ruling> rule) {
    return new RuledCheck(
        check,
        check.found().stream()
            .filter(
                one ->
                    check.verdict() == Verdict.FAIL
                        && one.kind() != AnomalyKind.DUPLICATE_BY_CLIENT)
            .map(one -> new RuledAnomaly(one, rule.apply(check.check(), one)))
            .toList());
  }

  /** Returns the anomalies with one decision. */
  public Stream<RuledAnomaly> ruled(RulingKind state) {
    return rulings.stream().filter(one -> one.ruling.state() == state);
  }

  /** Returns the result with only those anomalies. */
  public CheckResult only(RulingKind state) {
    return found.withFound(ruled(state).map(RuledAnomaly::anomaly).toList());
  }

  /** Returns whether the check has found a violation. */
  public boolean fails() {
    return found.verdict() == Verdict.FAIL
        && (rulings.isEmpty() || !only(VIOLATED).violations().isEmpty());
  }

  /** Returns the first few facts on which one kind of decision rests. */
  public Stream<String> facts(RulingKind state) {
    return ruled(state)
        .map(one -> one.ruling.fact())
        .filter(fact -> !fact.isEmpty())
        .distinct()
        .limit(3);
  }

  /** Returns why the check has not looked at everything; empty if it has. */
  public Optional<String> untested() {
    return Optional.ofNullable(
        found.verdict() == Verdict.UNKNOWN ? found.reason() : found.inconclusive());
  }

  /** Returns a gap for each reason why anomalies are undecided, from the first of them on. */
  public List<Gap> undecided() {
    Map<Ruling, Gap> gaps = new LinkedHashMap<>();
    ruled(UNDECIDED)
        .sorted(Comparator.comparingLong(one -> one.anomaly.sinceNanos()))
        .forEach(one -> gaps.computeIfAbsent(one.ruling, _ -> gap(one)));
    return List.copyOf(gaps.values());
  }

  private Gap gap(RuledAnomaly one) {
    String why = "%s: %s (%s)".formatted(found.check(), one.ruling.fact(), one.anomaly.summary());
    return new Gap(one.ruling.gap(), why, one.anomaly.sinceNanos(), Long.MAX_VALUE);
  }

  /** Returns the result as it is stored: with its verdict in the light of the rulings. */
  public CheckResult stored() {
    Optional<String> open = facts(UNDECIDED).findFirst().or(this::untested);
    Verdict verdict = Verdict.of(fails(), open.isPresent());
    String why =
        verdict == found.verdict()
            ? ""
            : " (%s)".formatted(open.orElse(facts(WAIVED).collect(joining(" ", "Waived: ", ""))));
    var rows = rulings.stream().flatMap(one -> Stream.ofNullable(one.ruling.row()));
    return found
        .with(verdict, found.reason() + why)
        .withWaived(rows.collect(groupingBy(Waiver::label, counting())))
        .withStatuses(null);
  }
}
