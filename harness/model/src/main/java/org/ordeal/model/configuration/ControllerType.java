package org.ordeal.model.configuration;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Implementation of Raft by which controllers agree. */
public enum ControllerType {
  /** Apache's default. */
  DLEDGER("DLedger"),
  /** Since Apache RocketMQ 5.2.0. */
  JRAFT("jRaft");

  /** Name of the property that selects one. */
  public static final String KEY = "controllerType";

  private final String value;

  ControllerType(String value) {
    this.value = value;
  }

  /** Returns the type that controllers run: RocketMQ takes any unknown spelling for DLedger. */
  public static ControllerType of(Map<String, String> properties) {
    return named(properties.getOrDefault(KEY, "")).orElse(DLEDGER);
  }

  /** Returns the type that a value of the property names, in Apache's exact spelling. */
  public static Optional<ControllerType> named(String value) {
    return Arrays.stream(values()).filter(type -> type.value.equals(value)).findFirst();
  }
}
