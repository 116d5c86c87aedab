package org.ordeal.explore.results;

import static org.ordeal.history.InconclusiveReason.Kind.NOT_IMITATED;
import static org.ordeal.history.InconclusiveReason.Kind.TOO_SHORT;
import static org.ordeal.history.InconclusiveReason.Kind.UNDECIDED_CHECK;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.checks.Gap;
import org.ordeal.explore.check.ImageCheck;
import org.ordeal.explore.results.FailureGroup.Confirmation;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.store.Documents;
import org.ordeal.verdict.Assessment;

/**
 * The document {@value #FILE}. Images resemble each other, so their number gives no confidence
 * bound, and they are never added to runs.
 *
 * @param reason the verdict, in a sentence or a few
 * @param groups the worst first
 * @param inconclusive reasons why it would prove nothing without its failures
 * @param notes limits of the verdict, as sentences
 */
public record ExplorationResults(
    Verdict verdict,
    String reason,
    ExploredBroker subject,
    Effort effort,
    List<FailureGroup> groups,
    @JsonProperty("doubts") List<InconclusiveReason> inconclusive,
    List<String> notes) {

  public ExplorationResults {
    inconclusive = List.copyOf(inconclusive);
  }

  /** The name of the document in the directory of an exploration. */
  public static final String FILE = "exploration.json";

  /** Fewer images prove nothing. A broker without a fast way takes a second or more for each. */
  private static final int MIN_IMAGES = 20;

  private static final int MIN_MESSAGES = 1000;

  /**
   * The broker that was explored.
   *
   * @param spec without secrets
   * @param digest of the system's build
   * @param startedAt in ISO 8601
   */
  public record ExploredBroker(ExplorationSpec spec, String digest, String startedAt) {}

  /**
   * The images that were judged.
   *
   * @param images those with different content; recoveries for shrinking are not counted
   * @param byProcess starts of a real broker, all counted
   * @param millis the time in which images were tried
   * @param classes the rarest first
   * @param obligations the sum over all images
   * @param aims by the state of a kind of file, such as {@code queue: empty}
   */
  public record Effort(
      long images,
      long byProcess,
      long millis,
      List<OperationClass> classes,
      Obligations obligations,
      Map<String, AimStatus> aims) {

    public Effort {
      aims = aims == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(aims));
    }

    /** Returns sentences on untried aims, and on obligations that most images did not test. */
    public List<String> hardlyTested() {
      List<String> notes = new ArrayList<>();
      for (Category kind : Category.values()) {
        Obligations all = obligations.only(count -> count.kind() == kind);
        long held = all.only(count -> count.reason().equals(ImageCheck.HELD)).opened();
        long tested = all.opened() - all.count(ObligationState.UNTESTED) - held;
        if (2 * tested < all.opened()) {
          notes.add(
              "Hardly tested: of %s in all images, %d were tested in full%s."
                  .formatted(
                      kind.describe(all.opened()),
                      tested,
                      held == 0
                          ? ""
                          : "; %d more were found in the store, and not delivered"
                              .formatted(held)));
        }
      }
      int untried = Collections.frequency(aims.values(), AimStatus.NOT_TRIED);
      if (untried > 0) {
        notes.add(
            "%d states of files were reached, and %d were not tried. The report lists them; more --time tries more."
                .formatted(Collections.frequency(aims.values(), AimStatus.REACHED), untried));
      }
      return notes;
    }
  }

  /** The result of aiming at one state of a kind of file. */
  public enum AimStatus implements Labeled {
    REACHED,
    /** The record has no such file, or the disk model allows no such image of it. */
    IMPOSSIBLE,
    NOT_TRIED
  }

  /**
   * The crashes at one kind of operation on one class of files.
   *
   * @param events how often the record has the operation
   */
  public record OperationClass(String name, long events, long images, long byProcess) {}

  /**
   * Returns the results with the judge's verdict.
   *
   * @param reasons each rules out a pass
   */
  public static ExplorationResults of(
      ExploredBroker subject,
      Effort effort,
      List<FailureGroup> groups,
      List<InconclusiveReason> reasons,
      List<String> notes) {
    List<InconclusiveReason> gaps = new ArrayList<>(reasons);
    List<InconclusiveReason> unlikeReality = new ArrayList<>();
    for (FailureGroup group : groups) {
      if (isUntried(group)) {
        String why = "No process has tried this proposal: " + group.message();
        gaps.add(new InconclusiveReason(UNDECIDED_CHECK, why));
      } else if (group.fails() && group.anomaly().kind() == AnomalyKind.STORED_ELSEWHERE) {
        String why =
            "The broker keeps messages outside storePathRootDir, so the images are not its store.";
        unlikeReality = List.of(new InconclusiveReason(NOT_IMITATED, why));
      }
    }
    long served =
        effort.obligations.only(c -> c.kind() == Category.SEND).count(ObligationState.SATISFIED);
    if (gaps.isEmpty()
        && (effort.images < MIN_IMAGES || served < MIN_MESSAGES || effort.byProcess == 0)) {
      String why =
          "Too little was recovered: %d images, %d starts of a process, %d messages served. Give more --time."
              .formatted(effort.images, effort.byProcess, served);
      gaps.add(new InconclusiveReason(TOO_SHORT, why));
    }
    var failures = groups.stream().filter(FailureGroup::fails).map(FailureGroup::failure).toList();
    boolean lost = groups.stream().anyMatch(group -> group.anomaly().waived());
    String kept =
        "The broker kept its guarantees in %d different stores that a power loss could leave%s."
            .formatted(effort.images, lost ? "; it lost only what it may lose" : "");
    Assessment judged = Assessment.of(failures, Gap.of(gaps), Gap.of(unlikeReality));
    return new ExplorationResults(
        judged.verdict(),
        judged.reason(kept),
        subject,
        effort,
        groups,
        judged.inconclusive(),
        notes);
  }

  /** Reads the document of a directory. */
  public static ExplorationResults read(Path directory) {
    return Documents.read(directory.resolve(FILE), ExplorationResults.class);
  }

  private static boolean isUntried(FailureGroup group) {
    return group.standing() == Confirmation.PROPOSED && !group.anomaly().waived();
  }
}
