package org.ordeal.cluster.container;

import com.google.common.net.InetAddresses;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of IPv4 addresses.
 *
 * @param address any address of the range, with the first number in the highest byte
 * @param prefix number of leading bits that all its addresses share, 1 to 32
 */
record Subnet(int address, int prefix) {
  private static final Pattern NOTATION = Pattern.compile("([\\d.]+)/([12]?\\d|3[0-2])");

  /** Parses a range such as {@code 172.28.0.0/16}; empty for anything else, such as IPv6. */
  static Optional<Subnet> parse(String text) {
    Matcher parts = NOTATION.matcher(text.strip());
    if (!parts.matches() || !InetAddresses.isInetAddress(parts.group(1))) {
      return Optional.empty();
    }
    int address = InetAddresses.coerceToInteger(InetAddresses.forString(parts.group(1)));
    return Optional.of(new Subnet(address, Integer.parseInt(parts.group(2))))
        .filter(subnet -> subnet.prefix > 0);
  }

  boolean overlaps(Subnet other) {
    return (address ^ other.address) >>> (Integer.SIZE - Math.min(prefix, other.prefix)) == 0;
  }

  /** Returns one of the equal parts of this range, counted from 0. */
  Subnet part(int partPrefix, int index) {
    return new Subnet(first() + (index << (Integer.SIZE - partPrefix)), partPrefix);
  }

  /** Returns an address of this range as numbers, counted from 0. */
  String host(int index) {
    return InetAddresses.fromInteger(first() + index).getHostAddress();
  }

  private int first() {
    return address & (-1 << (Integer.SIZE - prefix));
  }

  @Override
  public String toString() {
    return host(0) + "/" + prefix;
  }
}
