package org.ordeal.campaigns.matrix;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;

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
  public List<String> words() {
    return Arrays.asList(fault.split("\\+"));
  }

  /** Returns whether its brokers run on fault disks. */
  public boolean needsFaultDisks() {
    return FaultRequest.parse(words()).stream()
        .anyMatch(
            request ->
                FaultRegistry.all().stream()
                    .filter(known -> known.name().equals(request.fault()))
                    .anyMatch(
                        known ->
                            known.needs(request.attributes()).contains(FaultRequirement.DISK)));
  }

  /** Returns a file name for a seed of this cell in a configuration, and for no other run. */
  String fileName(String configuration, long seed) {
    // Attributes may have characters that are unsafe in file names; the hash covers them.
    String hash = fault.matches("[a-z0-9:+-]*") ? "" : "-%08x".formatted(fault.hashCode());
    return "%s-%s-%s%s-%d-%08x.json"
        .formatted(
            topology,
            flush,
            fault.replaceAll("[^a-z0-9]+", "-"),
            hash,
            seed,
            configuration.hashCode())
        .toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return "%s, %s, %s".formatted(topology, flush, fault);
  }
}
