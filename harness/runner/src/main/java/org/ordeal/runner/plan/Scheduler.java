package org.ordeal.runner.plan;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.history.holds.AckRule;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.run.ScriptStep.HoldCondition;
import org.ordeal.verdict.guarantee.AckQuorum;
import org.ordeal.verdict.guarantee.Guarantees;

/**
 * Turns the faults of a specification into rounds of steps. The result depends on the arguments
 * alone. For one use, by one thread.
 */
final class Scheduler {

  /** A disk writes metadata back after about 5 s: before that, a power loss removes topics too. */
  static final long WRITE_BACK_MILLIS = 7_000;

  /** Shortest load with room for one fault between two fault-free intervals. */
  private static final long MIN_LOAD_MILLIS = 6_000;

  /** Operations that must succeed after a round before the next one. */
  private static final long OPERATIONS_BETWEEN_ROUNDS = 20;

  private static final Pattern TERM =
      Pattern.compile("\\s*(\\d{1,9}|long|short|jitter)(?:/([1-9]\\d?))?\\s*");
  private static final Pattern ALTERNATIVES = Pattern.compile("\\{([^{}]*\\|[^{}]*)}");

  private final RunSpec run;
  private final FaultValidator validator;
  private final Configuration configuration;
  private final long warmUpMillis;
  private final List<String> group;

  /** Time in which the cluster notices a node that is silent. */
  private final long reactionMillis;

  private final SeededRandom random;
  private final List<FaultRound> rounds = new ArrayList<>();
  private long nextMillis;
  private long diskLostMillis = Long.MIN_VALUE / 2;
  private @Nullable Trigger next;

  /**
   * Prepares the rounds of a run.
   *
   * @param warmUpMillis no fault is planned before it, if it is at most half of the load's time
   */
  Scheduler(RunSpec run, FaultValidator validator, Configuration configuration, long warmUpMillis) {
    this.run = run;
    this.validator = validator;
    this.configuration = configuration;
    this.warmUpMillis = warmUpMillis;
    group = validator.groups().get(Math.floorMod(run.seed(), validator.groups().size()));
    SystemTraits system = Systems.traits(run.system());
    reactionMillis = system.reactionToSilence(configuration).orElse(Duration.ZERO).toMillis();
    random = new SeededRandom(run.seed()).split("mixed");
  }

  /**
   * Returns the rounds, with the traits that their faults declare.
   *
   * @throws UsageException for an unknown fault, target or node, one that this cluster or runtime
   *     cannot take, or a time too short for the faults
   */
  Timetable plan() {
    FaultSpec faults = run.faults();
    if (HoldPlan.isFor(run)) {
      return holds();
    }
    if (faults.schedule() != null) {
      return Timetable.of(validator.declare(faults.schedule()), faults.rounds());
    }
    long loadMillis = run.load().time().toMillis();
    if (faults.script() != null) {
      nextMillis = leadMillis(loadMillis);
      resolve(faults.script(), random).forEach(this::append);
      return new Timetable(run.seed(), nextMillis + leadMillis(loadMillis), rounds);
    }
    return faults.count() != null ? counted(faults.count()) : filling(loadMillis);
  }

  private Timetable holds() {
    AckRule rule = AckQuorum.rule(Systems.traits(run.system()), configuration, group.size());
    List<ScriptStep> steps =
        HoldPlan.steps(rule, validator.offers().contains(FaultRequirement.DISK));
    nextMillis = Timetable.MIN_GAP_MILLIS;
    if (!steps.isEmpty()) {
      resolve(new FaultScript(null, null, List.of(), List.of(steps)), random).forEach(this::append);
    }
    return new Timetable(run.seed(), nextMillis, rounds);
  }

  /** Returns as many rounds of the requested faults as a load has room for. */
  private Timetable filling(long loadMillis) {
    if (run.faults().requests().isEmpty()) {
      return new Timetable(run.seed(), loadMillis, List.of());
    }
    NamedFaults named =
        run.faults().mixed() ? null : new NamedFaults(validator, run.faults().requests());
    if (loadMillis < MIN_LOAD_MILLIS) {
      throw new UsageException(
          "A load of %d ms leaves no room for faults with fault-free time before and after; give --time at least %d ms, or --faults none."
              .formatted(loadMillis, MIN_LOAD_MILLIS));
    }
    nextMillis = leadMillis(loadMillis);
    if (named == null) {
      // A warm-up takes the place of rounds, unless they must reach the proxies too.
      long room = loadMillis - (run.cluster().proxies() > 0 ? 0 : warmUpMillis);
      new MixedFaults(this, run, validator, configuration).generate(room, random);
      long lastMillis = rounds.getLast().steps().getLast().atMillis();
      return new Timetable(run.seed(), Math.max(loadMillis, lastMillis), rounds);
    }
    Timetable brief = named.generate(run.seed(), nextMillis, loadMillis, 0);
    Timetable noticed = named.generate(run.seed(), nextMillis, loadMillis, reactionMillis);
    // Two losses with nothing but a longer partition between them still count as one.
    return losesTo(noticed).equals(losesTo(brief)) ? noticed : brief;
  }

