package org.ordeal.explore.results;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.history.Obligations;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.Documents;

/**
 * The document {@value #FILE}. Images resemble each other, so their number gives no confidence
 * bound, and they are never added to runs.
 *
 * @param reason the verdict in one sentence
 * @param groups the worst first
 * @param inconclusive reasons why it would prove nothing without its failures, as sentences
 * @param notes limits of the verdict, as sentences
 */
public record ExplorationResults(
    Verdict verdict,
    String reason,
    ExploredBroker subject,
    Effort effort,
    List<FailureGroup> groups,
    @JsonProperty("doubts") List<String> inconclusive,
    List<String> notes) {

  public ExplorationResults {
    inconclusive = List.copyOf(inconclusive);
  }

  /** The name of the document in the directory of an exploration. */
  public static final String FILE = "exploration.json";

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
   */
  public record Effort(
      long images,
      long byProcess,
      long millis,
      List<OperationClass> classes,
      Obligations obligations) {}

  /**
   * The crashes at one kind of operation on one class of files.
   *
   * @param events how often the record has the operation
   */
  public record OperationClass(String name, long events, long images, long byProcess) {}

  /** Reads the document of a directory. */
  public static ExplorationResults read(Path directory) {
    return Documents.read(directory.resolve(FILE), ExplorationResults.class);
  }
}
