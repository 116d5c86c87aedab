package org.ordeal.explore.recovery;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.check.MessageAccess;
import org.ordeal.explore.check.WireBroker;
import org.ordeal.explore.recovery.HelperMain.OpenStore;

/** The whole reference broker, or a mutant, within the helper JVM. For use by one thread. */
final class ReferenceBroker implements OpenStore {

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  private final Reflection classes;
  private @Nullable Object broker;
  private @Nullable WireBroker connection;

  ReferenceBroker(ClassLoader loader) {
    classes = new Reflection(loader, "org.ordeal.");
  }

  @Override
  public MessageAccess open(Map<String, String> given) throws Exception {
    InetSocketAddress address = freeAddress();
    Properties properties = new Properties();
    properties.putAll(given);
    properties.put("listenPort", Integer.toString(address.getPort()));
    Path file = Path.of(properties.getProperty("storePathRootDir"), "broker.conf");
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    Object read = Reflection.call(classes.type("settings.PropertyFile"), "read", file);
    Files.delete(file);
    Object settings = Reflection.call(classes.type("broker.node.BrokerSettings"), "from", read, "");
    Class<?> factory = classes.type("replication.api.ReplicaFactory");
    Method open =
        classes
            .type("replication.Replicas")
            .getMethod("open", classes.type("replication.api.ReplicaConfig"));
    Object replicas =
        MethodHandleProxies.asInterfaceInstance(factory, MethodHandles.lookup().unreflect(open));
    Class<?> clock = classes.type("timing.ServerClock");
    Method start =
        classes
            .type("broker.Broker")
            .getDeclaredMethod("start", settings.getClass(), factory, clock);
    start.setAccessible(true);
    broker = start.invoke(null, settings, replicas, clock.getField("SYSTEM").get(null));
    connection = new WireBroker(address, ANSWER_TIMEOUT);
    return connection;
  }

  private static InetSocketAddress freeAddress() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
    }
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
    }
    if (broker != null) {
      Reflection.call(broker, "close");
    }
  }
}