  private Set<Integer> losesTo(Timetable timetable) {
    return Guarantees.documented(configuration, timetable.schedule(), validator.groups()).losesTo();
  }

  /** Returns a number of rounds of the requested faults, each a trial of its own. */
  private Timetable counted(int count) {
    // Room for each request in each round, since a round may take them all.
    long room = NamedFaults.ROUND_MILLIS * count * run.faults().requests().size();
    Timetable all = filling(25_000 + room + warmUpMillis);
    if (all.rounds().size() < count) {
      throw new UsageException(
          "--rounds %d needs faults that can be repeated, and these give %d. See 'ordeal help faults'."
              .formatted(count, all.rounds().size()));
    }
    boolean disks = FaultNeeds.of(all.schedule(), validator.catalogue()).hasDiskFaults();
    long lead = Math.max(warmUpMillis, disks ? WRITE_BACK_MILLIS : Timetable.MIN_GAP_MILLIS);
    List<FaultRound> noticed =
        all.rounds().stream().map(round -> outlasting(round, reactionMillis)).toList();
    Timetable trials = new Timetable(run.seed(), 0, noticed);
    return Timetable.join(IntStream.range(0, count).mapToObj(i -> trials.alone(i, lead)).toList());
  }

  /**
   * Lengthens the innermost fault of a round, and the faults around it by as much. Steps that
   * follow each other keep their distances.
   */
  static FaultRound outlasting(FaultRound round, long reactionMillis) {
    Entry inner = round.steps().getLast();
    boolean nested = round.steps().stream().allMatch(step -> step.endMillis() > inner.atMillis());
    long lacking = outlasting(inner, reactionMillis).endMillis() - inner.endMillis();
    return nested ? round.map(step -> step.lasting(step.durationMillis() + lacking)) : round;
  }

  /**
   * Lengthens a fault that closes no connection until the cluster has had the time to notice it.
   *
   * <p>Peers learn of a killed process at once, but of a frozen, separated or powerless one by a
   * timeout. A fault that ends sooner tests no fail-over, which is where messages are lost. A power
   * loss of all brokers leaves none to take over.
   */
  static Entry outlasting(Entry step, long reactionMillis) {
    boolean silent = step.traits().has(SILENCES) && !step.target().kind().isClientOfBrokers();
    boolean endsAll = step.traits().has(ENDS_PROCESS) && step.target() == FaultTarget.ALL;
    return silent && !endsAll && step.durationMillis() > 0
        ? step.lasting(Math.max(step.durationMillis(), reactionMillis))
        : step;
  }

  /** Returns the fault-free time at the start of a load. */
  private long leadMillis(long loadMillis) {
    long lead = Math.clamp(loadMillis / 8, 1_000, 10_000);
    return loadMillis >= 2 * warmUpMillis ? Math.max(lead, warmUpMillis) : lead;
  }

  /**
   * Decides all that a script leaves to chance, and returns its rounds for {@link #append}.
   *
   * @throws org.ordeal.model.failure.OrdealException if this cluster or machine cannot take them
   */
  List<FaultRound> resolve(FaultScript script, SeededRandom chance) {
    if (!script.fits(group.size(), configuration.topology())) {
      throw new ImpossibleException(
          "The schedule is not meant for the topology %s with %d brokers in a group."
              .formatted(configuration.topology(), group.size()));
    }
    long longMillis = chance.nextLong(5_000, 8_000);
    long shortMillis = chance.nextLong(500, 2_000);
    Map<String, Long> times =
        Map.of("long", longMillis, "short", shortMillis, "jitter", chance.nextLong(50, 300));
    Map<String, String> brokers = new HashMap<>();
    if (script.rounds().stream().flatMap(List::stream).anyMatch(step -> !step.nodes().isEmpty())) {
      int first = chance.nextInt(group.size());
      for (int i = 0; i < group.size(); i++) {
        brokers.put("$" + i, group.get((first + i) % group.size()));
      }
    }
    boolean failsOver = configuration.topology().elects() && group.size() > 1;
    List<FaultRound> resolved = new ArrayList<>();
    for (List<ScriptStep> round : script.rounds()) {
      List<Entry> steps = new ArrayList<>();
      for (ScriptStep step : round) {
        long millis = millis(step.durationMillis(), times);
        if (step.until() == HoldCondition.FAIL_OVER && failsOver) {
          millis = Math.max(millis, Math.max(longMillis, reactionMillis));
        }
        List<String> nodes = step.nodes().stream().map(n -> brokers.getOrDefault(n, n)).toList();
        long delay = millis(step.delayMillis(), times);
        Trigger when = new Trigger(step.after(), steps.size() - 1, null, 0, delay);
        FaultRequest fault = fault(step, chance);
        steps.add(
            validator.declare(
                step(fault, nodes, millis).when(when).awaiting(step.preconditions())));
        if (millis == 0 && !validator.catalogue().named(fault.fault()).momentary()) {
          throw new UsageException("The step '%s' needs a durationMillis.".formatted(fault));
        }
      }
      resolved.add(new FaultRound(steps));
    }
    return resolved;
  }

