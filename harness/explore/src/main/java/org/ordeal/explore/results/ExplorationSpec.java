package org.ordeal.explore.results;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.check.Ledger.RequestType;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.history.AnomalyKind;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;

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

  /** Returns the same request for another build. */
  public ExplorationSpec on(String other) {
    return new ExplorationSpec(other, configuration, metadata, require, time, seed);
  }

  /** Returns the same request with other properties. */
  public ExplorationSpec with(Map<String, String> properties) {
    Configuration other =
        new Configuration(configuration.topology(), configuration.flush(), properties);
    return new ExplorationSpec(system, other, metadata, require, time, seed);
  }

  /**
   * Returns whether the broker must have the feature whose absence shows as an anomaly. Apache
   * RocketMQ and the reference broker owe every feature that no setting turns off.
   */
  public boolean owes(AnomalyKind absence) {
    return switch (absence) {
      case NOT_FOUND_BY_KEY -> owes(RequestType.SEND) && !isOff("messageIndexEnable");
      case EARLY_DELIVERY -> owes(RequestType.TIMER);
      default -> owes(RequestType.SEND);
    };
  }

  /** Returns whether the broker must accept a kind of request. */
  public boolean owes(RequestType request) {
    SystemTraits traits = Systems.traits(system);
    return Set.of(Lineage.APACHE, Lineage.REFERENCE).contains(traits.lineage())
        && switch (request) {
          case TIMER, POP -> !isOff("timerWheelEnable") && !traits.release().startsWith("4.");
          case HALF, COMMIT, ROLLBACK -> !configuration.on("rejectTransactionMessage");
          case SEND, DELAY, OFFSET, TOPIC -> true;
        };
  }

  private boolean isOff(String property) {
    return configuration.properties().containsKey(property) && !configuration.on(property);
  }

  /**
   * Returns the failures of a broker that lacks features.
   *
   * @param shown selects the anomalies that it showed without a crash
   * @param refused selects the kinds of request of which it accepted none
   */
  public List<FailureGroup> missingFeatures(
      Predicate<AnomalyKind> shown, Predicate<RequestType> refused) {
    String owed = "No setting turns this feature off.";
    return Stream.concat(
            Stream.of(AnomalyKind.values())
                .filter(shown)
                .filter(this::owes)
                .map(kind -> new ImageAnomaly(kind, owed)),
            Stream.of(RequestType.values())
                .filter(refused)
                .filter(this::owes)
                .map(
                    type ->
                        new ImageAnomaly(
                            AnomalyKind.NOT_SERVING,
                            "The broker refused every request of the kind %s. %s"
                                .formatted(type, owed))))
        .map(anomaly -> FailureGroup.withoutCrash(anomaly, null))
        .toList();
  }
}
