package org.ordeal.explore.results;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;

/**
 * Images that show one anomaly for one cause, and the smallest of them.
 *
 * @param cause the kinds of write that the smallest image lacks; empty if it lacks none
 * @param images the number of images that show the anomaly and lack such writes
 * @param shrunk false if the time did not suffice to leave out every write that does not matter
 * @param directory of the kept image, relative to the exploration; empty if the anomaly needs no
 *     crash
 * @param known the defect that it was recognised as; null for a new failure, and for a waived loss
 */
public record FailureGroup(
    @JsonProperty("finding") ImageAnomaly anomaly,
    Confirmation standing,
    List<String> cause,
    long images,
    boolean shrunk,
    Story story,
    String directory,
    @Nullable DefectMatch known) {

  /** The result in the broker's own process. Only a confirmed group can fail an exploration. */
  public enum Confirmation {
    CONFIRMED,
    /** The helper JVM showed it, and no process has been started on it. */
    PROPOSED,
    /** The helper JVM showed it, and the process did not. */
    NOT_CONFIRMED
  }

  /**
   * One crash, told for people.
   *
   * @param moment when the power failed, as a sentence
   * @param losses one clause for each write that is lost
   */
  public record Story(String moment, List<String> losses, Timeline timeline) {}

  /** Returns whether a real broker violated a guarantee. */
  public boolean fails() {
    return standing == Confirmation.CONFIRMED && !anomaly.waived();
  }

  /** Returns the group of a violation that the broker showed under the load, before any crash. */
  public static FailureGroup withoutCrash(ImageAnomaly anomaly, @Nullable DefectMatch known) {
    Story none = new Story("", List.of(), new Timeline(0, 0, 0, List.of()));
    return new FailureGroup(anomaly, Confirmation.CONFIRMED, List.of(), 0, true, none, "", known);
  }

  /** Returns the same group with the name of a known defect, or for null as new. */
  public FailureGroup as(@Nullable DefectMatch defect) {
    return new FailureGroup(anomaly, standing, cause, images, shrunk, story, directory, defect);
  }

  /** Returns the group as a failure for the judge; each image counts as one occurrence. */
  Failure failure() {
    return new Failure(message(), Map.of(anomaly.kind(), Math.max(1, images))).as(known);
  }

  /** Says whether its failure is known, and what to do; empty if it does not fail. */
  public String recognition() {
    return fails() ? DefectMatch.message(known) : "";
  }

  /** Returns the anomaly and its cause, as a sentence. */
  public String message() {
    if (images == 0) {
      return "Even without a crash, %s.".formatted(anomaly.clause());
    } else if (!shrunk) {
      return "After a power loss, %s.".formatted(anomaly.clause());
    }
    return cause.isEmpty()
        ? "After a crash that loses no recorded write, %s.".formatted(anomaly.clause())
        : "After a power loss that takes %s, %s."
            .formatted(String.join(" and ", cause), anomaly.clause());
  }

  /** Returns its standing in a few words. */
  public String status() {
    String kind = anomaly.waived() ? "waived" : "proposed";
    return switch (standing) {
      case CONFIRMED -> anomaly.waived() ? "waived" : "violated";
      case PROPOSED -> kind + ", not tried by a process";
      case NOT_CONFIRMED -> kind + ", not confirmed by a process";
    };
  }
}
