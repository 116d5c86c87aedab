package org.ordeal.checks;

import static java.util.stream.Collectors.toMap;

import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** The checks that are on the class path, by name. */
public final class HistoryChecks {

  private HistoryChecks() {}

  /**
   * Finds them all.
   *
   * @throws IllegalStateException if two of them have the same name
   */
  public static Map<String, HistoryCheck> byName() {
    var checks = ServiceLoader.load(HistoryCheck.class).stream().map(ServiceLoader.Provider::get);
    return new TreeMap<>(checks.collect(toMap(HistoryCheck::name, check -> check)));
  }
}
