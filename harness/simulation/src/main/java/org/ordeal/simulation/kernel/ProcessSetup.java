package org.ordeal.simulation.kernel;

import java.io.OutputStream;
import java.net.InetAddress;
import java.util.Map;

/**
 * What a process gets from its host.
 *
 * @param server whether it is under test, so that its threads have a budget of steps
 * @param address on which it listens if it asks for all addresses
 * @param properties system properties, laid over those of the JVM
 * @param console takes its standard output and error; closed when it ends
 * @param loader the context class loader of its first thread
 */
public record ProcessSetup(
    String name,
    boolean server,
    InetAddress address,
    Map<String, String> properties,
    Map<String, String> environment,
    OutputStream console,
    ProcessClock clock,
    ClassLoader loader) {

  public ProcessSetup {
    properties = Map.copyOf(properties);
    environment = Map.copyOf(environment);
  }

  /** Returns a process on the loopback address with the environment and output of this JVM. */
  public static ProcessSetup plain(String name, ClassLoader loader) {
    return new ProcessSetup(
        name,
        false,
        InetAddress.getLoopbackAddress(),
        Map.of(),
        System.getenv(),
        OutputStream.nullOutputStream(),
        new ProcessClock(),
        loader);
  }

  public ProcessSetup withConsole(OutputStream other) {
    return new ProcessSetup(name, server, address, properties, environment, other, clock, loader);
  }
}
