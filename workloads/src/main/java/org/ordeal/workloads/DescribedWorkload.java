package org.ordeal.workloads;

import java.util.List;

/** A workload that gives its name, description, defaults and checks to the constructor. */
abstract class DescribedWorkload implements Workload {

  private final String name;
  private final String description;
  private final LoadDefaults defaults;
  private final List<String> checks;

  DescribedWorkload(String name, String description, LoadDefaults defaults, List<String> checks) {
    this.name = name;
    this.description = description;
    this.defaults = defaults;
    this.checks = checks;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String description() {
    return description;
  }

  @Override
  public final LoadDefaults defaults() {
    return defaults;
  }

  @Override
  public final List<String> checks() {
    return checks;
  }

  @Override
  public boolean needsTimers() {
    return false;
  }
}
