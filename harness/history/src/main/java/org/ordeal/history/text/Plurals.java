package org.ordeal.history.text;

/** Counts in English sentences. */
public final class Plurals {

  private Plurals() {}

  /** Returns a count with a regular noun, such as "1 run" or "3 runs". */
  public static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
