package org.ordeal.lint.rules;

import java.util.List;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.Release;

/** A check of the property files of one cluster. Implementations are stateless. */
public interface Rule {

  /**
   * Looks for one kind of mistake.
   *
   * @param files all files that were named; most rules look at each by itself
   * @param report takes what is found
   */
  void check(List<PropertyLines> files, Reporter report);

  /** Returns every rule for the files that a release reads. */
  static List<Rule> all(Release release) {
    return List.of(
        new ValueRules(release.keys(), release.version()),
        heeded(release, new RangeRules()),
        new AddressRules(),
        heeded(release, new DurabilityRules(release)),
        heeded(release, new GroupRules()),
        heeded(release, new AccessRules(release)),
        heeded(release, new RetentionRules(release.version())),
        new PodRules(),
        new ResourceRules(),
        new HostRules(),
        heeded(release, new ClusterRules()),
        new SharedMachineRules());
  }

  /** Hides from a rule the keys that the release passes over. */
  private static Rule heeded(Release release, Rule rule) {
    return (files, report) ->
        rule.check(files.stream().map(release::withoutUnknownKeys).toList(), report);
  }
}
