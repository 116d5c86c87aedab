package org.ordeal.explore.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * The result of recovering one image. Immutable.
 *
 * @param findings at most one of each anomaly that is waived, and one that is not
 * @param obligations how the acknowledgements before the crash ended
 */
public record ImageResult(List<ImageAnomaly> findings, Obligations obligations) {

  public ImageResult {
    findings = List.copyOf(findings);
  }

  /** Returns the outcome of a broker that could not be asked. */
  public static ImageResult failure(AnomalyKind kind, String example) {
    return failure(kind, example, AnomalyDetails.NONE);
  }

  /** Returns the same with the details of its end. */
  public static ImageResult failure(AnomalyKind kind, String example, AnomalyDetails details) {
    return new ImageResult(
        List.of(new ImageAnomaly(kind, false, example, -1, details)), Obligations.NONE);
  }

  /** Returns its finding that resembles another one. */
  public Optional<ImageAnomaly> like(ImageAnomaly other) {
    return findings.stream().filter(other::resembles).findFirst();
  }

  /** Returns whether it has no finding but waived ones. */
  public boolean passed() {
    return findings.stream().allMatch(ImageAnomaly::waived);
  }

  /**
   * Returns the anomalies of a broker without a crash that only mean that it lacks a feature: it
   * takes timers or half messages for plain ones, or finds no message at all by its key.
   */
  public Set<AnomalyKind> lackingFeatures() {
    boolean noKeys =
        obligations
                .only(count -> count.kind() == Obligations.Category.SEND)
                .count(Obligations.ObligationState.MET)
            == 0;
    return findings.stream()
        .map(ImageAnomaly::kind)
        .filter(
            kind ->
                kind == AnomalyKind.EARLY_DELIVERY
                    || kind == AnomalyKind.UNCOMMITTED_VISIBLE
                    || (kind == AnomalyKind.NOT_FOUND_BY_KEY && noKeys))
        .collect(Collectors.toSet());
  }
}
