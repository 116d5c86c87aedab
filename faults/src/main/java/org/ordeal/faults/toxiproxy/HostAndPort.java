package org.ordeal.faults.toxiproxy;

import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code host:port} in a request, such as {@code [::1]:80} or {@code :80}.
 *
 * @param host the host as it was written; empty stands for every address of the machine
 * @param port 0 to 65535; 0 lets the system choose
 */
record HostAndPort(String host, int port) {

  private static final Pattern FORM = Pattern.compile("(?:\\[([^\\]]+)]|([^:\\[\\]]*)):(\\d{0,5})");

  /**
   * Reads an address; an empty text stands for any port on every address.
   *
   * @throws ApiException where it is none
   */
  static HostAndPort parse(String address) throws ApiException {
    Matcher parts = FORM.matcher(address.isEmpty() ? ":" : address);
    int port = parts.matches() ? Integer.parseInt("0" + parts.group(3)) : -1;
    if (port < 0 || port > 65_535) {
      throw ApiException.internal("'%s' is no address of the form HOST:PORT".formatted(address));
    }
    return new HostAndPort(Objects.requireNonNullElse(parts.group(1), parts.group(2)), port);
  }

  /** Returns the addresses of the host, best first; none where it stands for every address. */
  InetAddress[] lookUp() throws ApiException {
    if (host.isEmpty()) {
      return new InetAddress[0];
    }
    try {
      return InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      throw ApiException.internal("there is no host called " + host);
    }
  }

  /**
   * Returns the one address to listen at: the first IPv4 address of the host, or else its first.
   */
  InetSocketAddress toListen() throws ApiException {
    InetAddress[] all = lookUp();
    return Stream.of(all)
        .min(Comparator.comparing(one -> one instanceof Inet6Address))
        .map(one -> new InetSocketAddress(one, port))
        .orElseGet(() -> new InetSocketAddress(port));
  }

  /** Returns this address with its host looked up. */
  String resolved() throws ApiException {
    return host.isEmpty() ? ":" + port : print(toListen());
  }

  /** Returns a resolved address in the form of RFC 5952, as the Go server does. */
  static String print(InetSocketAddress address) {
    return NetUtil.toSocketAddressString(
        NetUtil.toAddressString(address.getAddress()), address.getPort());
  }
}
