package org.ordeal.conformance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.conformance.CaseFiles.Area;
import org.ordeal.conformance.Transcript.StepResult;
import org.ordeal.reports.ConformanceReport.CaseStatus;

/**
 * Collects several passes of cases against one version and writes the expected answers. Of the
 * reference broker and of switches, only differences from Apache's are written. Not thread-safe.
 */
final class RecordedPasses {

  private final List<Area> areas;
  private final String version;
  private final AnswerComparison apache;
  private final Map<String, List<Answers>> passes = new HashMap<>();
  private final List<String> problems = new ArrayList<>();

  /** Creates a recording that compares the reference broker with the answers in a directory. */
  RecordedPasses(List<Area> areas, String version, Path directory) throws IOException {
    this.areas = areas;
    this.version = version;
    Map<String, RecordedAnswers> recorded = new HashMap<>();
    for (Area area : areas) {
      recorded.put(area.name(), RecordedAnswers.read(directory, area.name()));
    }
    this.apache = new AnswerComparison(recorded, Map.of(), RecordedAnswers.SPECIFIED);
  }

  /** Adds one pass of a case. */
  void add(Transcript transcript) {
    String id = transcript.conformanceCase().id();
    List<StepResult> entries = transcript.entries();
    var mistimed = entries.stream().filter(StepResult::mistimed).findFirst().orElse(null);
    if (!transcript.problem().isEmpty()) {
      problems.add(id + ": " + transcript.problem());
    } else if (mistimed != null) {
      problems.add(
          "%s: answer %d came at the wrong time or not at all: %s"
              .formatted(
                  id, entries.indexOf(mistimed) + 1, mistimed.values(transcript.names()::hide)));
    } else if (!AnswerComparison.isRelease(version)
        && apache.judge(transcript).comparison().outcome() == CaseStatus.UNRECORDED) {
      problems.add(id + ": record the answers of Apache RocketMQ into this directory first.");
    } else if (AnswerComparison.isRelease(version) || !apache.judge(transcript).passed()) {
      passes.computeIfAbsent(id, each -> new ArrayList<>()).add(transcript.answers());
    }
  }

  /**
   * Replaces the recorded answers of this version.
   *
   * @param directory of the recorded answers in the sources
   * @param complete how many passes a case must have
   * @return a sentence for each case that could not be recorded
   */
  List<String> write(Path directory, int complete) throws IOException {
    for (Area area : areas) {
      RecordedAnswers before = RecordedAnswers.read(directory, area.name());
      Map<String, Map<String, Answers>> cases = new TreeMap<>();
      // Cases that were not run keep their answers; cases that no longer exist lose them.
      CaseFiles.area(area.name()).cases().forEach(each -> cases.put(each.name(), before.of(each)));
      for (ConformanceCase each : area.cases()) {
        Map<String, Answers> versions = new TreeMap<>(before.of(each));
        versions.remove(version);
        List<Answers> answers = passes.getOrDefault(each.id(), List.of());
        if (!answers.isEmpty() && answers.size() < complete) {
          problems.add(each.id() + ": it differs from Apache's in some passes only.");
        } else if (!answers.isEmpty()) {
          try {
            versions.put(version, AnswerRecorder.merge(answers));
          } catch (IllegalStateException e) {
            problems.add(each.id() + ": " + e.getMessage());
          }
        }
        cases.put(each.name(), versions);
      }
      new RecordedAnswers(cases).write(directory, area.name());
    }
    return List.copyOf(problems);
  }
}
