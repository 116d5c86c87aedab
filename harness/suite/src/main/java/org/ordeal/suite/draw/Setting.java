package org.ordeal.suite.draw;

import java.util.List;

/**
 * A property of a build that a trial may set. Immutable.
 *
 * @param isSwitch false for a number
 * @param values at least one; none is the default
 */
public record Setting(String name, boolean isSwitch, List<String> values) {
  public Setting {
    values = List.copyOf(values);
  }
}
