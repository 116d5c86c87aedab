package org.ordeal.suite.draw;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.faults.process.ClockFault;
import org.ordeal.faults.process.ThreadFault;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.run.ScriptStep.HoldCondition;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.SeededRandom;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.draw.Focus.FaultAim;

/**
 * Draws the rounds of one trial from the catalogue, by what each fault declares. A step begins
 * under the step before it or just as that one ends, and so meets its election or recovery. For one
 * use.
 */
final class FaultDraw {
  /**
   * After damage a correct broker may stay down, and messages may be lost. Apache's store cannot
   * survive a full disk under its memory maps.
   */
  private static final Trait[] UNFAIR = {
    Trait.UNKNOWN,
    Trait.TESTS_ACKNOWLEDGEMENTS,
    Trait.DAMAGES_FILES,
    Trait.ROLLS_BACK_FILES,
    Trait.FILLS_DISK
  };

  /** From a step of NTP to a day, which is less than the retention of a log. */
  private static final List<Long> CLOCK_JUMPS_MILLIS =
      List.of(-3_000L, 1_000L, 5_000L, 30_000L, 3_600_000L, 90_000_000L);

  /** An error leaves more half done than a pause. */
  private static final List<String> IN_METHOD =
      List.of("thread-error", "thread-error", "thread-error", "thread-pause");

  private static final ScriptStep RESTART =
      new ScriptStep("restart:all", List.of(), Event.ACTIVE, "0", "0", null, List.of());

  private static final int MAX_ATTEMPTS = 40;
  private static final int ATTEMPTS_FOR_AIM = 15;
  private static final int MAX_ROUNDS = 5;

  private final FaultCatalogue catalogue = FaultCatalogue.ofClassPath();
  private final RunSpec run;
  private final Focus focus;
  private final SeededRandom random;
  private final List<Fault> faults;
  private boolean missedAim;

  /** Takes a run that can be planned; its faults do not count. */
  FaultDraw(RunSpec run, Focus focus, SeededRandom random) {
    this.run = run;
    this.focus = focus;
    this.random = random;
    List<Fault> deck = new ArrayList<>();
    Map<String, FaultTraits> declared = catalogue.traits();
    for (Fault fault : catalogue.faults()) {
      FaultTraits traits = Objects.requireNonNull(declared.get(fault.name()));
      if (!fault.once() && !traits.has(UNFAIR)) {
        deck.addAll(Collections.nCopies(weight(traits), fault));
      }
    }
    faults = deck;
  }

  /** Faults that take a minute are rare. Most bugs of a store show only in its next start. */
  private static int weight(FaultTraits traits) {
    if (traits.has(Trait.IN_TURN, Trait.STOPS_WRITES, Trait.EXPIRES_LOG)) {
      return 1;
    }
    return traits.has(Trait.ENDS_PROCESS) ? 8 : 3;
  }

  /**
   * Returns the rounds of the focus and up to four in all, and sometimes a restart after them: any
   * state of a store must load. But a restart also heals what is wrong in a broker's memory.
   *
   * @throws ImpossibleException if the cluster takes no fault that was drawn
   */
  FaultScript script() {
    boolean onlyAimed = focus.aim() == FaultAim.SUBSYSTEM && focus.minimal();
    List<List<ScriptStep>> rounds = new ArrayList<>();
    for (List<String> preferred : aimedRounds()) {
      rounds.add(onlyAimed ? extended(List.of(), preferred) : round(preferred));
    }
    for (int count = random.pick(List.of(1, 1, 1, 2, 2, 4));
        !onlyAimed && rounds.size() < count; ) {
      rounds.add(round(List.of()));
    }
    if (focus.aim() == FaultAim.SUBSYSTEM && random.nextInt(3) > 0) {
      rounds.sort(Comparator.comparing(round -> !endsProcess(round)));
    }
    boolean heals = onlyAimed || focus.aim() == FaultAim.IN_METHOD;
    if (focus.needsRestart() ? random.nextInt(4) > 0 : !heals && random.nextInt(3) == 0) {
      rounds.add(List.of(RESTART));
    }
    return new FaultScript(null, null, List.of(), rounds);
  }

  private boolean endsProcess(List<ScriptStep> round) {
    return round.stream().anyMatch(step -> traits(step.request()).has(Trait.ENDS_PROCESS));
  }

  /** Returns whether a round has got another fault than the focus wanted. */
  boolean missedAim() {
    return missedAim;
  }

  /**
   * Returns a script with a new round, more often after the others than between them: the new fault
   * is to meet the state that they leave. A long script also loses a round.
   *
   * @throws ImpossibleException if the cluster takes no fault that was drawn
   */
  FaultScript varied(FaultScript parent) {
    List<List<ScriptStep>> rounds = new ArrayList<>(parent.rounds());
    if (rounds.size() >= MAX_ROUNDS) {
      rounds.remove(random.nextInt(rounds.size()));
    }
    int position = random.nextBoolean() ? rounds.size() : random.nextInt(rounds.size() + 1);
    rounds.add(position, round(aimedRounds().stream().findFirst().orElse(List.of())));
    return new FaultScript(null, null, List.of(), rounds);
  }

