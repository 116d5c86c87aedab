package org.ordeal.gate;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult.TryState;

/** The tries of one build, by kind and in the order of their starts. Immutable. */
final class BuildTries {

  /** Tries that may fail to test anything, beyond as many as have tested it. */
  static final int SPARE_TRIES = 3;

  private final BuildRole role;
  private final Map<String, List<TryResult>> byKind = new HashMap<>();

  /** Without the replays of a seed, which would count one history twice. */
  private final Map<String, List<TryResult>> distinct = new HashMap<>();

  private final List<TryResult> all;

  BuildTries(BuildRole role, List<TryResult> tries) {
    this.role = role;
    all =
        tries.stream()
            .map(made -> Map.entry(made.id().start(), made))
            .sorted(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue)
            .toList();
    Set<List<Object>> histories = new HashSet<>();
    for (TryResult one : all) {
      String kind = one.id().kind();
      byKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(one);
      boolean replay =
          !one.history().isEmpty()
              && !histories.add(List.of(kind, one.history(), one.state(), one.occurrences()));
      if (!replay && one.state() != TryState.DAMAGED) {
        distinct.computeIfAbsent(kind, _ -> new ArrayList<>()).add(one);
      }
    }
  }

  List<TryResult> all() {
    return all;
  }

  List<TryResult> withReplays(String kind) {
    return byKind.getOrDefault(kind, List.of());
  }

  List<TryResult> of(String kind) {
    return distinct.getOrDefault(kind, List.of());
  }

  /**
   * Returns one try of a kind for each seed, in the order of their numbers, which is the same on
   * every machine. A try that was aborted counts only with the symptom.
   */
  List<TryResult> bySeed(String kind, Symptom symptom) {
    Map<Long, TryResult> worst = new LinkedHashMap<>();
    withReplays(kind).stream()
        .filter(
            made ->
                hasEnded(made) || (made.state() == TryState.ABORTED && made.amount(symptom) > 0))
        .sorted(Comparator.comparingInt(made -> made.id().number()))
        .forEach(
            made ->
                worst.merge(
                    made.id().seed(),
                    made,
                    BinaryOperator.maxBy(Comparator.comparingLong(same -> same.amount(symptom)))));
    return List.copyOf(worst.values());
  }

  /**
   * Returns the first try with the kind and seed of another build's try; null if none has ended.
   */
  @Nullable TryResult partnerOf(TryResult other) {
    return withReplays(other.id().kind()).stream()
        .filter(made -> hasEnded(made) && made.id().seed() == other.id().seed())
        .findFirst()
        .orElse(null);
  }

  private static boolean hasEnded(TryResult made) {
    return made.state() == TryState.COMPLETE || made.state() == TryState.SPOILED;
  }

  List<TryResult> of(Set<String> kinds) {
    return kinds.stream().sorted().flatMap(kind -> of(kind).stream()).toList();
  }

  /** Returns the number of the tries of a kind that count against a limit. */
  long used(String kind) {
    return withReplays(kind).stream().filter(one -> one.state() != TryState.ABORTED).count();
  }

  long complete(String kind) {
    return of(kind).stream().filter(one -> one.state() == TryState.COMPLETE).count();
  }

  /** Asks for further tries of a kind, under the lowest numbers that no try has. */
  List<TryRequest> request(String kind, long count, Purpose purpose) {
    Set<Integer> taken = withReplays(kind).stream().map(one -> one.id().number()).collect(toSet());
    return IntStream.iterate(0, number -> number + 1)
        .filter(number -> !taken.contains(number))
        .limit(Math.max(0, count))
        .mapToObj(number -> new TryRequest(role, kind, number, OptionalLong.empty(), purpose))
        .toList();
  }
}
