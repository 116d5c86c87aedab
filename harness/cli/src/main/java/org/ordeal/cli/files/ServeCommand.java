package org.ordeal.cli.files;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.live.pages.StoreServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordeal serve}: the store as web pages. */
@Command(
    name = "serve",
    description = "Serves the stored runs and their reports as web pages on loopback.",
    footer = "  ordeal serve --store store --port 8137")
public final class ServeCommand extends Subcommand {

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Directory of the runs. Default: ${DEFAULT-VALUE}.")
  private Path store;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "8137",
      description = "Port on loopback, 0 for any free port. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Override
  public Integer call() throws InterruptedException {
    try (StoreServer server = StoreServer.start(store, port)) {
      out().println("%s serves %s".formatted(server.address(), store));
      out().println("Press Ctrl-C to stop.");
      new CountDownLatch(1).await();
    }
    return 0;
  }
}
