package org.ordeal.checks;

import java.io.IOException;
import org.ordeal.history.CheckResult;
import org.ordeal.history.format.HistorySource;

/**
 * Something that judges a history. Implementations are found by {@link java.util.ServiceLoader},
 * have a public constructor without arguments, keep no state between calls and are thread-safe.
 *
 * <p>A check reads only the history. Rules for an implementation:
 *
 * <ul>
 *   <li>All checks of a verdict share one decoded {@code History}. It also lists the sends and
 *       sightings of each message.
 *   <li>An operation with a name of your own is an {@code Op.GenericOp}. Ordeal's names ({@code
 *       send}, {@code poll}, {@code commit}, {@code create}, {@code lock} and the others of {@code
 *       Op}) are reserved: a value of another form makes the history corrupt.
 *   <li>If nothing was tested, or the budget of time and memory is used up, return {@code unknown}
 *       with the reason, never a pass.
 *   <li>For a new kind of anomaly use {@code AnomalyKind.OTHER}, and describe it in the summary. A
 *       check in Ordeal's own sources also needs an entry in the test class {@code Plants}.
 * </ul>
 */
public interface HistoryCheck {

  /** Unique name, such as {@code linearizable-log}, used on the command line and in results. */
  String name();

  /** One sentence: what must hold for this check to pass. */
  String description();

  /**
   * Judges a history.
   *
   * @param history may be opened more than once; in the verdict of a run it is a decoded {@link
   *     org.ordeal.history.typed.History}, which all checks share
   * @param budget past it the verdict is {@link org.ordeal.history.Verdict#UNKNOWN} with the
   *     reason, never a guess
   * @throws IOException if the history cannot be read
   * @throws org.ordeal.history.HistoryFormatException if the history is corrupt
   * @throws IllegalArgumentException if the history holds operations that this check does not know
   */
  CheckResult check(HistorySource history, CheckBudget budget) throws IOException;
}
