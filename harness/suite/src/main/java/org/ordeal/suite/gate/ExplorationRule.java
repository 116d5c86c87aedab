package org.ordeal.suite.gate;

import static org.ordeal.history.InconclusiveReason.byMachine;

import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Work.OfExploration;

/**
 * Crash images that one exploration must have tried. Images resemble each other, so those of
 * several explorations are not added up, and they count towards no bound.
 */
record ExplorationRule(Scope scope, long images) implements PolicyRule {
  static final List<String> KEYS =
      List.of("name", "stage", "system", "topology", "flush", "properties", "images");

  /** Images a second of a slow broker: Apache's DLedger mode on two processors. */
  private static final int SLOW = 5;

  static ExplorationRule of(PolicyEntry entry) {
    return new ExplorationRule(Scope.of(entry), entry.count("images").orElse(1000L));
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    RuleResult enough =
        scope.atLeast("images", most(release), images, "crash images in one exploration");
    String message =
        explorations(release)
            .flatMap(each -> each.notes().stream())
            .distinct()
            .reduce(enough.message(), (text, note) -> text + " " + note);
    return List.of(new RuleResult(enough.line(), enough.status(), message, null));
  }

  @Override
  public List<Path> evidence(BuildResults release) {
    return List.copyOf(Maps.filterValues(release.explorations(), this::fits).keySet());
  }

  private Stream<ExplorationResults> explorations(BuildResults release) {
    return release.explorations().values().stream().filter(this::fits);
  }

  private boolean fits(ExplorationResults explored) {
    ExplorationSpec spec = explored.subject().spec();
    return spec.require() != Requirement.NONE && scope.fits(spec.configuration());
  }

  /** Returns whether an exploration has left nothing inconclusive. */
  static boolean counts(ExplorationResults explored) {
    return explored.verdict() != Verdict.UNKNOWN && explored.inconclusive().isEmpty();
  }

  private long most(BuildResults release) {
    return explorations(release)
        .filter(ExplorationRule::counts)
        .mapToLong(each -> each.effort().images())
        .max()
        .orElse(0);
  }

  /** Asks for one exploration; for twice the time after each that was too short, twice at most. */
  @Override
  public List<Work> lacking(
      int number, BuildResults release, BuildResults baseline, boolean alreadyFailed) {
    long tries = explorations(release).filter(each -> !byMachine(each.inconclusive())).count();
    if (most(release) >= images || tries > (alreadyFailed ? 0 : 2)) {
      return List.of();
    }
    Configuration group =
        new Configuration(
            scope.topology().orElse(Topology.SINGLE),
            scope.flush().orElse(Flush.SYNC),
            scope.properties());
    Duration time = Duration.ofSeconds(Math.max(10, images / SLOW) << tries);
    return List.of(
        release.work(
            number, scope, new OfExploration(group, time, release.seed(group.topology()) + tries)));
  }
}
