package org.ordeal.suite.matrix;

import java.util.Arrays;
import java.util.List;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

/**
 * One configuration under one fault.
 *
 * @param fault what is injected, as {@code --faults} takes it; {@code +} joins faults that go
 *     together
 */
public record MatrixCell(Topology topology, Flush flush, String fault) {

  /** The default columns. */
  public static final List<String> FAULTS =
      List.of(
          "kill:one",
          "kill:all",
          "power-loss:one",
          "power-loss:majority",
          "power-loss:all",
          "power-loss:all+slow-fsync",
          "disk-stall",
          "disk-error",
          "disk-full",
          "disk-nearly-full");

  /** Returns the faults that are injected together, as {@code --faults} takes them. */
  public List<String> faultArgs() {
    return Arrays.asList(fault.split("\\+"));
  }

  @Override
  public String toString() {
    return "%s, %s, %s".formatted(topology, flush, fault);
  }
}
