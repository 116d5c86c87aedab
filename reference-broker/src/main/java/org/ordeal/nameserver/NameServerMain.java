package org.ordeal.nameserver;

import java.io.IOException;
import java.util.Set;
import org.ordeal.settings.Arguments;
import org.ordeal.settings.Arguments.Amendment;
import org.ordeal.settings.BrokerLog;
import org.ordeal.settings.PropertyFile;
import org.ordeal.settings.ServerLauncher;
import org.ordeal.settings.SettingsException;
import org.ordeal.timing.ServerClock;
import org.slf4j.LoggerFactory;

/** Starts a NameServer: {@code mqnamesrv -c FILE}. */
public final class NameServerMain extends ServerLauncher<NameServerSettings> {
  private static final String HELP =
      """
      usage: mqnamesrv [-c FILE] [-p]
        -c, --configFile FILE    RocketMQ's property file of this NameServer
        -p, --printConfigItem    print the effective settings and stop
        -h, --help               print this and stop
      Example: mqnamesrv -c conf/namesrv-n0.conf\
      """;

  public NameServerMain() {
    super("mqnamesrv", HELP, Set.of("-c", "-p", "-h", "-n"));
  }

  public static void main(String[] args) {
    System.exit(new NameServerMain().run(args, System.out, System.err, Amendment.NONE));
  }

  @Override
  protected NameServerSettings settings(PropertyFile file, Arguments arguments)
      throws SettingsException {
    return NameServerSettings.from(file);
  }

  @Override
  protected String start(NameServerSettings settings) throws IOException {
    BrokerLog.describe("nameserver:" + settings.listen().getPort(), "-", "nameserver");
    settings.unserved().forEach(LoggerFactory.getLogger(NameServerMain.class)::warn);
    var server = NameServer.start(settings, ServerClock.SYSTEM);
    closeAtShutdown(server::close);
    return "The Name Server boot success. serializeType=JSON, address %s:%s"
        .formatted(server.address().getAddress().getHostAddress(), server.address().getPort());
  }
}
