package org.ordeal.lint.deployment;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.findings.KnownDefects;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.verdict.guarantee.FaultImpact;
import org.ordeal.verdict.guarantee.Guarantees;

/**
 * A broker that may acknowledge messages, and what it keeps of them. A run holds it to its whole
 * guarantee; {@link #keeps} leaves out what the release is known to break.
 *
 * @param configuration as the release reads the file
 * @param controllers the properties of the first NameServer and the first controller
 */
public record Master(
    PropertyLines file,
    Configuration configuration,
    SystemTraits system,
    Map<String, String> controllers) {

  /** The faults that a summary covers, with the words for each. */
  static final Map<FaultImpact, String> CIRCUMSTANCES =
      Collections.unmodifiableMap(
          new TreeMap<>(
              Map.of(
                  FaultImpact.KILL_ONE, "one broker is killed",
                  FaultImpact.POWER_ONE, "one machine loses power",
                  FaultImpact.POWER_MANY, "all machines lose power at once")));

  /** Puts the master that guarantees least first. */
  static final Comparator<Master> BY_GUARANTEE =
      Comparator.<Master>comparingLong(
              master -> CIRCUMSTANCES.keySet().stream().filter(master::keeps).count())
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

  /** Returns whether SYNC_FLUSH would change nothing, as in Apache's DLedger mode. */
  boolean ignoresFlushMode() {
    Configuration synced =
        new Configuration(configuration.topology(), Flush.SYNC, configuration.properties());
    return KnownDefects.named("dledger-unsynced").orElseThrow().affects(system, synced);
  }

  /** Returns whether a fault costs no acknowledged message. */
  boolean keeps(FaultImpact impact) {
    return guarantees(impact) && KnownDefects.losing(system, configuration, impact).isEmpty();
  }

  private boolean guarantees(FaultImpact impact) {
    Flush flush = has("dledger-unsynced") ? Flush.ASYNC : configuration.flush();
    Map<String, String> settings = new TreeMap<>(configuration.properties());
    // Only controllers read this key, and they read none of the others that a guarantee depends on.
    settings.compute(Configuration.UNCLEAN_ELECTION, (key, _) -> controllers.get(key));
    return Guarantees.of(new Configuration(configuration.topology(), flush, settings), impact)
        .keeps();
  }
}
