package org.ordeal.suite.trial;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.text.Plurals.counted;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.Seal;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Comparison;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.Scenario.TryOrder;

/**
 * Comparisons of a broker's answers with those of Apache RocketMQ. Each area is a row of the gate.
 *
 * @param cases their ids
 * @param properties of the broker; null for a stored comparison whose properties are not known
 */
public record CaseScenario(List<String> cases, @Nullable Map<String, String> properties)
    implements Scenario {

  static final String DIFFERENT_ANSWER = "different-answer";

  public CaseScenario {
    cases = cases.stream().sorted().toList();
  }

  /** Returns the area of a case. */
  public static String area(String caseId) {
    return caseId.substring(0, Math.max(0, caseId.indexOf('/')));
  }

  @Override
  public String id() {
    Object hidden = properties == null ? "unknown" : Secrets.hidden(properties);
    return Documents.digest(List.of(cases, hidden)).substring(0, 16);
  }

  @Override
  public String cluster() {
    return "conformance";
  }

  @Override
  public Repetition repetition() {
    return properties == null ? Repetition.IMPOSSIBLE : Repetition.RETRIED;
  }

  private Map<String, List<String>> byArea() {
    return cases.stream()
        .collect(groupingBy(CaseScenario::area, TreeMap::new, Collectors.toList()));
  }

  @Override
  public Map<String, Scenario> shorter() {
    Map<String, Scenario> alone = new TreeMap<>();
    byArea().forEach((area, own) -> alone.put(area, new CaseScenario(own, properties)));
    return alone.size() > 1 ? alone : Map.of();
  }

  @Override
  public long seed(String buildDigest, int number) {
    return number;
  }

  @Override
  public String describe() {
    return "%s of conformance%s"
        .formatted(
            counted(cases.size(), "case"),
            properties == null || properties.isEmpty()
                ? ""
                : ", with " + Secrets.hidden(properties));
  }

  @Override
  public Duration expectedTime() {
    return Duration.ofSeconds(15 + 4L * byArea().size());
  }

  @Override
  public boolean needsFaultDisks() {
    return false;
  }

  @Override
  public Footprint footprint() {
    return Footprint.CLUSTER;
  }

  @Override
  public Path execute(Testbed testbed, TryOrder order) throws IOException, InterruptedException {
    var _ = testbed.unchanged(order.system());
    ConformanceSuite suite = ConformanceSuite.ofCases(cases);
    var session =
        new ConformanceSession(
            testbed,
            order.system(),
            Objects.requireNonNull(properties),
            null,
            order.progress()::log);
    Path directory = RunDirectory.create(order.invocation().store(), "conformance").path();
    ConformanceReport report =
        testbed.interrupting(() -> session.compare(suite, directory, _ -> {}));
    report.write(directory);
    var _ = Seal.write(directory, report.verdict(), List.of(), List.of(ConformanceReport.FILE));
    return directory;
  }

  @Override
  public TryResult read(TryId id, JudgedRuns runs) {
    ConformanceReport stored =
        Documents.read(Path.of(id.directory(), ConformanceReport.FILE), ConformanceReport.class);
    List<Case> results =
        ConformanceSuite.of(List.of()).heldToOneRelease(stored, stored.system(), List.of()).cases();
    List<FaultTrials> areas = new ArrayList<>();
    byArea().forEach((area, own) -> areas.add(FaultTrials.of(area, 0, whyUndecided(own, results))));
    List<Occurrence> occurrences =
        results.stream().filter(CaseScenario::isWrong).flatMap(CaseScenario::symptoms).toList();
    boolean interrupted = results.stream().anyMatch(one -> !one.outcome().decided());
    return interrupted
        ? new TryResult(
            id, TryState.ABORTED, "The comparison was interrupted.", "", areas, occurrences)
        : new TryResult(id, TryState.COMPLETE, "", "", areas, occurrences);
  }

  /**
   * A case that was only late may be the victim of a busy machine, so its area is compared again.
   */
  private static Optional<String> whyUndecided(List<String> wanted, List<Case> results) {
    Set<String> decided =
        results.stream().filter(one -> one.passed() || isWrong(one)).map(Case::id).collect(toSet());
    return wanted.stream()
        .filter(id -> !decided.contains(id))
        .findFirst()
        .map("the case %s was flaky, or was not run"::formatted);
  }

  /**
   * A wrong answer counts even if the comparison was interrupted before it tried the case again.
   */
  private static boolean isWrong(Case result) {
    return result.outcome() == CaseStatus.DIFFERENT
        || (result.outcome() == CaseStatus.PROVISIONAL
            && Comparison.isWrong(result.comparison().differences()));
  }

  /**
   * Returns a symptom for each value that differs. The wrong value itself is a second symptom: as a
   * part of the first, a value that changes from try to try would never seem to recur.
   */
  static Stream<Occurrence> symptoms(Case result) {
    String text = result.text().replaceAll("\\s+", " ");
    BiFunction<String, Harm, Occurrence> occurrence =
        (detail, harm) ->
            new Occurrence(
                new Symptom(result.area(), DIFFERENT_ANSWER, detail, LossPlace.NONE, harm),
                1,
                text);
    if (result.essentials().isEmpty()) {
      return Stream.of(occurrence.apply(result.id(), Harm.VIOLATION));
    }
    return result.essentials().stream()
        .flatMap(
            one ->
                Stream.of(
                    occurrence.apply(
                        "%s, answer %d, %s".formatted(result.id(), one.answer(), one.value()),
                        Harm.VIOLATION),
                    occurrence.apply("%s, %s".formatted(result.id(), one.text()), Harm.BEHAVIOUR)))
        .distinct();
  }
}
