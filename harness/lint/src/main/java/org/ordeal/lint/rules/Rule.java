package org.ordeal.lint.rules;

import java.util.List;
import java.util.function.Consumer;
import org.ordeal.lint.deployment.PropertyLines;

/** Looks at the property files of one cluster. Implementations are stateless. */
public interface Rule {

  /**
   * Looks for one kind of mistake.
   *
   * @param files all files that were named; most rules look at each by itself
   * @param report takes what is found
   */
  void check(List<PropertyLines> files, Consumer<Finding> report);
}
