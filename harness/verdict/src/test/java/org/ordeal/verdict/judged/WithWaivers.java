package org.ordeal.verdict.judged;

import java.io.IOException;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.history.CheckResult;
import org.ordeal.history.format.HistorySource;
import org.ordeal.verdict.WorkloadChecks;

/** A check together with the waivers that hold for every system, as a run applies them. */
record WithWaivers(HistoryCheck inner) implements HistoryCheck {
  @Override
  public String name() {
    return inner.name();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public CheckResult check(HistorySource history, CheckBudget budget) throws IOException {
    return WorkloadChecks.run(inner, history, budget);
  }
}
