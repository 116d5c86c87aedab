package org.ordeal.suite.gate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.explore.Exploration;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.run.Invocation;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.Job;
import org.ordeal.suite.Testbed;

/**
 * A result that a policy lacks. Immutable.
 *
 * @param number chooses the {@link org.ordeal.suite.Shard}; it does not depend on what is done
 * @param rule the name of the rule that asks for it; may be empty
 * @param baseline whether the system is the baseline, whose results are kept apart
 * @param spec may have secrets, and so is no part of the decision's JSON
 */
public record Work(
    int number, String rule, @JsonIgnore WorkSpec spec, String system, boolean baseline) {

  /** The specification of a result, for whichever system. */
  public sealed interface WorkSpec {}

  /** A run. */
  record OfRun(RunSpec run) implements WorkSpec {}

  /** An exploration. */
  record OfExploration(Configuration configuration, Duration time, long seed) implements WorkSpec {}

  /** The conformance cases of some areas. */
  record OfConformance(List<String> areas, List<String> except, Map<String, String> properties)
      implements WorkSpec {}

  /**
   * Returns the specification for {@code ordeal run --spec}, without secrets; null unless the work
   * is a run.
   */
  @JsonProperty
  public @Nullable RunSpec run() {
    return spec instanceof OfRun(RunSpec run)
        ? SpecFile.withoutSecrets(run.withSystem(system))
        : null;
  }

  /** Returns the work in one line, without secrets. */
  @JsonProperty("description")
  public String describe() {
    return (baseline ? "baseline: " : "")
        + (rule.isEmpty() ? "" : rule + ": ")
        + switch (spec) {
          case OfRun(RunSpec run) -> "run of " + run.withSystem(system).describe();
          case OfExploration(Configuration group, Duration time, _) ->
              "exploration of %s, %s, %s, %d s"
                  .formatted(system, group.topology(), group.flush(), time.toSeconds());
          case OfConformance(List<String> areas, _, _) ->
              "conformance of %s, %s"
                  .formatted(
                      system,
                      areas.equals(ConformanceSuite.areaNames())
                          ? "all areas"
                          : String.join(", ", areas));
        };
  }

  /** Returns whether the work cannot be done without fault disks. */
  public boolean needsFaultDisks() {
    return spec instanceof OfExploration
        || (spec instanceof OfRun(RunSpec run) && Testbed.needsFaultDisks(faults(run)));
  }

  private static List<FaultRequest> faults(RunSpec run) {
    FaultScript script = run.faults().script();
    return script == null
        ? run.faults().requests()
        : FaultRequest.parse(
            script.rounds().stream().flatMap(List::stream).map(ScriptStep::fault).toList());
  }

  /** Returns the job that stores the result where the gate looks for it. */
  Job<Verdict> job(Testbed testbed, Invocation gate) {
    Path store = baseline ? gate.store().resolve(ResultStore.BASELINE) : gate.store();
    Job<Verdict> job =
        spec instanceof OfRun(RunSpec run)
            ? Job.ofRun(
                describe(),
                run.withSystem(system),
                new Invocation(gate.command(), store),
                made -> log(testbed, made.results().verdict(), made.run().directory().path()))
            : Job.of(describe(), spec, () -> testbed.interrupting(() -> make(testbed, store)));
    return job.numbered(number);
  }

  private Verdict make(Testbed testbed, Path store) throws InterruptedException {
    try {
      if (spec instanceof OfExploration(Configuration group, Duration time, long seed)) {
        var request =
            new ExplorationSpec(
                system,
                group,
                Exploration.defaultMetadata(system),
                Requirement.DOCUMENTED,
                time,
                seed);
        Exploration exploration = new Exploration(request, store, true, testbed.progress());
        exploration.instrument(testbed::instrumented);
        return log(testbed, exploration.run(null, List.of()).verdict(), exploration.directory());
      }
      OfConformance cases = (OfConformance) spec;
      ConformanceSuite suite = ConformanceSuite.of(cases.areas).without(cases.except);
      ConformanceSession session = new ConformanceSession(testbed, system, cases.properties, null);
      Optional<String> impossible = session.impossibleAreas(suite);
      if (impossible.isPresent()) {
        throw new UsageException(impossible.get());
      }
      Path directory = RunDirectory.create(store, "conformance").path();
      var report = session.compare(suite, directory, each -> testbed.log(each.text()));
      testbed.stopIfAsked();
      return log(testbed, report.verdict(), report.write(directory));
    } catch (IOException e) {
      throw new EnvironmentException("The %s broke off: %s".formatted(describe(), e), e);
    }
  }

  private static Verdict log(Testbed testbed, Verdict verdict, Path result) {
    testbed.log(verdict.label() + ": " + result);
    return verdict;
  }
}
