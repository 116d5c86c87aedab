package org.ordeal.history.messages;

import static java.util.stream.Collectors.groupingBy;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.ordeal.history.text.Labeled;

/**
 * Repeats and waits of deliveries, by fault and consumer group. RocketMQ delivers at least once and
 * has no deadline, so these figures decide no verdict. A policy may limit them. Immutable.
 */
public record DeliveryFigures(List<GroupFigures> rows) {
  /** The figures of a run in which nothing was delivered. */
  public static final DeliveryFigures NONE = new DeliveryFigures(List.of());

  /** Deliveries from which the figures of a single fault are more than chance. */
  private static final int MIN_DELIVERIES = 20;

  /** A number that a policy can limit. For each, less is better. */
  public enum Figure implements Labeled {
    /** The share of repeats among all deliveries, in percent. */
    REPEATS("%.1f %%"),
    /** The same for {@linkplain GroupFigures#fresh fresh} messages. */
    FRESH_REPEATS("%.1f %%"),
    /** First deliveries and repeats, divided by first deliveries. */
    DELIVERIES_PER_MESSAGE("%.2f"),
    /** The 99th percentile of the time to the first delivery, in milliseconds. */
    WAIT("%.0f ms"),
    /** The same for {@linkplain GroupFigures#fresh fresh} messages. */
    FRESH_WAIT("%.0f ms");

    private final String format;

    Figure(String format) {
      this.format = format;
    }

    /** Returns a value with its unit. */
    public String format(double value) {
      return String.format(Locale.ROOT, format, value);
    }

    private DeliverySample sample(GroupFigures row) {
      return this == FRESH_REPEATS || this == FRESH_WAIT ? row.fresh : row.all;
    }

    private double of(DeliverySample sample) {
      return switch (this) {
        case REPEATS, FRESH_REPEATS -> sample.repeatPercent();
        case DELIVERIES_PER_MESSAGE -> sample.perMessage();
        case WAIT, FRESH_WAIT -> sample.waits().getValueAtPercentile(99) / 1e6;
      };
    }
  }

  /**
   * The deliveries to one group, from the start of a fault to the start of the next fault.
   *
   * @param fault position among the faults of the results; -1 for the time before the first
   * @param group empty for the arrival of delayed and transactional messages in their queues
   * @param fresh those with no fault active from the send to the delivery; none for a group whose
   *     members come and go
   */
  public record GroupFigures(int fault, String group, DeliverySample all, DeliverySample fresh) {}

  /**
   * Some deliveries.
   *
   * @param messages first deliveries
   * @param repeats further deliveries for which no consumer had asked by a failure or a reset
   * @param encoded the compressed HdrHistogram of {@link #waits}, in Base64
   */
  public record DeliverySample(long messages, long repeats, String encoded) {
    /** Encodes a histogram that has the wait of each first delivery, in nanoseconds. */
    public static DeliverySample of(Histogram waits, long repeats) {
      return new DeliverySample(waits.getTotalCount(), repeats, EncodedHistograms.encode(waits));
    }

    /**
     * Returns a new histogram of the nanoseconds from a message's due time to its first delivery.
     *
     * @throws IllegalArgumentException if the stored form is corrupt
     */
    public Histogram waits() {
      return EncodedHistograms.decode(encoded);
    }

    /** Returns the number of first deliveries and repeats. */
    public long deliveries() {
      return messages + repeats;
    }

    /** Returns the share of repeats among the deliveries, from 0 to 100. */
    public double repeatPercent() {
      return 100.0 * repeats / Math.max(1, deliveries());
    }

    /** Returns the number of deliveries for each message. */
    public double perMessage() {
      return (double) deliveries() / Math.max(1, messages);
    }

    private static DeliverySample sum(
        List<GroupFigures> rows, Function<GroupFigures, DeliverySample> part) {
      Histogram waits = new Histogram(2);
      rows.forEach(row -> waits.add(part.apply(row).waits()));
      return of(waits, rows.stream().map(part).mapToLong(DeliverySample::repeats).sum());
    }
  }

  public DeliveryFigures {
    rows = List.copyOf(rows);
  }

  /**
   * Returns the highest value of any group: in all, or under one fault with at least 20 deliveries.
   * Deliveries per message count only in all, since a fault repeats the messages of earlier times.
   * Empty if nothing was measured.
   */
  public OptionalDouble worst(Figure figure) {
    Stream<DeliverySample> ofGroups =
        rows.stream().collect(groupingBy(GroupFigures::group)).values().stream()
            .map(own -> DeliverySample.sum(own, figure::sample))
            .filter(sum -> sum.deliveries() > 0);
    Stream<DeliverySample> ofFaults =
        rows.stream()
            .map(figure::sample)
            .filter(
                one ->
                    figure != Figure.DELIVERIES_PER_MESSAGE && one.deliveries() >= MIN_DELIVERIES);
    return Stream.concat(ofGroups, ofFaults).mapToDouble(figure::of).max();
  }

  /** Returns the sum of all rows. */
  public DeliverySample all() {
    return DeliverySample.sum(rows, GroupFigures::all);
  }

  /** Returns the sum of the fresh deliveries of all rows. */
  public DeliverySample fresh() {
    return DeliverySample.sum(rows, GroupFigures::fresh);
  }

  /** Returns the positions of the faults that have rows, in order. */
  public List<Integer> faults() {
    return rows.stream().map(GroupFigures::fault).distinct().sorted().toList();
  }

  /** Returns the rows of some consecutive faults, whose positions then count from 0. */
  public DeliveryFigures ofFaults(int first, int count) {
    return new DeliveryFigures(
        rows.stream()
            .filter(row -> first <= row.fault && row.fault < first + count)
            .map(row -> new GroupFigures(row.fault - first, row.group, row.all, row.fresh))
            .toList());
  }
}
