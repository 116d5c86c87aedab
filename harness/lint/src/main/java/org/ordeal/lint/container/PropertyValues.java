package org.ordeal.lint.container;

import java.util.regex.Pattern;

/** Kinds of values in property files, manifests and commands. */
public final class PropertyValues {

  /** Default port of a NameServer. */
  public static final int NAMESRV_PORT = 9876;

  /** Default port of a broker. */
  public static final int BROKER_PORT = 10911;

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$\\{|\\$\\(|\\{\\{|\\$[A-Za-z_]|<[^>]+>|@\\w+@|%\\w+%");

  private PropertyValues() {}

  /** Returns whether a template or a start script fills a value in before RocketMQ reads it. */
  public static boolean isPlaceholder(String value) {
    return PLACEHOLDER.matcher(value).find();
  }

  /** Returns whether a host is the machine itself. */
  public static boolean isLoopback(String host) {
    return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
  }
}
