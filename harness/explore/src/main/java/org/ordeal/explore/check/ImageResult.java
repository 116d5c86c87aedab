package org.ordeal.explore.check;

import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.Obligations.ObligationState.SATISFIED;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;

/**
 * The result of recovering one image. Immutable.
 *
 * @param obligations how the acknowledgements before the crash ended
 */
public record ImageResult(
    @JsonProperty("findings") List<ImageAnomaly> anomalies, Obligations obligations) {

  public ImageResult {
    anomalies = List.copyOf(anomalies);
  }

  /** Returns the outcome of a broker that could not be asked. */
  public static ImageResult failure(AnomalyKind kind, String example) {
    return new ImageResult(List.of(new ImageAnomaly(kind, example)), Obligations.NONE);
  }

  /** Returns its anomaly that resembles another one. */
  public Optional<ImageAnomaly> like(ImageAnomaly other) {
    return anomalies.stream().filter(other::resembles).findFirst();
  }

  /** Returns one of each set of resembling anomalies, without those that may follow from others. */
  public List<ImageAnomaly> independent() {
    return anomalies.stream()
        .filter(anomaly -> anomalies.stream().noneMatch(anomaly::mayFollowFrom))
        .flatMap(anomaly -> like(anomaly).stream())
        .distinct()
        .toList();
  }

  /** Returns whether it has no anomaly but waived ones. */
  public boolean passed() {
    return anomalies.stream().allMatch(ImageAnomaly::waived);
  }

  /**
   * Returns the anomalies of a broker without a crash that only mean that it lacks a feature: it
   * takes timers or half messages for plain ones, or finds no message at all by its key.
   */
  public Set<AnomalyKind> lackingFeatures() {
    boolean noKeys = obligations.only(count -> count.kind() == Category.SEND).count(SATISFIED) == 0;
    return anomalies.stream()
        .map(ImageAnomaly::kind)
        .filter(
            kind ->
                kind == AnomalyKind.EARLY_DELIVERY
                    || kind == AnomalyKind.UNCOMMITTED_VISIBLE
                    || (kind == AnomalyKind.NOT_FOUND_BY_KEY && noKeys))
        .collect(toSet());
  }
}
