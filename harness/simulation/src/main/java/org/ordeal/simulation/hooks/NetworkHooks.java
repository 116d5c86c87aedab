package org.ordeal.simulation.hooks;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Enumeration;
import org.ordeal.simulation.net.HostNames;

/** Keeps a simulating JVM from the real network. */
public final class NetworkHooks {

  private NetworkHooks() {}

  @Diverts(value = "java/net/InetAddress.getAllByName0", when = "inside")
  public static InetAddress[] addresses(String host, boolean cached) throws UnknownHostException {
    return new InetAddress[] {HostNames.ofCaller().address(host)};
  }

  @Diverts(value = "java/net/InetAddress.getHostFromNameService", when = "inside")
  public static String name(InetAddress address) {
    return HostNames.ofCaller().name(address);
  }

  @Diverts(value = "java/net/InetAddress.getLocalHost", when = "inside")
  public static InetAddress localHost() {
    return InetAddress.getLoopbackAddress();
  }

  @Diverts(value = "java/net/NetworkInterface.getNetworkInterfaces", when = "inside")
  public static Enumeration<NetworkInterface> interfaces() {
    return Collections.emptyEnumeration();
  }

  @Diverts(value = "sun/nio/ch/Net.socket", when = "always")
  @SuppressWarnings("DoNotCallSuggester")
  public static FileDescriptor socket(ProtocolFamily family, boolean stream) throws IOException {
    throw new IOException("A simulation opens no real socket.");
  }

  @Diverts(value = "sun/nio/ch/Net.serverSocket", when = "always")
  public static FileDescriptor serverSocket(ProtocolFamily family) throws IOException {
    return socket(family, true);
  }
}
