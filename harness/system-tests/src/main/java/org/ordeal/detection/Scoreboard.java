package org.ordeal.detection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.detection.ForkSet.Fork;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;

/**
 * The search for the forks of a shared build that a policy catches, by binary splitting (adaptive
 * group testing). Each step follows from the stored tries. So an interrupted search continues, and
 * no other name, selection or hint gives a fork a second try at a rule. For one thread.
 */
final class Scoreboard {

  /** Meanings of all tries of a fork. */
  enum ForkOutcome implements Labeled {
    /** A rule failed while this bug alone ran. */
    CAUGHT(ExitCode.PASS),
    /** Every rule passed while the bug was on. */
    MISSED(ExitCode.VIOLATED),
    /** A rule lacked results, or failed without any bug. This is no catch. */
    UNDECIDED(ExitCode.INCONCLUSIVE),
    /** Every rule passed for a control. */
    QUIET(ExitCode.PASS),
    /** For a control: a rule failed although no bug ran. */
    FALSE_ALARM(ExitCode.VIOLATED);

    final ExitCode exitCode;

    ForkOutcome(ExitCode exitCode) {
      this.exitCode = exitCode;
    }
  }

  /**
   * One decision of the gate on one rule.
   *
   * @param harness the build of Ordeal that decided
   * @param on the {@link Fork#id} of each fork that was on
   * @param ran those whose code ran; the others were as good as off
   * @param reasons the rows that closed the gate
   */
  record ForkTry(
      String harness, String rule, List<String> on, List<String> ran, List<ClosingRow> reasons) {

    boolean passed() {
      return reasons.isEmpty();
    }

    boolean failed() {
      return reasons.stream().anyMatch(reason -> reason.failed());
    }

    /** Returns whether this is the rule's answer for a fork. A broken rule answers for all. */
    boolean settles(String fork) {
      return passed() ? on.contains(fork) : ran.stream().allMatch(fork::equals);
    }
  }

  /**
   * A row that closed the gate.
   *
   * @param failed false if it only lacked results
   */
  record ClosingRow(boolean failed, String text) {}

  /** Runs one rule of the policy while some forks are on. */
  @FunctionalInterface
  interface ForkGate {
    ForkTry decide(String rule, List<Fork> on) throws IOException, InterruptedException;
  }

  private final Path file;
  private final String harness;
  private final List<String> rules;
  private final List<ForkTry> tries = new ArrayList<>();

  /**
   * Reads the tries at one release, if the file exists.
   *
   * @param harness identifies Ordeal; the tries of other builds count only as first tries
   * @param rules the names of the policy's rules, in the order in which to run them
   */
  Scoreboard(Path file, String harness, List<String> rules) {
    this.file = file;
    this.harness = harness;
    this.rules = rules;
    if (Files.exists(file)) {
      Collections.addAll(tries, Documents.read(file, ForkTry[].class));
    }
    Documents.save(file, tries);
  }

  /** Runs rules until each fork is caught or has the answer of every rule. */
  void search(List<Fork> forks, ForkGate gate) throws IOException, InterruptedException {
    for (Fork fork : forks) {
      if (fork.caughtBy() != null && !open(fork.caughtBy(), List.of(fork)).isEmpty()) {
        add(gate.decide(fork.caughtBy(), List.of(fork)));
      }
    }
    int next = 0;
    while (next < rules.size()) {
      String rule = rules.get(next++);
      List<Fork> open = open(rule, forks);
      if (!open.isEmpty()) {
        add(gate.decide(rule, choose(rule, open)));
        next = 0; // A false alarm takes catches back, so earlier rules may have open forks again.
      }
    }
  }

  private void add(ForkTry done) {
    tries.add(done);
    Documents.save(file, tries);
  }

  private List<Fork> open(String rule, List<Fork> forks) {
    return forks.stream()
        .filter(fork -> caught(fork.id(), harness).isEmpty())
        .filter(fork -> triesOf(rule, harness).noneMatch(done -> done.settles(fork.id())))
        .toList();
  }

  /** Chooses half of the suspects of the newest unexplained try, or else all open forks. */
  private List<Fork> choose(String rule, List<Fork> open) {
    for (ForkTry closed : unexplained(rule).reversed()) {
      List<Fork> suspects = open.stream().filter(fork -> closed.ran.contains(fork.id())).toList();
      if (!suspects.isEmpty()) {
        // A rule that never passes would blame each fork in turn, so try it without any.
        return blamed(rule).size() > 1 && triesOf(rule, harness).noneMatch(ForkTry::passed)
            ? List.of()
            : suspects.subList(0, Math.max(1, suspects.size() / 2));
      }
    }
    return open;
  }

  private Stream<ForkTry> triesOf(String rule, String build) {
    return tries.stream().filter(done -> done.harness.equals(build) && done.rule.equals(rule));
  }

  /** Returns the forks that closed the gate alone, by a failure or for lack of results. */
  private List<String> blamed(String rule) {
    return triesOf(rule, harness)
        .filter(done -> !done.passed() && done.ran.size() == 1)
        .map(done -> done.ran.getFirst())
        .toList();
  }

  /** Returns the tries that closed the gate although none of their forks has closed it alone. */
  List<ForkTry> unexplained(String rule) {
    return triesOf(rule, harness)
        .filter(done -> !done.passed() && Collections.disjoint(done.ran, blamed(rule)))
        .toList();
  }

  private boolean hasFalseAlarm(String rule, String build) {
    return triesOf(rule, build).anyMatch(done -> done.failed() && done.ran.isEmpty());
  }

  /** Returns the try in which a build of Ordeal caught a fork. */
  Optional<ForkTry> caught(String fork, String build) {
    return tries.stream()
        .filter(done -> done.harness.equals(build) && done.ran.equals(List.of(fork)))
        .filter(done -> done.failed() && !hasFalseAlarm(done.rule, build))
        .findFirst();
  }

  /** Returns whether the first build of Ordeal that ran any rule on a fork has caught it. */
  boolean caughtAtFirstTry(Fork fork) {
    return tries.stream()
        .filter(done -> done.on.contains(fork.id()))
        .limit(1)
        .anyMatch(first -> caught(fork.id(), first.harness).isPresent());
  }

  ForkOutcome outcome(Fork fork) {
    String id = fork.id();
    if (caught(id, harness).isPresent()) {
      return ForkOutcome.CAUGHT;
    }
    if (fork.rules().isEmpty() && rules.stream().anyMatch(rule -> hasFalseAlarm(rule, harness))) {
      return ForkOutcome.FALSE_ALARM;
    }
    for (String rule : rules) {
      if (triesOf(rule, harness).noneMatch(done -> done.passed() && done.settles(id))) {
        return ForkOutcome.UNDECIDED;
      }
    }
    return fork.rules().isEmpty() ? ForkOutcome.QUIET : ForkOutcome.MISSED;
  }
}
