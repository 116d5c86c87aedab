package org.ordeal.checks;

/** A check that gives its name and its description to the constructor. */
public abstract class DescribedCheck implements HistoryCheck {

  private final String name;
  private final String description;

  protected DescribedCheck(String name, String description) {
    this.name = name;
    this.description = description;
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String description() {
    return description;
  }
}
