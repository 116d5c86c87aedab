package org.ordeal.checks;

import java.io.IOException;
import java.util.Optional;
import org.ordeal.history.CheckResult;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;

/** A check of a decoded history. It gives its name and its description to the constructor. */
public abstract class DescribedCheck implements HistoryCheck {

  private final String name;
  private final String description;

  protected DescribedCheck(String name, String description) {
    this.name = name;
    this.description = description;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String description() {
    return description;
  }

  @Override
  public final CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    try {
      return judge(History.of(history), budget);
    } catch (OutOfMemoryError e) {
      return CheckResult.unknown(name, "The heap of this process is too small for this history.");
    }
  }

  /** Judges a history, as {@link #check} describes. */
  protected abstract CheckResult judge(History history, CheckBudget budget);

  /** Returns a sentence if the history is truncated, so that it proves nothing. */
  public static Optional<String> truncation(History history) {
    return history
        .truncated()
        .map(how -> "The history was cut short, so the rest may be missing: " + how);
  }
}
