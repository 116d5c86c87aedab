package org.ordeal.explore.results;

import java.time.Duration;
import java.util.Map;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;

/**
 * The request for an exploration.
 *
 * @param system as on the command line
 * @param configuration of the group whose member is explored, with the user's properties
 * @param metadata the rules of the disk for names and sizes
 * @param time for trying images; recording comes before it, and confirming may take longer
 */
public record ExplorationSpec(
    String system,
    Configuration configuration,
    MetadataMode metadata,
    Requirement require,
    Duration time,
    long seed) {

  /** Returns the same request with other properties. */
  public ExplorationSpec with(Map<String, String> properties) {
    Configuration other =
        new Configuration(configuration.topology(), configuration.flush(), properties);
    return new ExplorationSpec(system, other, metadata, require, time, seed);
  }
}
