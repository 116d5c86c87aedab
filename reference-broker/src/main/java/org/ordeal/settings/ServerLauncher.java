package org.ordeal.settings;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.ordeal.settings.Arguments.Amendment;

/**
 * Command line and life cycle of a server process: a broker or a NameServer.
 *
 * @param <S> the server's settings
 */
public abstract class ServerLauncher<S extends ServerLauncher.ServerSettings> {
  private static final int USAGE = 64;
  private static final int NO_SERVICE = 75;

  /** Settings that every server has. */
  public interface ServerSettings {
    /** Returns the address to listen on. */
    InetSocketAddress listen();

    /** Returns the effective values, by key. */
    Map<String, String> effective();
  }

  private final String command;
  private final String help;
  private final Set<String> options;

  protected ServerLauncher(String command, String help, Set<String> options) {
    this.command = command;
    this.help = help;
    this.options = options;
  }

  /** Reads the settings from the amended file and the options. */
  protected abstract S settings(PropertyFile file, Arguments arguments) throws SettingsException;

  /** Starts a server that closes at the end of the process, and returns its boot message. */
  protected abstract String start(S settings) throws IOException, SettingsException;

  protected static void closeAtShutdown(Runnable close) {
    Runtime.getRuntime().addShutdownHook(new Thread(close, "shutdown"));
  }

  /** Returns the name of RocketMQ's script for this server. */
  public String command() {
    return command;
  }

  /**
   * Returns where a server with these arguments listens.
   *
   * @throws SettingsException if it would not start
   */
  public InetSocketAddress address(String[] args, Amendment amendment) throws SettingsException {
    var arguments = Arguments.parse(args, options);
    return settings(amendment.apply(arguments.file()), arguments).listen();
  }

  /**
   * Runs the server until the process is told to stop.
   *
   * @param amendment changes the file's settings
   * @return the exit code: 0, 64 for bad settings, or 75 if a port or the store cannot be used
   */
  public int run(String[] args, PrintStream out, PrintStream err, Amendment amendment) {
    try {
      var arguments = Arguments.parse(args, options);
      if (arguments.has("-h")) {
        out.println(help);
        return 0;
      }
      var settings = settings(amendment.apply(arguments.file()), arguments);
      if (arguments.has("-p") || arguments.has("-m")) {
        out.print(PropertyFile.format(settings.effective()));
        return 0;
      }
      OutOfMemoryExit.install();
      out.println(start(settings));
      new CountDownLatch(1).await();
    } catch (SettingsException | IOException e) {
      err.println(command + ": " + e.getMessage());
      return e instanceof SettingsException ? USAGE : NO_SERVICE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 0;
  }
}
