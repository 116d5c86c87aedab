package org.ordeal.cluster.wire;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * A NameServer address for clients that know no host names of the cluster, in any language: passes
 * requests on to the cluster's NameServers, and replaces the brokers' names in the answers by
 * addresses. Thread-safe.
 */
public final class RouteGateway implements AutoCloseable {

  private static final Pattern ADDRESS =
      Pattern.compile("\"([A-Za-z][A-Za-z0-9-]*):([1-9]\\d{0,4})\"");

  private final ServerSocket server;
  private final TcpRelay relay;
  private volatile Consumer<String> beforeRoute = _ -> {};
  private final Map<String, String> hosts;
  private final UnaryOperator<String> publish;

  private RouteGateway(
      ServerSocket server,
      List<InetSocketAddress> nameServers,
      Map<String, String> hosts,
      UnaryOperator<String> publish) {
    this.publish = publish;
    this.server = server;
    this.hosts = Map.copyOf(hosts);
    this.relay = new TcpRelay(server, nameServers, this::copyRequests, this::copyAnswers);
  }

  /**
   * Listens on loopback.
   *
   * @param hostsFile addresses of all nodes as the clients shall see them, by name
   * @param nameServers {@code name:port} of each NameServer, separated by semicolons
   * @param publish returns the {@code host:port} at which the clients reach an address
   * @throws IOException where the file cannot be read
   */
  public static RouteGateway open(Path hostsFile, String nameServers, UnaryOperator<String> publish)
      throws IOException {
    return open(hostsFile, nameServers, publish, "127.0.0.1:0");
  }

  /** Listens on a given {@code host:port}; throws also where that is taken. */
  public static RouteGateway open(
      Path hostsFile, String nameServers, UnaryOperator<String> publish, String listen)
      throws IOException {
    Map<String, String> hosts = new HashMap<>();
    for (String line : Files.readAllLines(hostsFile)) {
      String[] fields = line.strip().split("\\s+");
      if (fields.length == 2) {
        hosts.put(fields[1], fields[0]);
      }
    }
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (String address : nameServers.split(";")) {
      HostAndPort named = HostAndPort.fromString(address);
      String host = hosts.getOrDefault(named.getHost(), named.getHost());
      addresses.add(new InetSocketAddress(InetAddress.ofLiteral(host), named.getPort()));
    }
    HostAndPort own = HostAndPort.fromString(listen.replace("localhost", "127.0.0.1"));
    ServerSocket server = new ServerSocket(own.getPort(), 0, InetAddress.ofLiteral(own.getHost()));
    return new RouteGateway(server, addresses, hosts, publish);
  }

  /** Returns the address for clients, as {@code NAMESRV_ADDR} wants it. */
  public String address() {
    return publish.apply(server.getInetAddress().getHostAddress() + ":" + server.getLocalPort());
  }

  /** Returns the address at which the clients reach a port of a node. */
  public String address(String node, int port) {
    String host = hosts.get(node);
    return host == null ? node + ":" + port : publish.apply(host + ":" + port);
  }

  /** Sets an action that gets the topic of each request for a route, before a NameServer does. */
  public void beforeRoute(Consumer<String> action) {
    beforeRoute = action;
  }

  /** Closes the present connections, as a NameServer that is restarted does. */
  public void disconnect() throws IOException {
    relay.disconnect();
  }

  private void copyRequests(InputStream from, OutputStream to) throws IOException {
    FrameSplitter frames =
        new FrameSplitter(
            request -> {
              if (request.code() == RequestCode.GET_ROUTEINFO_BY_TOPIC) {
                beforeRoute.accept(request.fields().getOrDefault("topic", ""));
              }
            },
            _ -> {});
    byte[] bytes = new byte[8192];
    for (int count; (count = from.read(bytes)) >= 0; to.write(bytes, 0, count)) {
      frames.take(ByteBuffer.wrap(bytes, 0, count));
    }
  }

  private void copyAnswers(InputStream from, OutputStream to) throws IOException {
    while (true) {
      to.write(WireFormat.withBody(from, this::withAddresses));
    }
  }

  private byte[] withAddresses(byte[] body) {
    if (body.length == 0 || body[0] != '{') {
      return body;
    }
    Matcher matcher = ADDRESS.matcher(new String(body, StandardCharsets.UTF_8));
    return matcher
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    '"' + address(found.group(1), Integer.parseInt(found.group(2))) + '"'))
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    relay.close();
  }
}
