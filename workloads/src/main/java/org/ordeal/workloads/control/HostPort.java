package org.ordeal.workloads.control;

import java.net.InetSocketAddress;

/** Socket addresses as text, {@code host:port}. */
public final class HostPort {

  private HostPort() {}

  /** Returns the numeric host of an address, and its port. */
  public static String text(InetSocketAddress address) {
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }

  /** Returns the address of a text; unresolved if its host is not known. */
  public static InetSocketAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }
}
