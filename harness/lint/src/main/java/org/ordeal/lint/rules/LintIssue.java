package org.ordeal.lint.rules;

import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Secrets;

/**
 * A setting in a property file that will not work as its author expects.
 *
 * @param severity how bad
 * @param file the file as it was named
 * @param line line number from 1; 0 where the issue is that something is absent
 * @param key the key that it is about
 * @param what what will happen
 * @param advice what to do
 */
public record LintIssue(
    Severity severity, String file, int line, String key, String what, String advice) {

  /** Hides the quoted values of a secret key: issues reach logs and pages. */
  public LintIssue {
    if (Secrets.isSecret(key, what)) {
      what = what.replaceFirst("(?s)'.*'", "'" + Secrets.HIDDEN + "'");
    }
  }

  public enum Severity implements Labeled {
    /** The setting does not do what it says, or the process will not start. */
    ERROR,
    /** The setting does what it says, but probably not what was meant. */
    WARNING,
    /** The setting does what it says; for information only. */
    NOTE
  }

  /** Returns whether another issue is as severe, and about the same key of the same file. */
  public boolean repeats(LintIssue other) {
    return severity == other.severity && file.equals(other.file) && key.equals(other.key);
  }

  /** Returns the issue as one line, in the format of a compiler. */
  public String text() {
    return "%s%s: %s: %s: %s %s"
        .formatted(file, line == 0 ? "" : ":" + line, severity.label(), key, what, advice);
  }
}
