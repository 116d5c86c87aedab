package org.ordeal.campaigns.gate;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;

/**
 * Crash images that one exploration must have passed. Images resemble each other, so those of
 * several explorations are not added up, and they count towards no bound.
 */
record ExplorationDemand(Scope scope, long images) {

  static final List<String> KEYS = List.of("system", "topology", "flush", "images");

  static ExplorationDemand of(PolicyEntry entry) {
    return new ExplorationDemand(Scope.of(entry), entry.count("images").orElse(1000L));
  }

  /** Returns the explorations at or below some directories, by their own directories. */
  static Map<Path, ExplorationResults> below(List<Path> paths) {
    Map<Path, ExplorationResults> found = new TreeMap<>();
    StoredRun.holding(ExplorationResults.FILE, paths)
        .forEach(directory -> found.put(directory, ExplorationResults.read(directory)));
    return found;
  }

  /** Returns a finding for each exploration of these builds that did not pass, demanded or not. */
  static List<Finding> admit(Map<Path, ExplorationResults> explorations, List<Build> builds) {
    return explorations.entrySet().stream()
        .filter(each -> each.getValue().verdict() != Verdict.PASS)
        .filter(each -> builds.stream().anyMatch(build -> isOf(each.getValue(), build)))
        .map(
            each -> {
              String sentence = "An exploration did not pass: " + each.getValue().reason();
              return new Finding(0, false, sentence, each.getKey().toString(), null);
            })
        .toList();
  }

  private static boolean isOf(ExplorationResults exploration, Build build) {
    return exploration.subject().digest().equals(build.digest());
  }

  Finding review(Build build, Map<Path, ExplorationResults> explorations) {
    long most =
        explorations.values().stream()
            .filter(each -> each.verdict() == Verdict.PASS && isOf(each, build))
            .filter(each -> each.subject().spec().require() != Requirement.NONE)
            .filter(each -> fits(each.subject().spec().configuration()))
            .mapToLong(each -> each.effort().images())
            .max()
            .orElse(0);
    return scope.atLeast("images", most, images, "crash images in one exploration that passed");
  }

  private boolean fits(Configuration configuration) {
    return scope.topology().map(configuration.topology()::equals).orElse(true)
        && scope.flush().map(configuration.flush()::equals).orElse(true);
  }
}
