package org.ordeal.faults.toxiproxy.link;

import java.util.Optional;
import java.util.stream.Stream;

/** Which way bytes flow through a proxy. */
public enum Direction {
  /** From the one who connected to the proxy towards the proxy's upstream. */
  UPSTREAM,
  /** From the proxy's upstream back to the one who connected. */
  DOWNSTREAM;

  /** The direction that a toxic's {@code stream} names, in any case of letters. */
  public static Optional<Direction> parse(String stream) {
    return Stream.of(values()).filter(each -> each.label().equalsIgnoreCase(stream)).findFirst();
  }

  /** As it is written in JSON and in metrics. */
  public String label() {
    return this == UPSTREAM ? "upstream" : "downstream";
  }
}
