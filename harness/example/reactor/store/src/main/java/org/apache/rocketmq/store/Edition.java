package org.apache.rocketmq.store;

/** A harmless addition to Apache's store. */
public final class Edition {
  public static final String NAME = "example";

  private Edition() {}
}
