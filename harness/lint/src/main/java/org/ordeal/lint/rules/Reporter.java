package org.ordeal.lint.rules;

import org.ordeal.lint.deployment.PropertyLines.Entry;
import org.ordeal.lint.rules.Finding.Severity;

/** Receives the findings of rules. The parameters are those of a {@link Finding}. */
public interface Reporter {

  void add(Finding finding);

  default void add(Severity severity, Entry at, String what, String advice) {
    add(new Finding(severity, at.file(), at.line(), at.key(), what, advice));
  }

  default void error(Entry at, String what, String advice) {
    add(Severity.ERROR, at, what, advice);
  }

  default void warning(Entry at, String what, String advice) {
    add(Severity.WARNING, at, what, advice);
  }

  default void note(Entry at, String what, String advice) {
    add(Severity.NOTE, at, what, advice);
  }
}
