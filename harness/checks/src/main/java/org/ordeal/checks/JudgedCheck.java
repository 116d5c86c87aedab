package org.ordeal.checks;

import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.history.CheckResult;
import org.ordeal.history.typed.History;

/**
 * A check that reports each anomaly to a judge as it finds it. Without a judge, all of them fail.
 */
public abstract class JudgedCheck extends DescribedCheck {
  protected JudgedCheck(String name, String description) {
    super(name, description);
  }

  @Override
  protected final CheckResult judge(History history, CheckBudget budget) {
    return check(history, budget, AnomalyJudge.STRICT);
  }

  /** Checks a history. The result has the anomalies that the judge did not waive. */
  public abstract CheckResult check(History history, CheckBudget budget, AnomalyJudge judge);
}
