package org.ordeal.campaigns.reproduce;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ordeal.campaigns.reproduce.Reproducer.CandidateRunner;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Schedule;
import org.ordeal.runner.plan.SeededRandom;

/** A cluster that fails with some probability where the schedule has all faults of a set. */
final class FakeTrial implements CandidateRunner {

  static final double SECONDS = 20;

  private final Set<String> needed;
  private final ToDoubleFunction<Candidate> probability;
  private final double inconclusive;
  private final SeededRandom random;
  final List<Candidate> runs = new ArrayList<>();

  FakeTrial(Set<String> needed, double probability, double inconclusive, long seed) {
    this(needed, candidate -> probability, inconclusive, seed);
  }

  FakeTrial(
      Set<String> needed, ToDoubleFunction<Candidate> probability, double inconclusive, long seed) {
    this.needed = Set.copyOf(needed);
    this.probability = probability;
    this.inconclusive = inconclusive;
    this.random = new SeededRandom(seed);
  }

  @Override
  public Reproducer.Attempt run(Candidate candidate) {
    runs.add(candidate);
    boolean fails =
        names(candidate).containsAll(needed)
            && random.nextDouble() < probability.applyAsDouble(candidate);
    return new Reproducer.Attempt(
        random.nextDouble() < inconclusive
            ? Reproducer.Result.INCONCLUSIVE
            : fails ? Reproducer.Result.FAILED : Reproducer.Result.HELD,
        SECONDS);
  }

  /** Returns a run with that many faults, called fault0, fault1 and so on. */
  static Candidate original(int faults) {
    List<Schedule.Entry> entries =
        IntStream.range(0, faults)
            .mapToObj(
                i ->
                    new Schedule.Entry(
                            10_000 + i * 15_000L,
                            8_000,
                            "fault" + i,
                            FaultTarget.ONE,
                            List.of("n0"),
                            Map.of("size", 1, "share", 0.5))
                        .declaring(
                            SampleFaults.traits("fault" + i, Map.of("size", 1, "share", 0.5))))
            .toList();
    return new Candidate(new Schedule(7, faults * 15_000L + 10_000, entries), 3, 2, 500);
  }

  static Set<String> names(Candidate candidate) {
    return candidate.schedule().faults().stream()
        .map(Schedule.Entry::fault)
        .collect(Collectors.toSet());
  }
}
