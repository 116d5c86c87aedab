package org.ordeal.conformance;

import static java.util.stream.Collectors.toMap;

import java.lang.module.ModuleDescriptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.cluster.Systems;
import org.ordeal.conformance.CaseFiles.Area;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Comparison;
import org.ordeal.reports.ConformanceReport.Difference;

/**
 * Compares what a system answered with the recorded answers of Apache RocketMQ. A build is held to
 * its own release, see {@link #expected}. The reference broker is held to the newest: it must keep
 * its chosen differences exactly as recorded, and must not fall back to an older version.
 * Immutable.
 */
record AnswerComparison(
    Map<String, RecordedAnswers> recorded, Map<String, String> chosen, String release) {

  /** Version under which the reference broker's own answers are recorded. */
  static final String REFERENCE = "reference";

  private static final Comparator<String> BY_AGE =
      Comparator.comparing(ModuleDescriptor.Version::parse);

  /** Returns the comparison for a system: only the reference broker has chosen differences. */
  static AnswerComparison of(List<Area> areas, String system, List<String> switches) {
    return new AnswerComparison(
        areas.stream()
            .collect(
                toMap(Area::name, area -> RecordedAnswers.withSwitches(area.name(), switches))),
        !system.isEmpty() && Systems.traits(system).lineage() == Lineage.REFERENCE
            ? chosenDifferences()
            : Map.of(),
        system.isEmpty() ? "" : Systems.traits(system).release());
  }

  /**
   * Returns the recorded versions whose answers a release may give: its own, else the nearest of
   * its line (5.5 for 5.5.2), else the next older and the next newer one. Without a release, all.
   */
  static Set<String> expected(Set<String> versions, String release) {
    NavigableSet<String> all = new TreeSet<>(BY_AGE);
    versions.stream().filter(AnswerComparison::isRelease).forEach(all::add);
    if (release.isEmpty()) {
      return all;
    }
    String line = release.replaceFirst("^(\\d+\\.\\d+\\.).*", "$1");
    List<String> near =
        Stream.of(all.floor(release), all.ceiling(release)).filter(Objects::nonNull).toList();
    return near.stream()
        .filter(each -> each.startsWith(line))
        .findFirst()
        .map(Set::of)
        .orElse(Set.copyOf(near));
  }

  static boolean isRelease(String version) {
    return !version.equals(REFERENCE) && !version.contains("=");
  }

  /** See {@link ConformanceSuite#heldToOneRelease}. */
  ConformanceReport hold(ConformanceReport report, List<Case> baseline) {
    List<Case> same = report.with(CaseStatus.SAME);
    Comparator<String> misfits =
        Comparator.comparingLong(
            version ->
                same.stream().filter(each -> !hold(each, version, baseline).passed()).count());
    Stream<String> seen = same.stream().flatMap(each -> each.comparison().like().stream());
    String one =
        !release.isEmpty() || !baseline.isEmpty()
            ? release
            : seen.distinct().sorted(BY_AGE.reversed()).min(misfits).orElse("");
    return chosen.isEmpty() ? report.map(each -> hold(each, one, baseline)) : report;
  }

  private Case hold(Case result, String version, List<Case> baseline) {
    List<String> like = result.comparison().like();
    if (result.outcome() != CaseStatus.SAME || !recorded.containsKey(result.area())) {
      return result;
    }
    Set<String> own =
        expected(
            recorded.get(result.area()).cases().getOrDefault(result.name(), Map.of()).keySet(),
            version);
    List<String> wanted =
        baseline.stream()
            .filter(
                before ->
                    own.size() > 1
                        && before.id().equals(result.id())
                        && before.outcome() == CaseStatus.SAME)
            .findFirst()
            .map(before -> before.comparison().like())
            .orElse(own.stream().sorted().toList());
    return Collections.disjoint(like, wanted)
        ? result.as(
            CaseStatus.DIFFERENT,
            "It answers like %s, and is held to %s."
                .formatted(String.join(", ", like), String.join(" or ", wanted)))
        : result;
  }

  /** Returns the reasons of the reference broker's chosen differences by id of the case. */
  static Map<String, String> chosenDifferences() {
    Map<String, String> chosen = new LinkedHashMap<>();
    for (var reason : CaseFiles.document("differences.yaml").entrySet()) {
      CaseFiles.list(CaseFiles.map(reason.getValue()).get("cases"), String::valueOf)
          .forEach(id -> chosen.put(id, reason.getKey()));
    }
    return chosen;
  }

  /** Compares one pass of a case. */
  Case judge(Transcript transcript) {
    if (!transcript.problem().isEmpty()) {
      return result(transcript, CaseStatus.DIFFERENT, List.of(), List.of(), transcript.problem());
    }
    ConformanceCase of = transcript.conformanceCase();
    Map<String, Answers> versions =
        recorded.containsKey(of.area()) ? recorded.get(of.area()).of(of) : Map.of();
    Answers answers = transcript.answers();
    List<String> like = new ArrayList<>();
    List<Difference> nearest = null;
    Set<String> expected =
        expected(versions.keySet(), chosen.isEmpty() ? release : RecordedAnswers.SPECIFIED);
    for (Map.Entry<String, Answers> version : versions.entrySet()) {
      if (isRelease(version.getKey())) {
        List<Difference> differences = version.getValue().differences(answers);
        if (differences.isEmpty()) {
          like.add(version.getKey());
        }
        if (expected.contains(version.getKey())) {
          nearest = nearest == null || differences.size() <= nearest.size() ? differences : nearest;
        }
      }
    }
    if (nearest == null) {
      return result(transcript, CaseStatus.UNRECORDED, like, List.of(), "No answers are recorded.");
    }
    Optional<String> reason = CaseFiles.reason(chosen, of.id());
    Answers own = versions.get(REFERENCE);
    if (reason.isPresent() && own != null) {
      List<Difference> changed = own.differences(answers);
      return changed.isEmpty()
          ? result(transcript, CaseStatus.CHOSEN, like, nearest, reason.get())
          : result(transcript, CaseStatus.DIFFERENT, like, changed, reason.get());
    }
    return result(
        transcript, nearest.isEmpty() ? CaseStatus.SAME : CaseStatus.DIFFERENT, like, nearest, "");
  }

  private static Case result(
      Transcript transcript,
      CaseStatus outcome,
      List<String> like,
      List<Difference> differences,
      String note) {
    String after =
        transcript.restart() == Restart.STOP ? "" : " after " + transcript.restart().describe();
    List<Difference> placed = new ArrayList<>();
    for (Difference one : differences) {
      placed.add(new Difference(one.answer(), one.value() + after, one.expected(), one.actual()));
    }
    ConformanceCase of = transcript.conformanceCase();
    return new Case(
        of.area(),
        of.name(),
        of.shows(),
        new Comparison(outcome, like, placed, note, 1, outcome == CaseStatus.DIFFERENT ? 1 : 0),
        transcript.seconds());
  }
}
