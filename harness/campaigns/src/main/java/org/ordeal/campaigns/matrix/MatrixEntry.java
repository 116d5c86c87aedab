package org.ordeal.campaigns.matrix;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Verdict;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunCost;

/**
 * Result of one run of a matrix; a file of its own.
 *
 * @param system the system under test
 * @param configuration what it was run with, as in the plan
 * @param settings {@linkplain MatrixSettings#label name} of the settings of its cluster
 * @param cell which cell it belongs to
 * @param keeps whether the cell's guarantee is to lose nothing
 * @param verdict the run's verdict, null where the cell cannot be run
 * @param reason why
 * @param acknowledged acknowledged messages
 * @param lost acknowledged messages that no node serves any more, though some node's files may
 *     still hold their bytes
 * @param followerOnly acknowledged messages that a follower serves and its leader does not; null
 *     where they were not counted
 * @param unrecovered how many nodes and groups did not come back
 * @param run the run's directory, relative to the matrix's; null where there is none
 * @param cost what the configuration costs; null where it was not run
 * @param defectIds the ids of the known defects among its failures, and {@code new} for any other
 */
public record MatrixEntry(
    String system,
    String configuration,
    String settings,
    MatrixCell cell,
    long seed,
    boolean keeps,
    @Nullable Verdict verdict,
    String reason,
    long acknowledged,
    long lost,
    @Nullable Long followerOnly,
    int unrecovered,
    @Nullable String run,
    @Nullable RunCost cost,
    @JsonProperty("findings") List<String> defectIds) {

  /**
   * Orders the entries of one run. A failure outweighs a pass, and a pass an inconclusive run;
   * among equal verdicts, more unrecovered nodes are worse, then more lost messages.
   */
  static final Comparator<MatrixEntry> BY_WEIGHT =
      Comparator.comparing(MatrixEntry::conclusive)
          .thenComparing(MatrixEntry::verdict, Comparator.nullsFirst(Comparator.naturalOrder()))
          .thenComparingInt(MatrixEntry::unrecovered)
          .thenComparingLong(MatrixEntry::lost);

  public MatrixEntry {
    defectIds = defectIds == null ? List.of() : List.copyOf(defectIds);
  }

  /** Returns the entry of a run that the system or the cluster cannot have. */
  static MatrixEntry leftOut(MatrixPlan plan, MatrixSettings settings, MatrixRun run, String why) {
    return new MatrixEntry(
        plan.system(),
        plan.configuration(),
        settings.label(),
        run.cell(),
        run.seed(),
        false,
        null,
        why,
        0,
        0,
        null,
        0,
        null,
        null,
        List.of());
  }

  /** Returns the run that it is the result of. */
  MatrixRun of() {
    return new MatrixRun(cell, seed);
  }

  /** Returns how many acknowledged messages are known to be on followers only. */
  long knownFollowerOnly() {
    return followerOnly == null ? 0 : followerOnly;
  }

  /** Returns the same entry in another matrix directory; both paths are absolute. */
  MatrixEntry seenFrom(Path directory, Path before) {
    String path =
        run == null ? null : directory.relativize(before.resolve(run).normalize()).toString();
    return Documents.strict(
        before.toString(), ((ObjectNode) Documents.tree(this)).put("run", path), MatrixEntry.class);
  }

  /** Returns whether the run passed or failed. Others are repeated when the matrix resumes. */
  boolean conclusive() {
    return verdict == Verdict.PASS || verdict == Verdict.FAIL;
  }
}