  /** Returns a round of one to three faults, of which the first is a preferred one, if possible. */
  private List<ScriptStep> round(List<String> preferred) {
    List<ScriptStep> round = extended(List.of(), preferred);
    int more = random.pick(List.of(0, 0, 0, 1, 1, 2));
    for (; more > 0 && !preferred.equals(IN_METHOD); more--) {
      round =
          isOfThread(round.getLast()) && random.nextBoolean() ? round : extended(round, List.of());
    }
    return withQuietPeriod(round);
  }

  /** The next request may heal what a thread has left half done, so its fault is often quiet. */
  private List<ScriptStep> withQuietPeriod(List<ScriptStep> round) {
    boolean ofThread = isOfThread(round.getLast());
    if (random.nextInt(5) >= (ofThread ? 4 : 1)
        || round.stream().anyMatch(step -> traits(step.request()).has(Trait.PAUSES_LOAD))) {
      return round;
    }
    String millis = random.pick(List.of("2000", "2000", "5000", "12000"));
    Event after = ofThread ? Event.ACTIVE : Event.HEALED;
    var quiet = new ScriptStep("idle:clients", List.of(), after, "0", millis, null, List.of());
    return Stream.concat(round.stream(), Stream.of(quiet)).toList();
  }

  private boolean isOfThread(ScriptStep step) {
    return catalogue.named(step.request().fault()) instanceof ThreadFault;
  }

  /** Returns the faults from which each of the first rounds takes one. */
  private List<List<String>> aimedRounds() {
    // Each error hits one of many places in a method, and a round costs less than a new cluster.
    return focus.aim() == FaultAim.IN_METHOD
        ? Collections.nCopies(focus.minimal() ? 12 : 6, IN_METHOD)
        : focus.faults().stream().map(List::of).toList();
  }

