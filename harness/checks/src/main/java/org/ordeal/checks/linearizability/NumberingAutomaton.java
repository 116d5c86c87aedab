package org.ordeal.checks.linearizability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.ordeal.checks.linearizability.search.Automaton;
import org.ordeal.checks.linearizability.search.Automaton.ModelInput;
import org.ordeal.checks.linearizability.search.RemainingBudget;

/**
 * An automaton whose states are immutable objects, which it numbers as they are met.
 *
 * @param <S> a state, with {@code equals} and {@code hashCode}
 */
final class NumberingAutomaton<S> implements Automaton {

  private static final int BYTES_PER_STATE = 400;
  private static final int BYTES_PER_ELEMENT = 4;

  private final BiFunction<S, ModelInput, List<S>> step;
  private final Function<S, String> describer;
  private final RemainingBudget limits;
  private final List<S> states = new ArrayList<>();
  private final Map<S, Integer> numbers = new HashMap<>();

  /**
   * Makes the automaton.
   *
   * @param step returns every state that an operation can lead to
   * @param describer describes a state
   */
  NumberingAutomaton(
      S initial,
      BiFunction<S, ModelInput, List<S>> step,
      Function<S, String> describer,
      RemainingBudget limits) {
    this.step = step;
    this.describer = describer;
    this.limits = limits;
    number(initial);
  }

  private int number(S state) {
    Integer known = numbers.putIfAbsent(state, states.size());
    if (known != null) {
      return known;
    }
    limits.take(
        BYTES_PER_STATE
            + (state instanceof List<?> list ? (long) BYTES_PER_ELEMENT * list.size() : 0));
    states.add(state);
    return states.size() - 1;
  }

  @Override
  public int initial() {
    return 0;
  }

  @Override
  public int next(int state, ModelInput kind, int n) {
    List<S> next = step.apply(states.get(state), kind);
    return n < next.size() ? number(next.get(n)) : NONE;
  }

  @Override
  public String show(int state) {
    return describer.apply(states.get(state));
  }
}
