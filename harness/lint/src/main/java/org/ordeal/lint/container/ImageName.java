package org.ordeal.lint.container;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A container image, known by its name only. Facts about Apache's image come from the Dockerfiles
 * of apache/rocketmq-docker.
 *
 * @param name empty where it is not known
 */
public record ImageName(String name) {

  private static final Pattern VERSION =
      Pattern.compile(".*rocketmq[^/]*?(?<![\\d.])([45]\\.\\d{1,2}\\.\\d{1,2})[^/]*");

  private static final Pattern SAMPLE =
      Pattern.compile(
          ".*/conf/(?:broker.conf|2m-(?:2s-a?sync|noslave(?!.*-s))/(broker-[ab])(?:-s)?.properties)");

  public boolean isApaches() {
    return name.matches("(.*/)?(apache|apacherocketmq)/rocketmq([:@].*)?");
  }

  /** Returns whether its name mentions RocketMQ; it may still be a tool's or a client's. */
  public boolean isOfRocketmq() {
    return name.toLowerCase(Locale.ROOT).contains("rocketmq");
  }

  /** Returns whether it is probably a distribution of RocketMQ, with all its servers. */
  public boolean isOfServers() {
    return repository().matches("(?i).*rocketmq") || !version().isEmpty();
  }

  /**
   * Returns the role that its name suggests, as {@code rocketmq-broker} or {@code :broker-4.5.1}.
   */
  public ContainerRole role() {
    if (!isOfRocketmq() || repository().matches(".*-(operator|connect|mqtt|eventbridge).*")) {
      return ContainerRole.OTHER;
    }
    return ContainerRole.ofName(repository())
        .or(ContainerRole.ofName(name.substring(name.lastIndexOf('/') + 1)));
  }

  /** Returns the last part of its path, without tag and digest. */
  private String repository() {
    return name.substring(name.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
  }

  /** Returns the version of RocketMQ in it; empty where the name has none. */
  public String version() {
    Matcher version = VERSION.matcher(name);
    return version.matches() ? version.group(1) : "";
  }

  /** Returns the directory in which a command runs; empty where it is not known. */
  String workingDirectory() {
    return isApaches() && !version().isEmpty()
        ? "/home/rocketmq/rocketmq-%s/bin".formatted(version())
        : "";
  }

  /** Returns the home of a user (empty for the image's user), or an empty text if not known. */
  String homeOf(String user) {
    return switch (isApaches() ? user.replaceFirst(":.*", "") : "?") {
      case "", "3000", "rocketmq" -> "/home/rocketmq";
      case "0", "root" -> "/root";
      default -> "";
    };
  }

  /** Returns whether the image may have a file at an absolute path. */
  public boolean mayHave(String path) {
    String release = version().isEmpty() ? "[\\d.]+" : Pattern.quote(version());
    return !isApaches() || path.matches("/home/rocketmq/rocketmq-" + release + "/conf/.*");
  }

  /**
   * Returns the lines of the image's sample at a path, as far as they matter; empty if it has none.
   */
  public Optional<Map<String, String>> sample(String path) {
    Matcher sample = SAMPLE.matcher(path);
    if (!isApaches() || !mayHave(path) || !sample.matches()) {
      return Optional.empty();
    }
    String role =
        path.contains("-s.") ? "SLAVE" : path.contains("-sync/") ? "SYNC_MASTER" : "ASYNC_MASTER";
    String name = Objects.requireNonNullElse(sample.group(1), "broker-a");
    String id = role.equals("SLAVE") ? "1" : "0";
    return Optional.of(
        Map.of("brokerName", name, "brokerId", id, "brokerRole", role, "fileReservedTime", "48"));
  }
}
