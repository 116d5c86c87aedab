package org.ordeal.gate;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryRequest.Purpose;
import org.ordeal.gate.TryResult.TryState;

/** The tries of one build, by kind and in the order of their starts. Immutable. */
final class BuildTries {

  private final BuildRole role;
  private final Map<String, List<TryResult>> byKind = new HashMap<>();

  /** Without the replays of a seed, which would count one history twice. */
  private final Map<String, List<TryResult>> distinct = new HashMap<>();

  private final List<TryResult> all;

  BuildTries(BuildRole role, List<TryResult> tries) {
    this.role = role;
    all = tries.stream().sorted(Comparator.comparing((TryResult one) -> one.id().start())).toList();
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

  Set<String> kinds() {
    return distinct.keySet();
  }

  List<TryResult> undamaged() {
    return all.stream().filter(one -> one.state() != TryState.DAMAGED).toList();
  }

  List<TryResult> withReplays(String kind) {
    return byKind.getOrDefault(kind, List.of());
  }

  List<TryResult> of(String kind) {
    return distinct.getOrDefault(kind, List.of());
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
