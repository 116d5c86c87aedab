package org.ordeal.suite.gate;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Work.OfRun;

/**
 * Runs that must pass exactly as they are specified, such as those of one cell of a matrix.
 *
 * @param specs by their digests; their own system is ignored
 * @param lost messages that the runs must lose together, or the faults were too weak; may be 0
 */
record ScenarioRule(Scope scope, Map<String, RunSpec> specs, long lost) implements PolicyRule {
  static final List<String> KEYS = List.of("name", "stage", "topology", "flush", "specs", "lost");

  static ScenarioRule of(PolicyEntry entry, Function<String, RunSpec> reader) {
    Map<String, RunSpec> specs = new LinkedHashMap<>();
    entry.list("specs", reader).forEach(spec -> specs.put(SpecFile.digest(spec), spec));
    if (specs.isEmpty()) {
      throw entry.error("A scenario needs files for 'ordeal run --spec', as in 'specs: [a.json]'.");
    }
    return new ScenarioRule(Scope.of(entry), specs, entry.count("lost").orElse(0L));
  }

  boolean asksFor(StoredRun run) {
    return specs.containsKey(run.job().digest());
  }

  private Stream<JudgedRun> runs(BuildResults release) {
    return release.runs(scope).stream().filter(run -> asksFor(run.stored()));
  }

  @Override
  public List<Path> evidence(BuildResults release) {
    return runs(release).map(run -> run.stored().path()).toList();
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    List<JudgedRun> passed = runs(release).filter(run -> run.is(Verdict.PASS)).toList();
    long complete =
        passed.stream()
            .filter(ScenarioRule::hadAllFaults)
            .map(run -> run.stored().job().digest())
            .distinct()
            .count();
    RuleResult all = scope.atLeast("specs", complete, specs.size(), "complete runs that passed");
    long seen = passed.stream().mapToLong(run -> run.results().missingMessages()).sum();
    String weak =
        "The settings permit a loss, but the faults were too weak to show it (%d lost, %d required)."
            .formatted(seen, lost);
    return List.of(all.held() && seen < lost ? scope.result("lost", false, weak) : all);
  }

  /** A damaged cluster leaves its last rounds to another cluster, which may never have started. */
  private static boolean hadAllFaults(JudgedRun run) {
    return run.results().notes().stream().noneMatch(note -> note.kind() == NoteKind.SERIES_ENDED);
  }

  @Override
  public List<Work> lacking(
      int number, BuildResults release, BuildResults baseline, boolean alreadyFailed) {
    List<RunSpec> all = List.copyOf(specs.values());
    return IntStream.range(0, all.size())
        .filter(i -> !release.ran(all.get(i)))
        .mapToObj(i -> release.work(number + i, scope, new OfRun(all.get(i))))
        .toList();
  }
}
