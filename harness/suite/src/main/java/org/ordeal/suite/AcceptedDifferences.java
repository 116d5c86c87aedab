package org.ordeal.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ordeal.conformance.CaseFiles;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Difference;
import org.ordeal.reports.Impact;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Differences from Apache RocketMQ that a broker's maintainer has chosen.
 *
 * @param reasons by the id of a case, a blank, and a difference as it is printed; {@code *} stands
 *     for any letters
 */
public record AcceptedDifferences(Map<String, Object> reasons) {

  /**
   * Reads a YAML map.
   *
   * @throws UsageException if it cannot be read, is empty, or an entry has no reason
   */
  public static AcceptedDifferences read(Path file) {
    try {
      Map<String, Object> reasons = CaseFiles.parse(Files.readString(file));
      if (reasons.isEmpty()
          || !reasons.values().stream()
              .allMatch(one -> one instanceof String why && !why.isBlank())) {
        throw new UsageException(
            "%s needs lines of the form \"CASE DIFFERENCE\": REASON.".formatted(file));
      }
      return new AcceptedDifferences(reasons);
    } catch (IOException | YAMLException e) {
      throw new UsageException(
          "%s is no readable YAML file: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Returns a result as chosen if each of its differences is accepted; otherwise unchanged. */
  public Case apply(Case result) {
    Stream<String> printed =
        result.outcome() == CaseStatus.DIFFERENT && result.impact() == Impact.RELEASE
            ? Stream.of(result.cause())
            : result.essentials().stream().map(Difference::change);
    List<String> found =
        printed
            .map(one -> CaseFiles.reason(reasons, result.id() + " " + one).orElse(""))
            .distinct()
            .toList();
    return result.passed() || found.isEmpty() || found.contains("")
        ? result
        : result.as(CaseStatus.CHOSEN, String.join(" ", found));
  }
}
