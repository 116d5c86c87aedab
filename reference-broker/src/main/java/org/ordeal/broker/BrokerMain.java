package org.ordeal.broker;

import java.io.IOException;
import java.security.Security;
import java.util.Set;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.replication.Replicas;
import org.ordeal.settings.Arguments;
import org.ordeal.settings.Arguments.Amendment;
import org.ordeal.settings.PropertyFile;
import org.ordeal.settings.ServerLauncher;
import org.ordeal.settings.SettingsException;
import org.ordeal.timing.ServerClock;
import org.slf4j.LoggerFactory;

/** Starts a broker: {@code mqbroker -c FILE}. */
public final class BrokerMain extends ServerLauncher<BrokerSettings> {
  private static final String HELP =
      """
      usage: mqbroker [-c FILE] [-n HOST:PORT;HOST:PORT] [-p]
        -c, --configFile FILE    RocketMQ's property file of this broker
        -n, --namesrvAddr ADDRS  NameServers, in place of the file's namesrvAddr
        -p, --printConfigItem    print the effective settings and stop
        -h, --help               print this and stop
      Example: mqbroker -c conf/broker-n0.conf\
      """;

  public BrokerMain() {
    super("mqbroker", HELP, Set.of("-c", "-n", "-p", "-m", "-h"));
  }

  /**
   * Lets this JVM look a name up again after a second, since a peer may come back at another
   * address. By default it would dial the former one for 30 s. Must precede the first look-up.
   */
  public static void followAddresses() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
  }

  public static void main(String[] args) {
    followAddresses();
    System.exit(new BrokerMain().run(args, System.out, System.err, Amendment.NONE));
  }

  @Override
  protected BrokerSettings settings(PropertyFile file, Arguments arguments)
      throws SettingsException {
    return BrokerSettings.from(file, arguments.value("-n"));
  }

  @Override
  protected String start(BrokerSettings settings) throws IOException, SettingsException {
    settings.unserved().forEach(LoggerFactory.getLogger(BrokerMain.class)::warn);
    var broker = Broker.start(settings, Replicas::open, ServerClock.SYSTEM);
    closeAtShutdown(broker::close);
    return "The broker[%s, %s] boot success. serializeType=JSON and name server is %s"
        .formatted(
            settings.brokerName(), settings.address(), String.join(";", settings.nameServers()));
  }
}
