package org.ordeal.model.run;

/** Quotes the words of commands that are printed for a user to paste. */
public final class ShellWords {
  private ShellWords() {}

  /** Returns a word that a POSIX shell reads as exactly this text. */
  public static String quoted(String text) {
    return text.matches("[\\w./:=,+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
