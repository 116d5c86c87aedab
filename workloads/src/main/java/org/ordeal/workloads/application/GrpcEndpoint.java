package org.ordeal.workloads.application;

import java.io.IOException;
import java.net.InetAddress;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.workloads.application.ClientLibrary.Received;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

/**
 * The way of Apache's gRPC client into a cluster. Immutable.
 *
 * @param addresses {@code host:port} of a proxy, or several with IP addresses, joined by {@code ;}
 * @param tls whether connections are encrypted; this client accepts every certificate
 * @param credentials account; null for none
 * @param timeout for each request
 */
public record GrpcEndpoint(
    String addresses, boolean tls, @Nullable Credentials credentials, Duration timeout) {

  /** The client's version; the POM compiles against the same one. */
  public static final String CLIENT_VERSION = "5.2.2";

  /** Property of a message that names the broker group to which a patched proxy sends it. */
  public static final String TARGET_GROUP = "ordealTargetGroup";

  private static final String PACKAGE = "org.ordeal.workloads.grpc.";

  /** Opens the library of a client node that has the client's jar on its class path. */
  public static ClientLibrary ofNode(
      ClientEnvironment environment,
      Request.Load load,
      Function<Received, TransactionDecision> checker)
      throws IOException {
    StringJoiner addresses = new StringJoiner(";");
    for (String proxy : environment.config().proxies()) {
      int colon = proxy.lastIndexOf(':');
      addresses.add(
          InetAddress.getByName(proxy.substring(0, colon)).getHostAddress()
              + proxy.substring(colon));
    }
    URL inJar = Objects.requireNonNull(ClassLoader.getSystemResource("rocketmq.logback.xml"));
    ClusterAccess access = environment.wire().access();
    Duration timeout = Duration.ofMillis(load.sendTimeoutMillis());
    return new GrpcEndpoint(addresses.toString(), access.tls(), access.credentials(), timeout)
        .open(((JarURLConnection) inJar.openConnection()).getJarFileURL(), load.layout(), checker);
  }

  /**
   * Opens a library. It needs no answer yet: each call connects if none has before.
   *
   * @param jar of {@code rocketmq-client-java}
   * @param layout has one queue for each topic and group, since a proxy does not tell which it has
   *     chosen
   * @param checker answers the broker's question about a half message
   * @throws IOException if the jar is not that of the client
   */
  public ClientLibrary open(URL jar, Layout layout, Function<Received, TransactionDecision> checker)
      throws IOException {
    try {
      return new JarFirst(jar)
          .loadClass(PACKAGE + "GrpcLibrary")
          .asSubclass(ClientLibrary.class)
          .getConstructor(GrpcEndpoint.class, Layout.class, Function.class)
          .newInstance(this, layout, checker);
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new IOException(
          "The gRPC client in %s could not be loaded: %s"
              .formatted(jar, Objects.requireNonNullElse(e.getCause(), e)),
          e);
    }
  }

  /** The client has other versions of classes that RocketMQ's other jars have too. */
  private static final class JarFirst extends URLClassLoader {

    JarFirst(URL jar) {
      super(
          new URL[] {jar, GrpcEndpoint.class.getProtectionDomain().getCodeSource().getLocation()},
          GrpcEndpoint.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      boolean own =
          (name.startsWith(PACKAGE) || !name.startsWith("org.ordeal."))
              && findResource(name.replace('.', '/') + ".class") != null;
      return own && findLoadedClass(name) == null
          ? findClass(name)
          : super.loadClass(name, resolve);
    }
  }
}
