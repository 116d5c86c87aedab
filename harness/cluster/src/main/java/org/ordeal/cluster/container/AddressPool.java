package org.ordeal.cluster.container;

import static java.util.stream.Collectors.joining;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

/** The ranges from which each cluster takes a block of addresses, in the order of preference. */
record AddressPool(List<Subnet> ranges) {
  /** Environment variable with a range that replaces the standard ones. */
  static final String VARIABLE = "ORDEAL_SUBNET";

  /** A block has 64 networks of 16 addresses. */
  static final int BLOCK_PREFIX = 22;

  /** A VPN that takes all traffic does so by routes that are wider than any private range. */
  private static final int WIDEST_PREFIX = 8;

  /** The last is reserved for benchmarks (RFC 2544), so companies hardly route it. */
  private static final List<String> STANDARD =
      List.of("172.28.0.0/16", "10.228.0.0/16", "198.18.0.0/16");

  static AddressPool ofEnvironment() {
    return of(System.getenv().getOrDefault(VARIABLE, ""));
  }

  /**
   * Returns the pool of one range; the standard pool if the text is blank.
   *
   * @throws UsageException if the text is no range that has room for a block
   */
  static AddressPool of(String range) {
    if (range.isBlank()) {
      return new AddressPool(STANDARD.stream().flatMap(one -> Subnet.parse(one).stream()).toList());
    }
    return Subnet.parse(range)
        .filter(subnet -> subnet.prefix() >= WIDEST_PREFIX && subnet.prefix() <= BLOCK_PREFIX)
        .map(subnet -> new AddressPool(List.of(subnet)))
        .orElseThrow(
            () ->
                new UsageException(
                    "%s must be an IPv4 range from /8 to /22, such as 10.99.0.0/16, not '%s'."
                        .formatted(VARIABLE, range)));
  }

  /** Returns the blocks that overlap none of some subnets. */
  List<Subnet> blocksBeside(List<Subnet> taken) {
    return ranges.stream()
        .flatMap(
            range ->
                IntStream.range(0, 1 << (BLOCK_PREFIX - range.prefix()))
                    .mapToObj(index -> range.part(BLOCK_PREFIX, index)))
        .filter(block -> taken.stream().noneMatch(block::overlaps))
        .toList();
  }

  /**
   * Returns the blocks that neither the engine nor this machine uses. An engine knows nothing of a
   * VPN's routes, of the bridges of another engine, or of those that a killed engine has left.
   */
  List<Subnet> freeBlocks(Engine engine) {
    List<Subnet> taken = new ArrayList<>(engine.subnets());
    taken.addAll(localAddresses());
    try {
      taken.addAll(routes(Files.readAllLines(Path.of("/proc/net/route"))));
    } catch (IOException hidden) {
      // The addresses of the interfaces have to do.
    }
    return blocksBeside(taken);
  }

  /** Returns the destinations in the kernel's table of routes, which is little-endian hex. */
  static List<Subnet> routes(List<String> table) {
    return table.stream()
        .skip(1)
        .map(line -> line.split("\\s+"))
        .map(
            fields ->
                new Subnet(
                    Integer.reverseBytes(Integer.parseUnsignedInt(fields[1], 16)),
                    Integer.bitCount(Integer.parseUnsignedInt(fields[7], 16))))
        .filter(route -> route.prefix() >= WIDEST_PREFIX)
        .toList();
  }

  /** Returns the IPv4 addresses of this machine's interfaces, each as a range of one address. */
  static List<Subnet> localAddresses() {
    try (Stream<NetworkInterface> interfaces = NetworkInterface.networkInterfaces()) {
      return interfaces
          .flatMap(NetworkInterface::inetAddresses)
          .filter(Inet4Address.class::isInstance)
          .map(address -> new Subnet(InetAddresses.coerceToInteger(address), Integer.SIZE))
          .toList();
    } catch (SocketException e) {
      throw new EnvironmentException(
          "The addresses of this machine cannot be listed: %s.".formatted(e.getMessage()), e);
    }
  }

  /** Returns the failure of a search that has found no block. */
  EnvironmentException exhausted() {
    return new EnvironmentException(
        "There is no room for the networks of containers: the engine or a route of this machine takes all of %s. Name a free range in %s."
            .formatted(ranges.stream().map(Subnet::toString).collect(joining(", ")), VARIABLE));
  }
}
