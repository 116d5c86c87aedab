package org.ordeal.reports;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Templates;

/**
 * Result of a comparison with Apache RocketMQ. Written as {@code conformance.json}.
 *
 * @param system the system that was compared
 * @param build digest of the build; empty if it is not known, or had other than its default
 *     settings
 * @param startedAt wall-clock time of its start, ISO 8601
 * @param seconds how long it took
 * @param cases all cases, in order
 * @param untested a sentence for each part that was asked for and left out
 */
public record ConformanceReport(
    String system,
    String build,
    String startedAt,
    double seconds,
    List<Case> cases,
    List<String> untested) {

  /** The name of the document. */
  public static final String FILE = "conformance.json";

  public ConformanceReport {
    cases = List.copyOf(cases);
    untested = List.copyOf(untested);
  }

  /** Result of a case. */
  public enum CaseStatus {
    /** Every answer is like that of the release of Apache RocketMQ that the system is held to. */
    SAME,
    /** It differs by choice, and exactly as recorded. */
    CHOSEN,
    /** It has differed in fewer tries than not, and only as a slow machine can make it differ. */
    FLAKY,
    /** It differs, always or now and then. */
    DIFFERENT,
    /** No answers of Apache RocketMQ are recorded for it. */
    UNRECORDED,
    /** It has differed once, and its other tries have not ended. */
    PROVISIONAL,
    /** The comparison was interrupted before its first try ended. */
    UNFINISHED;

    /** Returns whether all tries of the case have ended. */
    public boolean decided() {
      return this != PROVISIONAL && this != UNFINISHED;
    }

    /** Returns the outcome in a word. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One case.
   *
   * @param area such as {@code sending}
   * @param name unique in its area
   * @param shows what it shows, one sentence
   * @param comparison its result
   * @param seconds how long it took
   */
  public record Case(
      String area, String name, String shows, Comparison comparison, double seconds) {

    /** Returns its area and name. */
    public String id() {
      return area + "/" + name;
    }

    public CaseStatus outcome() {
      return comparison.outcome();
    }

    /** Returns the differences without those that follow from another one. */
    public List<Difference> essentials() {
      return Difference.essentials(comparison.differences());
    }

    /** Returns the worst effect of its differences. */
    public Impact impact() {
      // A case that differed in no try is only unlike the release that the system is held to.
      return worst()
          .map(Impact::of)
          .orElse(comparison.differed == 0 ? Impact.RELEASE : Impact.CLIENT);
    }

    /** Returns its worst difference in words that cases with the same cause share. */
    public String cause() {
      return worst()
          .map(one -> impact() == Impact.ADDITION ? one.name() : one.change())
          .orElse(comparison.note());
    }

    private Optional<Difference> worst() {
      return essentials().stream().min(Comparator.comparing(Impact::of));
    }

    /** Returns a line, and more where an answer differed that was not to. */
    public String text() {
      StringBuilder text =
          new StringBuilder("%-10s %s".formatted(comparison.outcome().word(), id()));
      // Releases of one line, such as 5.5, seldom differ.
      if (comparison.like().stream().map(v -> v.replaceFirst("\\.\\d+$", "")).distinct().count()
          == 1) {
        text.append(" (like ").append(String.join(", ", comparison.like())).append(')');
      }
      if (outcome() == CaseStatus.PROVISIONAL) {
        text.append(" [%s] %s".formatted(impact().title(), cause()));
      } else if (!passed()) {
        text.append("\n    ").append((shows + " " + comparison.note()).strip());
        essentials().forEach(each -> text.append("\n    ").append(each.text()));
      }
      return text.toString();
    }

    /**
     * Returns whether an earlier result of this case has every difference of this one, with the
     * same values. An occasional difference does not cover a consistent one.
     */
    public boolean differsAs(Case before) {
      Comparison old = before.comparison;
      return id().equals(before.id())
          && !passed()
          && outcome() != CaseStatus.UNRECORDED
          && outcome() != CaseStatus.UNFINISHED
          && (old.outcome() == CaseStatus.DIFFERENT || old.outcome() == outcome())
          && (old.mostlyDiffered() || !comparison.mostlyDiffered())
          && (comparison.differences().isEmpty()
              ? old.note().equals(comparison.note()) && old.differences().isEmpty()
              : old.differences().containsAll(comparison.differences()));
    }

    /** Returns this result, as a chosen difference if it {@link #differsAs} one of a baseline. */
    public Case since(ConformanceReport baseline) {
      return baseline.cases.stream().noneMatch(this::differsAs)
          ? this
          : as(CaseStatus.CHOSEN, "As in the baseline, %s.".formatted(baseline.system));
    }

    /** Returns this result with another outcome, and the reason for it. */
    public Case as(CaseStatus outcome, String note) {
      Comparison was = comparison;
      return with(
          new Comparison(outcome, List.of(), was.differences, note, was.tries, was.differed));
    }

    /** Returns this case with another result. */
    public Case with(Comparison other) {
      return new Case(area, name, shows, other, seconds);
    }

    /** Returns whether nothing speaks against the system. */
    public boolean passed() {
      return outcome() == CaseStatus.SAME || outcome() == CaseStatus.CHOSEN;
    }
  }

  /**
   * Comparison of a case with the recorded answers.
   *
   * @param outcome result
   * @param like versions of Apache RocketMQ that answer the same throughout
   * @param differences values unlike those of the nearest version, in the last try that differed
   * @param note reason of a chosen difference, or why the case could not be run, and how often it
   *     differed if it was run again; may be empty
   * @param tries how often the case was run
   * @param differed how many of these tries differed
   */
  public record Comparison(
      CaseStatus outcome,
      List<String> like,
      List<Difference> differences,
      String note,
      int tries,
      int differed) {
    public Comparison {
      like = List.copyOf(like);
      differences = List.copyOf(differences);
      // An answer that is wrong now and then is wrong.
      if (outcome == CaseStatus.FLAKY && isWrong(differences)) {
        outcome = CaseStatus.DIFFERENT;
        like = List.of();
      }
    }

    /**
     * Returns whether a try has a wrong answer before any that was late, missing or refused as
     * busy.
     */
    public static boolean isWrong(List<Difference> differences) {
      int late =
          differences.stream()
              .filter(Difference::isLate)
              .mapToInt(Difference::answer)
              .min()
              .orElse(Integer.MAX_VALUE);
      return differences.stream().anyMatch(each -> each.answer() < late);
    }

    private boolean mostlyDiffered() {
      return 2 * differed > tries;
    }
  }

  /**
   * A value that is not as recorded.
   *
   * @param answer number of the answer in its case, from 1
   * @param value name of the value, such as {@code fields.queueOffset}
   * @param expected recorded value or type
   * @param actual value of the system
   */
  public record Difference(int answer, String value, String expected, String actual) {

    /** Stands for a value that an answer does not have. */
    public static final String ABSENT = "absent";

    /** Returns the differences of a case without those that follow from another one. */
    public static List<Difference> essentials(List<Difference> all) {
      return all.stream().filter(one -> all.stream().noneMatch(one::followsFrom)).toList();
    }

    /** Returns the name of the value, without the restart after which it was seen. */
    String name() {
      return value.split(" ", 2)[0];
    }

    boolean isOneSided() {
      return expected.equals(ABSENT) || actual.equals(ABSENT);
    }

    /**
     * Returns whether a value is missing or added only because the answer is of another kind.
     * Missing messages are a difference of their own if the broker claims to have none (19 to 22,
     * 210).
     */
    private boolean followsFrom(Difference other) {
      return answer == other.answer
          && !equals(other)
          && isOneSided()
          && switch (other.name()) {
            case "outcome" -> !name().equals("code") || actual.equals(ABSENT);
            case "code" ->
                !other.isOneSided()
                    && !(name().equals("messages") && other.actual.matches("19|2[012]|210"));
            case "messages" -> value.startsWith("message[") || name().equals("body");
            default -> false;
          };
    }

    private boolean isLate() {
      return switch (name()) {
        case "awaited" -> !actual.equals("too early");
        case "outcome" -> !actual.equals("closed");
        case "code" -> actual.equals("2"); // SYSTEM_BUSY
        default -> false;
      };
    }

    /** Returns it in words. */
    public String text() {
      return "answer %d, %s".formatted(answer, change());
    }

    /** Returns it in words, without the number of the answer. */
    public String change() {
      return "%s: %s, not %s".formatted(value, actual, expected);
    }
  }

  /** Writes {@code junit.xml} and {@code report.html} into a directory, and returns the page. */
  public Path write(Path directory) throws IOException {
    Map<String, Object> model = Map.of("report", this);
    Templates.write(directory.resolve("junit.xml"), "reports/conformance.xml", model);
    return Templates.write(directory.resolve("report.html"), "reports/conformance.html", model);
  }

  /** Returns the report with another result for each case. */
  public ConformanceReport map(UnaryOperator<Case> change) {
    return new ConformanceReport(
        system, build, startedAt, seconds, cases.stream().map(change).toList(), untested);
  }

  public List<Case> with(CaseStatus outcome) {
    return cases.stream().filter(each -> each.outcome() == outcome).toList();
  }

  /** Returns the cases that differ, also provisionally, by impact and then by cause. */
  public Map<Impact, Map<String, List<Case>>> ranked() {
    return Stream.of(CaseStatus.DIFFERENT, CaseStatus.PROVISIONAL)
        .flatMap(status -> with(status).stream())
        .collect(
            groupingBy(
                Case::impact, TreeMap::new, groupingBy(Case::cause, TreeMap::new, toList())));
  }

  /** Returns for each version how many cases are answered like it, as sentences. */
  public String versions() {
    return with(CaseStatus.SAME).stream()
        .flatMap(each -> each.comparison().like().stream())
        .collect(groupingBy(version -> version, TreeMap::new, counting()))
        .entrySet()
        .stream()
        .map(like -> "Like %s in %d.".formatted(like.getKey(), like.getValue()))
        .collect(joining(" "));
  }

  /** Returns a pass where no case has ever differed; unknown where one is flaky or unrecorded. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public Verdict verdict() {
    if (!with(CaseStatus.DIFFERENT).isEmpty()) {
      return Verdict.FAIL;
    }
    return cases.stream().allMatch(Case::passed) && !cases.isEmpty()
        ? Verdict.PASS
        : Verdict.UNKNOWN;
  }

  /** Returns the result in one sentence. */
  public String headline() {
    long same = with(CaseStatus.SAME).size();
    long chosen = with(CaseStatus.CHOSEN).size();
    long flaky = with(CaseStatus.FLAKY).size();
    return "%s answers like Apache RocketMQ in %d of %d cases%s%s."
        .formatted(
            system,
            same,
            cases.size(),
            chosen == 0 ? "" : ", and differs by choice in %d".formatted(chosen),
            flaky == 0 ? "" : ", and is flaky in %d".formatted(flaky));
  }
}
