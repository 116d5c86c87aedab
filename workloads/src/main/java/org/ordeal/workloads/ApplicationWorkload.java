package org.ordeal.workloads;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.control.Layout;

/**
 * Producers and consumers that use a set of features at once. {@code application} has them all; its
 * presets have one or a few.
 */
public sealed class ApplicationWorkload extends DescribedWorkload permits RehearsalWorkload {

  /** The name of the workload with every feature. */
  public static final String NAME = "application";

  /**
   * Option: sweeps before the first timer or half message of the largest size. The first sweep
   * follows the first recovery.
   */
  public static final String SWEEPS_BEFORE_LARGEST = "sweepsBeforeLargest";

  /** A message goes to ten groups. */
  private static final LoadDefaults OF_ALL = new LoadDefaults(20, 2, 1, 2, 4);

  private static final LoadDefaults OF_PRESET = new LoadDefaults(200, 2, 1, 4, 4);

  final Set<Feature> features;

  ApplicationWorkload(
      String name, String description, LoadDefaults defaults, Set<Feature> features) {
    super(
        name,
        description,
        defaults,
        Stream.of(
                features.stream().sorted().map(Feature::check),
                features.stream().filter(f -> !f.type().isHeld()).map(_ -> Feature.SENDS.check()),
                Stream.of("availability"))
            .flatMap(names -> names)
            .distinct()
            .toList());
    this.features = EnumSet.copyOf(features);
  }

  /** Returns {@code application} with some of its features. */
  public static ApplicationWorkload of(Set<Feature> features) {
    return new ApplicationWorkload(
        NAME,
        "Uses everything at once: sends of every kind, and consumer groups that filter, fail,"
            + " rebalance and are reset. Each group gets all of its messages.",
        OF_ALL,
        features);
  }

  @Override
  public Workload with(Set<Feature> some) {
    return of(some);
  }

  /** Returns {@code application} and its presets. */
  static List<Workload> all() {
    return List.of(
        of(EnumSet.allOf(Feature.class)),
        preset(
            "batch",
            "Sends batches of up to 16 messages: an acknowledged batch is stored completely, in order, at consecutive offsets.",
            Feature.BATCHES),
        preset(
            "delay",
            "Sends messages with a delay of 1, 5 or 10 s: each is delivered after its delay, at most 15 s late.",
            Feature.DELAY_LEVELS),
        preset(
            "timers",
            "Sends messages with any delay from 1 to 10 s: each is delivered after its delay, at most 15 s late.",
            Feature.TIMERS),
        preset(
            "transactions",
            "Sends transactional messages that are committed, rolled back or left open until the broker asks: only committed messages are delivered, and all of them.",
            Feature.TRANSACTIONS),
        preset(
            "orderly",
            "Sends, and consumes in order with a changing group: each queue has one consumer at a time, and each sharding key is delivered in order.",
            Feature.FIFO),
        preset(
            "pop",
            "Sends, and pops with several consumers from each queue: a message is hidden while one has it, and comes again until it is acknowledged.",
            Feature.SENDS,
            Feature.POP,
            Feature.INVISIBLE_TIME),
        preset(
            "queue",
            "Sends, and consumes each queue with committed offsets: every acknowledged message is delivered at least once, in order.",
            Feature.SENDS,
            Feature.OFFSETS),
        preset(
            "churn",
            "Creates and deletes topics and consumer groups during the load: each exists until it is deleted, also after a change of leader.",
            Feature.SENDS,
            Feature.CHURN));
  }

  private static Workload preset(String name, String description, Feature... features) {
    return new ApplicationWorkload(name, description, OF_PRESET, EnumSet.copyOf(List.of(features)));
  }

  /** Returns whether settings differ from those that the checks of a feature rest on. */
  public static boolean contradicts(Map<String, String> given, Feature feature) {
    return needs(feature).entrySet().stream()
        .anyMatch(
            need -> !given.getOrDefault(need.getKey(), need.getValue()).equals(need.getValue()));
  }

  /** Returns the broker properties that the checks of a feature rest on. */
  public static Map<String, String> needs(Feature feature) {
    return switch (feature) {
      case DELAY_LEVELS, RETRIES -> HarnessSetting.DELAY_LEVELS.settings();
      case TRANSACTIONS -> HarnessSetting.TRANSACTIONS.settings();
      case SQL_FILTERS -> HarnessSetting.SQL_FILTERS.settings();
      case LIMITS -> HarnessSetting.MESSAGE_SIZE.settings();
      case RECALLS -> HarnessSetting.RECALLS.settings();
      default -> Map.of();
    };
  }

  @Override
  public List<String> features() {
    return defaults().equals(OF_PRESET)
        ? List.of()
        : features.stream().map(Feature::label).toList();
  }

  @Override
  public Map<String, String> brokerProperties() {
    Map<String, String> properties = new TreeMap<>();
    features.forEach(feature -> properties.putAll(needs(feature)));
    return properties;
  }

  @Override
  public Layout layout(Layout normal) {
    List<String> topics =
        features.stream()
            .map(Feature::type)
            .distinct()
            .sorted()
            .flatMap(type -> normal.topics().stream().map(type::topic))
            .toList();
    return new Layout(topics, normal.groups(), normal.queuesPerGroup());
  }

  @Override
  public boolean needsTimers() {
    return features.stream().anyMatch(Feature::needsTimers);
  }

  /**
   * Only groups without faults show late messages and needless repeats; a long poll lasts 15 s.
   * Offsets count as written 10 s after their commit.
   */
  @Override
  public Duration beforeFaults() {
    return Duration.ofSeconds(name().equals(NAME) || features.contains(Feature.OFFSETS) ? 15 : 0);
  }

  @Override
  public boolean holdsMessages() {
    return !EnumSet.of(Feature.SENDS, Feature.BATCHES, Feature.CHURN, Feature.OFFSETS)
        .containsAll(features);
  }

  @Override
  public boolean speaksGrpc() {
    return !features().isEmpty() || features.stream().allMatch(Feature::worksWithGrpc);
  }

  @Override
  public ClientProgram program(ClientEnvironment environment) {
    return new ApplicationProgram(environment, features);
  }
}
