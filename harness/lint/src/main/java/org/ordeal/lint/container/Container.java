package org.ordeal.lint.container;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A container as a manifest or a Compose file declares it. An empty text or list leaves the choice
 * to the image. Immutable.
 *
 * @param entryPoint what replaces the entry point of the image
 * @param environment variables; a value from elsewhere is a placeholder
 * @param hasMoreVariables whether it gets further variables from a file or a ConfigMap
 */
public record Container(
    ImageName image,
    List<String> entryPoint,
    List<String> arguments,
    Map<String, String> environment,
    boolean hasMoreVariables,
    String workingDirectory,
    String user) {

  /** Matches the script, but not a host such as {@code rmqbroker} or {@code mqbroker:10911}. */
  private static final Pattern MQBROKER =
      Pattern.compile("(?<![\\w.-])mqbroker(?![\\w:.-])|\\.BrokerStartup\\b");

  private static final Pattern MQNAMESRV =
      Pattern.compile("(?<![\\w.-])mqnamesrv(?![\\w:.-])|\\.NamesrvStartup\\b|^nameserver$");

  private static final Pattern MQCONTROLLER =
      Pattern.compile("(?<![\\w.-])mqcontroller(?![\\w:.-])|^controller$");

  private static final Pattern START_SCRIPT = Pattern.compile("(start|entrypoint|run)[\\w-]*\\.sh");

  private static final Pattern PROXY =
      Pattern.compile("(?<![\\w.-])(mqproxy|--enable-proxy)(?![\\w:.-])|^proxy$");

  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(
          "\\b(mq(admin|proxy|namesrv|controller)|chown|chmod)\\b|^(nameserver|controller)$");

  public Container {
    entryPoint = List.copyOf(entryPoint);
    arguments = List.copyOf(arguments);
    environment = Map.copyOf(environment);
  }

  /** Returns the entry point and the arguments. */
  public Stream<String> command() {
    return Stream.concat(entryPoint.stream(), arguments.stream());
  }

  /** Returns whether its command starts a broker, whatever else it does. */
  public boolean runsBroker() {
    return command().anyMatch(MQBROKER.asPredicate())
        || (image.isApaches() && command().limit(1).anyMatch("broker"::equals));
  }

  /** Returns whether its command starts a proxy, alone or in a broker. */
  public boolean runsProxy() {
    return command().anyMatch(PROXY.asPredicate());
  }

  /** Returns whether one of some mounted files is a script that its image may call. */
  public boolean mayRunAny(Stream<String> paths) {
    return !image.isApaches() && paths.anyMatch(path -> path.endsWith(".sh"));
  }

  /** Returns whether its command names another program, and no broker. */
  public boolean runsOther() {
    return !runsBroker() && command().anyMatch(OTHER_PROGRAM.asPredicate());
  }

  /** Returns whether its name is that of a broker, and its command does not contradict that. */
  public boolean mayBeBroker(String name) {
    return ContainerRole.ofName(name) == ContainerRole.BROKER && !runsOther();
  }

  /**
   * Infers what it starts: from its command, or else from names.
   *
   * @param names its own name, and then that of its workload
   */
  public ContainerRole role(String... names) {
    if (runsBroker()) {
      return ContainerRole.BROKER;
    } else if (command().anyMatch(MQNAMESRV.asPredicate())) {
      return ContainerRole.NAMESERVER;
    } else if (!image.isOfRocketmq()) {
      return ContainerRole.OTHER;
    } else if (command().anyMatch(MQCONTROLLER.asPredicate())) {
      return ContainerRole.CONTROLLER;
    } else if (runsProxy()) {
      return ContainerRole.PROXY;
    } else if (isChore() || image.role() == ContainerRole.OTHER) {
      return ContainerRole.OTHER;
    }
    return Stream.concat(Stream.of(environment.getOrDefault("NODE_ROLE", "")), Stream.of(names))
        .map(ContainerRole::ofName)
        .reduce(ContainerRole.UNKNOWN, ContainerRole::or)
        .or(image.role());
  }

  /** Returns whether it only runs a tool, or waits for someone who does. */
  private boolean isChore() {
    return (runsOther() && command().noneMatch(START_SCRIPT.asPredicate()))
        || command().limit(1).anyMatch(program -> program.matches("sleep|tail|true"));
  }
}