  private static FaultRequest fault(ScriptStep step, SeededRandom chance) {
    String text = step.fault();
    for (Matcher open = ALTERNATIVES.matcher(text); open.find(); ) {
      String[] values = open.group(1).split("\\|", -1);
      text = text.replace(open.group(), values[(int) (chance.nextDouble() * values.length)]);
    }
    List<FaultRequest> parsed = FaultRequest.parse(List.of(text));
    if (parsed.isEmpty() || parsed.getFirst().target() == null) {
      throw new UsageException(
          "The step '%s' needs a fault and a target, as in kill:leader.".formatted(text));
    }
    return parsed.getFirst();
  }

  private static long millis(String sum, Map<String, Long> times) {
    long millis = 0;
    for (String text : sum.split("\\+", -1)) {
      Matcher term = TERM.matcher(text);
      if (!term.matches()) {
        throw new UsageException(
            "'%s' is not the time of a step: write milliseconds, long, short, jitter, or a sum such as 1000+long/2."
                .formatted(sum));
      }
      Long named = times.get(term.group(1));
      long divisor = term.group(2) == null ? 1 : Long.parseLong(term.group(2));
      millis += (named == null ? Long.parseLong(term.group(1)) : named) / divisor;
    }
    return millis;
  }

  /** Returns the step of a request that has a target; it has neither a time nor traits yet. */
  static Entry step(FaultRequest fault, List<String> nodes, long millis) {
    FaultTarget target = Objects.requireNonNull(fault.target());
    return new Entry(0, millis, fault.fault(), target, nodes, fault.attributes());
  }

  /**
   * Adds a round that begins after the recovery from the last one, and estimates its times.
   *
   * @param round each of its steps has a trigger that names the step before it
   */
  void append(FaultRound round) {
    long wait = Objects.requireNonNull(round.steps().getFirst().when()).delayMillis();
    boolean cut = round.steps().stream().anyMatch(step -> step.traits().dropsUnsynced());
    long at = cut ? Math.max(nextMillis, WRITE_BACK_MILLIS) : nextMillis;
    if (round.steps().stream().anyMatch(step -> step.traits().has(LOSES_DISK))) {
      // Two disks that are lost at about the same time would waive the loss of messages.
      long later = Math.max(0, diskLostMillis + Guarantees.TOGETHER_MILLIS + 1 - at);
      at += later;
      wait += later;
    }
    Trigger start =
        next == null ? null : next.after(next.acknowledgements(), next.delayMillis() + wait);
    List<Entry> steps = new ArrayList<>();
    long end = at;
    int lastHealed = 0;
    for (Entry step : round.steps()) {
      Trigger when = Objects.requireNonNull(step.when());
      boolean follows = when.event() == Event.HEALED && !steps.isEmpty();
      at = (follows ? steps.getLast().endMillis() : at) + when.delayMillis();
      Entry timed = step.at(at).when(steps.isEmpty() ? start : when);
      diskLostMillis = step.traits().has(LOSES_DISK) ? timed.endMillis() : diskLostMillis;
      if (timed.endMillis() >= end) {
        end = timed.endMillis();
        lastHealed = steps.size();
      }
      steps.add(timed);
    }
    rounds.add(new FaultRound(steps));
    long pause = random.nextLong(1_000, 2_500);
    int previous = lastHealed - steps.size();
    next = new Trigger(Event.HEALED, previous, null, OPERATIONS_BETWEEN_ROUNDS, pause);
    nextMillis = end + pause;
  }
}