  /** Adds a step to a round, if possible one of some preferred faults. */
  private List<ScriptStep> extended(List<ScriptStep> round, List<String> preferred) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        List<ScriptStep> longer = new ArrayList<>(round);
        missedAim |= !preferred.isEmpty() && attempt == ATTEMPTS_FOR_AIM;
        if (!preferred.isEmpty() && attempt < ATTEMPTS_FOR_AIM) {
          String name = random.pick(preferred);
          longer.addAll(
              Labeled.find(CompoundFault.values(), name)
                  .map(this::compound)
                  .orElseGet(() -> step(round, catalogue.named(name))));
        } else if (round.isEmpty() && random.nextInt(4) == 0) {
          longer.addAll(compound(random.pick(List.of(CompoundFault.values()))));
        } else {
          longer.addAll(step(round, random.pick(faults)));
        }
        if (longer.size() > round.size() && isFair(longer)) {
          return longer;
        }
      } catch (OrdealException impossible) {
        // This cluster cannot take it: draw another.
      }
    }
    throw new ImpossibleException("No fault can be injected into: %s.".formatted(run.describe()));
  }

  /** A load that cannot meet the preconditions of a compound fault gets it without them. */
  private List<ScriptStep> compound(CompoundFault fault) {
    if (!fault.script().fits(run.cluster().groupSize(), run.cluster().topology())) {
      return List.of();
    }
    List<ScriptStep> steps = catalogue.round(new FaultRequest(fault.label(), null), run);
    try {
      return isFair(steps) ? steps : List.of();
    } catch (OrdealException impossible) {
      return steps.stream().map(FaultDraw::withoutPreconditions).toList();
    }
  }

  private static ScriptStep withoutPreconditions(ScriptStep step) {
    return new ScriptStep(
        step.fault(),
        step.nodes(),
        step.after(),
        step.delayMillis(),
        step.durationMillis(),
        step.until(),
        List.of());
  }

  /** Returns the next step of a round; none if the draw does not fit the steps before it. */
  private List<ScriptStep> step(List<ScriptStep> before, Fault fault) {
    List<FaultTarget> targets =
        fault.targets().stream()
            .filter(target -> !before.isEmpty() || !target.isRelative())
            .filter(target -> target != FaultTarget.NEW_LEADER || isFailOver(before.getLast()))
            .filter(target -> target != FaultTarget.FORMER_LEADER || isFailOver(before.getLast()))
            .toList();
    boolean bystanders = random.nextInt(6) == 0;
    List<FaultTarget> wanted =
        targets.stream().filter(one -> one.hitsBrokers() != bystanders).toList();
    if (wanted.isEmpty()) {
      return List.of();
    }
    // Most code of a broker runs only on the master.
    boolean inMaster =
        fault instanceof ThreadFault && wanted.contains(FaultTarget.LEADER) && random.nextBoolean();
    FaultTarget target = inMaster ? FaultTarget.LEADER : random.pick(wanted);
    FaultRequest request = new FaultRequest(fault.name(), target, attributes(fault));
    boolean overlaps = !before.isEmpty() && mayOverlap(before.getLast(), request);
    boolean deposes =
        target.aimsAtLeader()
            && !fault.momentary()
            && !traits(request)
                .has(
                    Trait.FAILS_THREAD,
                    Trait.FAILS_SYNCS,
                    Trait.FAILS_READS,
                    Trait.REBOOTS_WHEN_HEALED)
            && traits(request).has(Trait.ENDS_PROCESS, Trait.SILENCES);
    return List.of(
        new ScriptStep(
            request.toString(),
            List.of(),
            overlaps || before.isEmpty() ? Event.ACTIVE : Event.HEALED,
            Integer.toString(before.isEmpty() ? 0 : random.pick(List.of(0, 50, 300, 1_000, 3_000))),
            Integer.toString(
                fault.momentary() ? 0 : random.pick(List.of(500, 2_000, 3_000, 6_000))),
            deposes && canFailOver() && random.nextInt(3) > 0 ? HoldCondition.FAIL_OVER : null,
            List.of()));
  }

  private boolean canFailOver() {
    return run.cluster().topology().elects() && run.cluster().groupSize() > 1;
  }

  private boolean isFailOver(ScriptStep step) {
    return canFailOver() && step.until() == HoldCondition.FAIL_OVER;
  }

  /**
   * A fault needs a running node to act on, and two faults of one kind would claim the same one.
   */
  private boolean mayOverlap(ScriptStep earlier, FaultRequest later) {
    FaultRequest first = earlier.request();
    FaultTarget target = Objects.requireNonNull(later.target());
    boolean elsewhere =
        target == FaultTarget.NEW_LEADER
            || target == FaultTarget.OTHERS
            || target == FaultTarget.ANOTHER
            || target.kind() != Objects.requireNonNull(first.target()).kind();
    boolean leavesRunning =
        !traits(first).has(Trait.ENDS_PROCESS, Trait.SILENCES)
            && !first.fault().equals(later.fault());
    return !catalogue.named(first.fault()).momentary()
        && (elsewhere || (leavesRunning && random.nextInt(4) > 0));
  }

  private FaultTraits traits(FaultRequest request) {
    return catalogue.named(request.fault()).traits(request.attributes());
  }

  private Map<String, Object> attributes(Fault fault) {
    Map<String, Object> drawn = new TreeMap<>(fault.mixedAttributes());
    if (random.nextInt(4) > 0) {
      drawn.putAll(
          fault.ofSettledCluster()); // else no broker may start again, which hides the rest
    }
    boolean varied = random.nextBoolean();
    for (Attribute attribute : fault.attributes()) {
      if (attribute.name().equals(ClockFault.OFFSET)) {
        drawn.put(attribute.name(), random.pick(CLOCK_JUMPS_MILLIS));
      } else if (fault instanceof ThreadFault
          && focus.method().filter(one -> !one.isNew()).isPresent()) {
        drawn.put(ThreadFault.WITHIN, focus.method().get().shortName());
      } else if (varied && random.nextBoolean()) {
        value(attribute).ifPresent(value -> drawn.put(attribute.name(), value));
      }
    }
    drawn.replaceAll((_, value) -> value.toString());
    try {
      var _ = fault.complete(drawn);
      return drawn;
    } catch (IllegalArgumentException contradictory) {
      return fault.mixedAttributes();
    }
  }

  /** Whole numbers keep their defaults: their bounds are far beyond the length of a trial. */
  private Optional<Object> value(Attribute attribute) {
    if (attribute.choices().size() > 1) {
      return Optional.of(random.pick(attribute.choices().subList(1, attribute.choices().size())));
    }
    Double least = attribute.least();
    Double most = attribute.most();
    if (attribute.defaultValue() instanceof Double && least != null && most != null) {
      return Optional.of(random.pick(List.of(least, (least + most) / 2, most)));
    }
    return Optional.empty();
  }

  /**
   * Only a follower can lose its disk without an operator. A broker is right to stop after a failed
   * sync, so somebody must then restart it. Throws as {@link Testbed#plan} does.
   */
  private boolean isFair(List<ScriptStep> round) {
    Schedule schedule =
        Testbed.schedule(run, new FaultScript(null, null, List.of(), List.of(round)));
    return schedule.faults().stream()
        .noneMatch(
            step ->
                step.traits().has(UNFAIR)
                    || (step.traits().has(Trait.FAILS_SYNCS)
                        && !step.traits().has(Trait.ENDS_PROCESS))
                    || (step.traits().has(Trait.LOSES_DISK)
                        && step.target() != FaultTarget.FOLLOWER));
  }
}
