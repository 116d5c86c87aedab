package org.ordeal.faults;

import java.util.List;
import java.util.Map;
import org.ordeal.history.FaultTraits;

/**
 * A fault that gives its name, its description, its traits and its attributes to the constructor.
 */
public abstract class DescribedFault implements Fault {

  private final String name;
  private final String description;
  private final FaultTraits traits;
  private final List<Attribute> attributes;

  /** Makes one; override {@link #traits} where attributes add to them. */
  protected DescribedFault(
      String name, String description, FaultTraits traits, Attribute... attributes) {
    this.name = name;
    this.description = description;
    this.traits = traits;
    this.attributes = List.of(attributes);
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
  public FaultTraits traits(Map<String, Object> attributes) {
    return traits;
  }

  @Override
  public List<Attribute> attributes() {
    return attributes;
  }
}
