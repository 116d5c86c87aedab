package org.ordeal.cli.files;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.ordeal.live.pages.StoreServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ordeal serve}: the store as web pages. */
@Command(
    name = "serve",
    description = "Serves the stored runs and their reports as web pages on loopback.",
    footer = "  ordeal serve --store store --port 8137")
public final class ServeCommand implements Callable<Integer> {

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

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    try (StoreServer server = StoreServer.start(store, port)) {
      spec.commandLine().getOut().println("%s serves %s".formatted(server.address(), store));
      spec.commandLine().getOut().println("Press Ctrl-C to stop.");
      new CountDownLatch(1).await();
    }
    return 0;
  }
}
