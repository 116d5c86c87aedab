package org.ordeal.verdict.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ordeal.history.Anomaly;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Labeled;
import org.ordeal.history.text.StableJson;

/**
 * The effect of one round on a user's program. Immutable.
 *
 * @param flows one for each topic and reader; one for a topic that nobody reads
 * @param mistakes an example of each kind of the program's own anomalies, for each topic or group
 * @param missing messages that are lost or unfinished, once for each reader, and unmatched keys
 * @param unknown sentences that say why it cannot pass
 * @param lasts whether a mistake or a gap in the record would spoil every further round
 */
public record ProgramResult(
    List<MessageFlow> flows,
    List<String> mistakes,
    List<String> warnings,
    List<String> unknown,
    Set<Covered> covered,
    long missing,
    boolean lasts) {
  /** Name of the check in the results of a run; its details have this record. */
  public static final String CHECK = "program";

  /** The things that a round may have checked, and from {@link #REDELIVERY} on, seen to happen. */
  public enum Covered implements Labeled {
    CONSUMPTION,
    PROCESSING,
    ACCEPTED_KEYS,
    UNIQUE_EFFECTS,
    ORDER,
    YOUR_CHECK,
    REDELIVERY,
    FAILED_SEND,
    TRANSACTION_CHECK
  }

  /**
   * The messages of one topic on their way to one reader.
   *
   * @param title such as {@code orders -> group shop}
   * @param reader the group, or its member; empty for none
   * @param lost acknowledged messages that no master serves
   * @param missed stored messages that the reader has not finished
   * @param repeated messages that came to it more than once
   * @param lines all that in words
   */
  public record MessageFlow(
      String title,
      String reader,
      long acknowledged,
      long lost,
      long missed,
      long repeated,
      List<String> lines) {}

  /** Finds the result among those of a round. */
  public static Optional<ProgramResult> in(Results round) {
    return Optional.ofNullable(round.checks().get(CHECK))
        .map(check -> check.details().get(CHECK))
        .map(data -> StableJson.mapper().build().convertValue(data, ProgramResult.class));
  }

  /** Returns the result of the check that has found these anomalies, before any ruling. */
  public CheckResult with(List<Anomaly> found) {
    Verdict verdict = Verdict.of(!found.isEmpty(), !unknown.isEmpty());
    String reason = String.join(" ", verdict == Verdict.UNKNOWN ? unknown : lines());
    long count = flows.stream().mapToLong(MessageFlow::acknowledged).sum();
    var details = Map.of(CHECK, StableJson.mapper().build().convertValue(this, Object.class));
    return new CheckResult(CHECK, verdict, reason, count, 0, Map.of(), List.of(), details)
        .withFound(found)
        .withInconclusive(unknown.isEmpty() ? null : String.join(" ", unknown));
  }

  /** Returns a line for each flow, each mistake, and each reason why it cannot pass. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    flows.forEach(flow -> lines.add(flow.title + ": " + String.join("; ", flow.lines) + "."));
    lines.addAll(notes());
    return lines;
  }

  /** Returns the mistakes, the gaps and the warnings, each after a word that says which it is. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    mistakes.forEach(one -> notes.add("mistake: " + one));
    unknown.forEach(one -> notes.add("unknown: " + one));
    warnings.forEach(one -> notes.add("warning: " + one));
    return notes;
  }
}
