package org.ordeal.lint.deployment;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.findings.KnownDefects;
import org.ordeal.findings.LossForecast;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.verdict.guarantee.FaultImpact;

/**
 * A broker that may acknowledge messages, and what it keeps of them. A run holds it to its whole
 * guarantee; {@link #forecast} also knows what the release breaks.
 *
 * @param configuration as the release reads the file
 * @param controllers the properties of the first NameServer and the first controller
 */
public record Master(
    PropertyLines file,
    Configuration configuration,
    SystemTraits system,
    Map<String, String> controllers) {

  /** The faults that a summary covers. */
  static final List<FaultImpact> FAULTS =
      List.of(
          FaultImpact.KILL_ONE,
          FaultImpact.POWER_ONE,
          FaultImpact.POWER_MANY,
          FaultImpact.DISK_LOST,
          FaultImpact.FAIL_OVER);

  /** Puts the master that guarantees least first. */
  static final Comparator<Master> BY_GUARANTEE =
      Comparator.<Master>comparingLong(
              master -> FAULTS.stream().filter(master.forecast()::keeps).count())
          .thenComparingLong(
              master -> Stream.of(FaultImpact.values()).filter(master::guarantees).count());

  /** Returns whether it has the topology of another master, and each of its guarantees. */
  boolean covers(Master other) {
    return configuration.topology() == other.configuration.topology()
        && (configuration.sync() || !other.configuration.sync())
        && Stream.of(FaultImpact.values()).filter(other::guarantees).allMatch(this::guarantees);
  }

  /** Returns whether the release has a known defect, by its id, in this configuration. */
  boolean has(String defectId) {
    return KnownDefects.named(defectId).orElseThrow().affects(system, configuration);
  }

  LossForecast forecast() {
    Map<String, String> settings = new TreeMap<>(configuration.properties());
    // Only controllers read this key, and they read none of the others that a guarantee depends on.
    settings.compute(Configuration.UNCLEAN_ELECTION, (key, _) -> controllers.get(key));
    return new LossForecast(
        system, new Configuration(configuration.topology(), configuration.flush(), settings));
  }

  private boolean guarantees(FaultImpact impact) {
    return forecast().guarantees(impact);
  }
}
