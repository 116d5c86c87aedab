package org.ordeal.history.text;

import java.util.List;

/** Counts in English sentences. */
public final class Plurals {

  private Plurals() {}

  /** Returns a count with a regular noun, such as "1 run" or "3 runs". */
  public static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Returns the words as in "a, b and c", or {@code none} if there are no words. */
  public static String listed(List<String> words, String conjunction, String none) {
    int last = words.size() - 1;
    return last < 1
        ? words.stream().findFirst().orElse(none)
        : String.join(", ", words.subList(0, last)) + " " + conjunction + " " + words.get(last);
  }
}
