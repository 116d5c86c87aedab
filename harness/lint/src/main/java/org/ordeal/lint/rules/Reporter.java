package org.ordeal.lint.rules;

import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.lint.rules.LintIssue.Severity;

/** Receives the issues of rules. The parameters are those of a {@link LintIssue}. */
public interface Reporter {

  void add(LintIssue issue);

  default void add(Severity severity, Property at, String what, String advice) {
    add(new LintIssue(severity, at.file(), at.line(), at.key(), what, advice));
  }

  default void error(Property at, String what, String advice) {
    add(Severity.ERROR, at, what, advice);
  }

  default void warning(Property at, String what, String advice) {
    add(Severity.WARNING, at, what, advice);
  }

  default void note(Property at, String what, String advice) {
    add(Severity.NOTE, at, what, advice);
  }
}
