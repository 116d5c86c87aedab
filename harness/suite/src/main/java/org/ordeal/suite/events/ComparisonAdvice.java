package org.ordeal.suite.events;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.text.Plurals;
import org.ordeal.reports.Warmth;
import org.ordeal.reports.html.Figures;
import org.ordeal.suite.events.VariantFigures.EventLosses;

/**
 * The one sentence that ends a comparison. It rests on the measurements alone.
 *
 * <p>A variant is safer than another if it lost nothing under an event under which the other lost
 * too often for chance, or if its messages reach a disk clearly sooner. Amounts of losses decide
 * nothing: two runs of one cluster differ widely in them.
 *
 * @param ofFlushMode whether the variants are the two flush modes
 */
record ComparisonAdvice(
    List<VariantFigures> variants, List<TestEvent> events, boolean ofFlushMode) {

  /** Highest probability with which equal variants may seem to differ under one event. */
  private static final double CHANCE = 0.02;

  /** Exposures differ if one is so many times as long, and longer by so much. Less is noise. */
  private static final int EXPOSURE_FACTOR = 3;

  private static final long EXPOSURE_MARGIN_NANOS = 200_000_000;
  private static final double EXPOSURE_PERCENTILE = 90;

  /** Shares of exposed messages differ if one is at least this, and so many times the other. */
  private static final double MIN_SHARE = 0.05;

  private static final int SHARE_FACTOR = 20;

  /** Speeds that differ by less than this share count as equal. */
  private static final double SPEED_NOISE = 0.15;

  String sentence() {
    return choice() + violations() + ".";
  }

  /** Explains a failed verdict: the safer variant may still violate its stronger guarantee. */
  private String violations() {
    return variants.stream()
        .filter(one -> !one.violated().isEmpty())
        .collect(
            groupingBy(
                this::anomaliesByEvent,
                LinkedHashMap::new,
                mapping(VariantFigures::name, joining(" and "))))
        .entrySet()
        .stream()
        .map(same -> "; %s violated a guarantee (%s)".formatted(same.getValue(), same.getKey()))
        .collect(joining());
  }

  private String anomaliesByEvent(VariantFigures variant) {
    return events(variant.violated()::containsKey).stream()
        .map(
            event -> {
              Set<String> names = variant.violated().getOrDefault(event, Set.of());
              return event.title() + (names.isEmpty() ? "" : ": " + String.join(", ", names));
            })
        .collect(joining("; "));
  }

  private String choice() {
    List<TestEvent> judged = events(event -> all(one -> one.losses(event).trials() > 0));
    if (judged.isEmpty()) {
      return "No advice: no event has a result for every variant";
    }
    List<VariantFigures> unbeaten =
        variants.stream()
            .filter(one -> all(other -> !beats(other, one)))
            .sorted(Comparator.comparingLong(ComparisonAdvice::throughput).reversed())
            .toList();
    for (VariantFigures best : unbeaten) {
      for (VariantFigures other : variants) {
        if (beats(best, other)) {
          return "Use %s: %s%s; %s"
              .formatted(
                  best.name(),
                  advantage(best, other).orElseThrow(),
                  remaining(best),
                  cost(best, other));
        }
      }
    }
    for (VariantFigures one : variants) {
      for (VariantFigures other : variants) {
        if (advantage(one, other).isPresent() && advantage(other, one).isPresent()) {
          return "No variant is safer throughout: with %s, %s; with %s, %s"
              .formatted(
                  one.name(),
                  advantage(one, other).get(),
                  other.name(),
                  advantage(other, one).get());
        }
      }
    }
    return withoutDifference(judged);
  }

  private boolean beats(VariantFigures one, VariantFigures other) {
    return advantage(one, other).isPresent() && advantage(other, one).isEmpty();
  }

  /** Says in a clause why one variant is safer than another; empty if it is not. */
  private Optional<String> advantage(VariantFigures one, VariantFigures other) {
    List<TestEvent> kept = events(event -> keepsMore(one.losses(event), other.losses(event)));
    if (!kept.isEmpty()) {
      long lost = kept.stream().mapToLong(event -> other.losses(event).messages()).sum();
      return Optional.of(
          "it lost nothing where %s lost %s (%s)"
              .formatted(other.name(), Plurals.counted(lost, "message"), titles(kept)));
    }
    if (one.exposure().total() == 0 || other.exposure().total() == 0) {
      return Optional.empty();
    }
    // A few early acknowledgements of one variant and none of the other may be chance.
    if (other.exposedShare() >= MIN_SHARE
        && one.exposedShare() * SHARE_FACTOR <= other.exposedShare()) {
      return Optional.of(
          "%s got an OK before reaching a disk, against %s with %s"
              .formatted(
                  one.exposed() == 0 ? "no message" : share(one) + " of the messages",
                  share(other),
                  other.name()));
    }
    long own = exposureNanos(one);
    long others = exposureNanos(other);
    return others >= EXPOSURE_FACTOR * own && others - own >= EXPOSURE_MARGIN_NANOS
        ? Optional.of(
            "nine of ten messages were on a disk %s after their OK, where %s took %s"
                .formatted(Figures.duration(own), other.name(), Figures.duration(others)))
        : Optional.empty();
  }

  /** Fisher's exact test: how likely is it that all lossy trials fall to the other by chance? */
  private static boolean keepsMore(EventLosses one, EventLosses other) {
    double chance = 1;
    for (int i = 0; i < other.lossy(); i++) {
      chance *= (double) (other.trials() - i) / (one.trials() + other.trials() - i);
    }
    return one.lossy() == 0 && chance <= CHANCE;
  }

  private String withoutDifference(List<TestEvent> judged) {
    List<TestEvent> lossy = events(event -> all(one -> one.losses(event).lossy() > 0));
    if (ofFlushMode && all(one -> one.exposed() > 0)) {
      return "SYNC_FLUSH changes nothing here: in both modes, brokers say OK before a disk has the message%s"
          .formatted(
              lossy.isEmpty() ? "" : ", and both lost messages (%s)".formatted(titles(lossy)));
    }
    List<TestEvent> uneven =
        events(
            event ->
                judged.contains(event)
                    && !lossy.contains(event)
                    && !all(one -> one.losses(event).lossy() == 0));
    if (!uneven.isEmpty()) {
      return "No advice: only some variants lost messages (%s), but in too few trials to rule out chance"
          .formatted(titles(uneven));
    }
    if (judged.size() < events.size()) {
      return "No advice: some events have no result (%s), and the others show no difference"
          .formatted(titles(events(event -> !judged.contains(event))));
    }
    return "These trials show no difference in safety: %s%s"
        .formatted(
            lossy.isEmpty()
                ? "no variant lost a message"
                : "every variant lost messages (%s)".formatted(titles(lossy)),
            fastest());
  }

  private String remaining(VariantFigures best) {
    List<TestEvent> lossy = events(event -> best.losses(event).lossy() > 0);
    return lossy.isEmpty() ? "" : ", though it still lost some (%s)".formatted(titles(lossy));
  }

  private static String cost(VariantFigures best, VariantFigures other) {
    ClusterSpeed own = best.speed();
    ClusterSpeed others = other.speed();
    if (own == null || others == null) {
      return "its cost was not measured";
    }
    String speed =
        isNoise(own.medianNanos(), others.medianNanos())
                && isNoise(own.perSecond(), others.perSecond())
            ? "on this machine it is about as fast"
            : "on this machine it has %s times the median latency and %s times the throughput"
                .formatted(
                    ratio(own.medianNanos(), others.medianNanos()),
                    ratio(own.perSecond(), others.perSecond()));
    return speed + roughness(own, others);
  }

  private static boolean isNoise(long one, long other) {
    return Math.max(one, other) <= (1 + SPEED_NOISE) * Math.min(one, other);
  }

  private static String roughness(@Nullable ClusterSpeed one, @Nullable ClusterSpeed other) {
    return Stream.of(one, other).allMatch(speed -> speed != null && speed.warmth() == Warmth.STEADY)
        ? ""
        : " (no steady state)";
  }

  private String fastest() {
    List<VariantFigures> bySpeed =
        variants.stream()
            .sorted(Comparator.comparingLong(ComparisonAdvice::throughput).reversed())
            .toList();
    long second = throughput(bySpeed.get(1));
    return all(one -> one.speed() != null)
            && throughput(bySpeed.getFirst()) > (1 + SPEED_NOISE) * second
        ? "; %s had %s times the throughput of %s%s"
            .formatted(
                bySpeed.getFirst().name(),
                ratio(throughput(bySpeed.getFirst()), second),
                bySpeed.get(1).name(),
                roughness(bySpeed.getFirst().speed(), bySpeed.get(1).speed()))
        : "";
  }

  private static long throughput(VariantFigures variant) {
    return variant.speed() == null ? 0 : variant.speed().perSecond();
  }

  private static long exposureNanos(VariantFigures variant) {
    return variant.exposure().nanos().getValueAtPercentile(EXPOSURE_PERCENTILE);
  }

  /** Returns the share of the measured messages that were acknowledged before a disk had them. */
  static String share(VariantFigures variant) {
    long percent = Math.round(100 * variant.exposedShare());
    return (percent == 0 && variant.exposed() > 0 ? "under 1" : String.valueOf(percent)) + " %";
  }

  private static String ratio(long one, long other) {
    return String.format(Locale.ROOT, one < other ? "%.2f" : "%.1f", (double) one / other);
  }

  private boolean all(Predicate<VariantFigures> condition) {
    return variants.stream().allMatch(condition);
  }

  private List<TestEvent> events(Predicate<TestEvent> condition) {
    return events.stream().filter(condition).toList();
  }

  private static String titles(List<TestEvent> some) {
    return some.stream().map(TestEvent::title).collect(joining(", "));
  }
}
