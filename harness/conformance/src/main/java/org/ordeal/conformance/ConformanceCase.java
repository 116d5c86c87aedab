package org.ordeal.conformance;

import java.util.List;

/**
 * One case: what it shows, and the requests that show it.
 *
 * @param area the area it belongs to, such as {@code sending}
 * @param name unique within its area
 * @param shows one sentence that the documentation has too
 * @param given steps that must succeed and are not compared
 * @param steps what is compared
 */
public record ConformanceCase(
    String area, String name, String shows, List<Step> given, List<Step> steps) {

  public ConformanceCase {
    given = List.copyOf(given);
    steps = List.copyOf(steps);
  }

  /** Returns its area and name, such as {@code sending/first-message}. */
  public String id() {
    return area + "/" + name;
  }
}
