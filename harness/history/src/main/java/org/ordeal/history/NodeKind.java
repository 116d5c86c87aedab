package org.ordeal.history;

import java.util.regex.Pattern;

/** The kinds of node in a cluster, and the names that the harness gives to such nodes. */
public enum NodeKind {
  /** Stores messages. */
  BROKER("n", "broker"),
  /** Answers where topics are. */
  NAMESERVER("ns", "NameServer"),
  /** Elects masters, in a process apart from the NameServers. */
  CONTROLLER("ctl", "controller"),
  /** Passes the requests of gRPC clients on to the brokers, and stores nothing. */
  PROXY("p", "proxy"),

  /** Sends and receives on behalf of the workload. */
  CLIENT("c", "client node");

  /** The zone of a node's logs. Apache's logback files fix GMT+8, and do not print it. */
  public static final String LOG_ZONE = "+08:00";

  private final String prefix;
  private final String text;
  private final Pattern names;

  NodeKind(String prefix, String text) {
    this.prefix = prefix;
    this.text = text;
    this.names = Pattern.compile(prefix + "\\d+");
  }

  /** Returns the name of the node of this kind with a number from 0, such as {@code ns1}. */
  public String node(int number) {
    return prefix + number;
  }

  /** Returns whether the harness gives this name to a node of this kind. */
  public boolean names(String node) {
    return names.matcher(node).matches();
  }

  /** Returns whether a name is known not to be a broker's; a live broker may have any name. */
  public static boolean isNoBroker(String node) {
    return NAMESERVER.names(node) || CONTROLLER.names(node) || isClientOfBrokers(node);
  }

  /** Returns whether a name is that of a node which only sends requests to the brokers. */
  public static boolean isClientOfBrokers(String node) {
    return CLIENT.names(node) || PROXY.names(node);
  }

  /** Returns whether such a node only sends requests: it neither stores nor elects. */
  public boolean isClientOfBrokers() {
    return this == CLIENT || this == PROXY;
  }

  /** Returns the number in a name that {@link #node} gave. */
  public int number(String node) {
    return Integer.parseInt(node.substring(prefix.length()));
  }

  /** Returns the kind as part of a sentence. */
  public String describe() {
    return text;
  }
}
