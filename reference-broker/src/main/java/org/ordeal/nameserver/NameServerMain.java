package org.ordeal.nameserver;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.ordeal.settings.Arguments;
import org.ordeal.settings.Arguments.Amendment;
import org.ordeal.settings.BrokerLog;
import org.ordeal.settings.MetricsPage;
import org.ordeal.settings.SettingsException;
import org.ordeal.timing.ServerClock;
import org.slf4j.LoggerFactory;

/** Starts a NameServer: {@code mqnamesrv -c FILE}. */
public final class NameServerMain {
  private static final String HELP =
      """
      usage: mqnamesrv [-c FILE] [-p]
        -c, --configFile FILE    RocketMQ's property file of this NameServer
        -p, --printConfigItem    print the effective settings and stop
        -h, --help               print this and stop
      Example: mqnamesrv -c conf/namesrv-n0.conf\
      """;

  private static final Set<String> OPTIONS = Set.of("-c", "-p", "-h", "-n");
  private static final int USAGE = 64;
  private static final int NO_SERVICE = 75;

  private NameServerMain() {}

  /**
   * Returns where a NameServer with these arguments listens.
   *
   * @throws SettingsException where it would not start
   */
  public static InetSocketAddress address(String[] args, Amendment amendment)
      throws SettingsException {
    var arguments = Arguments.parse(args, OPTIONS);
    return NameServerSettings.from(amendment.apply(arguments.file())).listen();
  }

  public static void main(String[] args) {
    int code = run(args, System.out, System.err, Amendment.NONE);
    if (code != 0) {
      System.exit(code);
    }
  }

  /**
   * Runs a NameServer until the process is told to stop.
   *
   * @param amendment what changes the file's settings
   * @return the process's exit code
   */
  public static int run(String[] args, PrintStream out, PrintStream err, Amendment amendment) {
    try {
      var arguments = Arguments.parse(args, OPTIONS);
      if (arguments.has("-h")) {
        out.println(HELP);
        return 0;
      }
      var settings = NameServerSettings.from(amendment.apply(arguments.file()));
      if (arguments.has("-p")) {
        settings.effective().forEach((key, value) -> out.println(key + "=" + value));
        return 0;
      }
      BrokerLog.describe("nameserver:" + settings.listen().getPort(), "-", "nameserver");
      settings.unserved().forEach(LoggerFactory.getLogger(NameServerMain.class)::warn);
      var server = NameServer.start(settings, ServerClock.SYSTEM);
      var metrics =
          MetricsPage.start(
              settings.metricsPort(),
              page -> {
                page.gauge(
                    "ordeal_nameserver_brokers", "Broker addresses known.", server.brokerCount());
                page.gauge("ordeal_nameserver_topics", "Topics known.", server.topicCount());
                page.remoting(server.counters());
              });
      metrics.closeAtShutdown(server::close);
      out.printf(
          "The Name Server boot success. serializeType=JSON, address %s:%s%n",
          server.address().getAddress().getHostAddress(), server.address().getPort());
      new CountDownLatch(1).await();
      return 0;
    } catch (SettingsException e) {
      err.println("mqnamesrv: " + e.getMessage());
      return USAGE;
    } catch (IOException e) {
      err.println("mqnamesrv: " + e.getMessage());
      return NO_SERVICE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }
}
