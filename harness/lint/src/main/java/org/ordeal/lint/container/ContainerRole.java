package org.ordeal.lint.container;

import java.util.Locale;
import java.util.regex.Pattern;

/** The part that a container plays in a cluster. */
public enum ContainerRole {
  BROKER,
  NAMESERVER,
  CONTROLLER,
  PROXY,
  /** No server of a cluster: a tool, a client, or other software. */
  OTHER,
  /** Has an image of RocketMQ, and nothing says what it starts. */
  UNKNOWN;

  private static final Pattern OF_BROKER =
      Pattern.compile("^(?!.*(proxy|export|metric|(?<![a-z])log|init)).*broker");

  private static final Pattern OF_NAMESERVER =
      Pattern.compile("name-?(srv|serv)|(?<![a-z])ns(?![a-z])");

  private static final Pattern OF_OTHER =
      Pattern.compile(
          "dashboard|console|exporter|metric|consumer|producer"
              + "|(?<![a-z])(init|setup|topics?|(mq)?admin|tools?|client)(?![a-z])");

  /** Returns the role that the name of a container, a workload or an image suggests. */
  public static ContainerRole ofName(String name) {
    String words = name.toLowerCase(Locale.ROOT);
    if (OF_BROKER.matcher(words).find()) {
      return BROKER;
    } else if (OF_NAMESERVER.matcher(words).find()) {
      return NAMESERVER;
    } else if (words.contains("controller")) {
      return CONTROLLER;
    } else if (words.contains("proxy")) {
      return PROXY;
    }
    return OF_OTHER.matcher(words).find() ? OTHER : UNKNOWN;
  }

  /** Returns this role, or the other one if this is not known. */
  public ContainerRole or(ContainerRole other) {
    return this == UNKNOWN ? other : this;
  }
}
