package org.ordeal.suite.draw;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Topology;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.SeededRandom;

/**
 * The changed method at which one trial aims. A bug needs its switch, its feature and its fault in
 * the same trial, which independent draws would rarely give (Alipour et al., "Generating Focused
 * Random Tests Using Directed Swarm Testing", 2016). Immutable.
 *
 * @param method empty if the trial aims at nothing
 * @param words those of its subsystems in {@code subsystems.txt}
 * @param callerWords the same for one of its callers
 * @param faults for {@link FaultAim#SUBSYSTEM}: the name of one for each of the first rounds
 * @param minimal whether the trial has nothing but the method's own switches and features, and one
 *     kind of fault. Such a trial takes seconds to run, to compare and to shrink, and no further
 *     part of it can heal a bug, or hide it behind a defect of both builds
 */
record Focus(
    Optional<ChangedMethod> method,
    List<String> words,
    List<String> callerWords,
    FaultAim aim,
    List<String> faults,
    boolean minimal) {
  Focus {
    words = List.copyOf(words);
  }

  static final Focus NONE =
      new Focus(Optional.empty(), List.of(), List.of(), FaultAim.ANYWHERE, List.of(), false);

  /** The word of the subsystems whose code runs only while a broker starts or stops. */
  private static final String LIFECYCLE = "lifecycle";

  private static final int MAX_FAULTS = 4;

  /** The choice of a trial's faults. */
  enum FaultAim {
    /** Errors and pauses of a thread inside the method. */
    IN_METHOD,
    /** Faults that stress the method's subsystem, or that of its caller. */
    SUBSYSTEM,
    ANYWHERE
  }

  static final List<Subsystem> SUBSYSTEMS =
      TextFiles.resource(Focus.class, "subsystems.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" = ", 2))
          .map(
              cells ->
                  new Subsystem(
                      Pattern.compile(cells[0], Pattern.CASE_INSENSITIVE),
                      List.of(cells[1].split(" "))))
          .toList();

  record Subsystem(Pattern code, List<String> words) {}

  /**
   * Aims at a method. Its own name may not tell what makes it run, so two trials of three also take
   * the subsystem of one of its callers.
   */
  static Focus on(ChangedMethod method, SeededRandom random) {
    List<List<String>> routes =
        method.callers().stream()
            .map(Focus::wordsOf)
            .filter(words -> !words.isEmpty())
            .distinct()
            .toList();
    List<String> words = new ArrayList<>(wordsOf(method.owner() + "." + method.name()));
    // No trial draws the switch of a topology, so code that reads it gets the topology instead.
    if (random.split("topology").nextInt(3) > 0) {
      method.read().stream()
          .filter(GivenProperties::decided)
          .sorted()
          .forEach(setting -> words.addAll(wordsOf("=" + setting)));
    }
    List<String> callerWords =
        routes.isEmpty() || random.nextInt(3) == 0 ? List.of() : random.pick(routes);
    boolean minimal = random.nextInt(4) > 0;
    List<String> faults =
        Stream.concat(
                half(faultsAmong(words), random).stream().limit(MAX_FAULTS),
                random.shuffled(faultsAmong(callerWords)).stream().limit(1))
            .distinct()
            .toList();
    int tenth = random.nextInt(10);
    Optional<ChangedMethod> aimed = Optional.of(method);
    // A thread is stopped only in a broker that serves, and never in a class initializer.
    boolean trappable = !words.contains(LIFECYCLE) && !method.name().equals("<clinit>");
    if (tenth < 3 && trappable && !method.isNew()) {
      return new Focus(aimed, words, callerWords, FaultAim.IN_METHOD, List.of(), minimal);
    }
    if (tenth < 9 && !faults.isEmpty()) {
      List<String> taken = minimal ? List.of(random.pick(faults)) : faults;
      return new Focus(aimed, words, callerWords, FaultAim.SUBSYSTEM, taken, minimal);
    }
    return new Focus(aimed, words, callerWords, FaultAim.ANYWHERE, List.of(), false);
  }

  /** Returns each of some things with a chance of one half, but at least one, in random order. */
  private static <T> List<T> half(List<T> things, SeededRandom random) {
    long more = things.stream().skip(1).filter(_ -> random.nextBoolean()).count();
    return random.shuffled(things).stream().limit(1 + more).toList();
  }

  /** Returns whether the method runs only while a broker starts or stops. */
  boolean needsRestart() {
    return words.contains(LIFECYCLE);
  }

  Set<String> guards() {
    return method.map(ChangedMethod::guards).orElse(Set.of());
  }

  private static List<String> wordsOf(String method) {
    return SUBSYSTEMS.stream()
        .filter(subsystem -> subsystem.code.matcher(method).find())
        .flatMap(subsystem -> subsystem.words.stream())
        .toList();
  }

  Set<String> read() {
    return method.map(ChangedMethod::read).orElse(Set.of());
  }

  Set<String> near() {
    return method.map(ChangedMethod::near).orElse(Set.of());
  }

  List<Feature> features() {
    return ownOrCallers(Feature.values());
  }

  List<Feature> ownFeatures() {
    return among(words, Feature.values());
  }

  List<Topology> topologies() {
    return ownOrCallers(Topology.values());
  }

  /** A trial has only one topology, and few features: the method's own come first. */
  private <T extends Labeled> List<T> ownOrCallers(T[] values) {
    List<T> own = among(words, values);
    return own.isEmpty() ? among(callerWords, values) : own;
  }

  private static <T extends Labeled> List<T> among(List<String> words, T[] values) {
    return words.stream().flatMap(word -> Labeled.find(values, word).stream()).toList();
  }

  static List<String> faultsAmong(List<String> words) {
    return words.stream()
        .filter(word -> Labeled.find(Feature.values(), word).isEmpty())
        .filter(word -> Labeled.find(Topology.values(), word).isEmpty())
        .filter(word -> !word.equals(LIFECYCLE))
        .distinct()
        .toList();
  }
}
