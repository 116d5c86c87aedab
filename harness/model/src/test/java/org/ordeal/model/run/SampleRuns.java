package org.ordeal.model.run;

import java.util.List;
import java.util.Map;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.Origin;

/** Descriptions of runs that never took place. */
public final class SampleRuns {

  private SampleRuns() {}

  /** Returns the traits of the reference broker, a mutant, or else Apache RocketMQ. */
  public static SystemTraits traits(String system) {
    return system.equals("reference") || system.startsWith("mutant:")
        ? SystemTraits.reference("Ordeal's own broker (%s), not Apache RocketMQ".formatted(system))
        : SystemTraits.apache(system, "");
  }

  /** Returns {@code run.json} of an audit of the reference broker, whose guarantee is a given. */
  public static RunInfo audit(Guarantee guarantee, String... checks) {
    Requirement required = guarantee.waived() ? Requirement.NONE : Requirement.DOCUMENTED;
    RunInfo run = info(RunSpec.of("durability").withRequirement(required), guarantee, checks);
    AuditInfo audit = new AuditInfo("c", List.of(), "t", "g", Map.of(), null, null);
    return new RunInfo(
        run.origin(), run.spec(), "", run.traits(), run.setup(), run.criteria(), audit);
  }

  /** Returns {@code run.json} of a run in which one send in each phase is enough. */
  public static RunInfo info(RunSpec spec, Guarantee guarantee, String... checks) {
    return new RunInfo(
        new Origin(List.of("ordeal", "run"), "1", "25", "2026-12-01T00:00:00Z", Map.of(), null),
        spec,
        "aa11",
        traits(spec.system()),
        RunInfo.Setup.of(Map.of()),
        new Criteria(guarantee, List.of(checks), 1, List.of()),
        null);
  }
}
