package org.ordeal.cli.live;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cluster.container.ContainerRuntime;
import org.ordeal.cluster.process.ProcessRuntime;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordeal cluster down}. */
@Command(
    name = "down",
    description = "Stops a cluster and keeps its files.",
    footer = "  ordeal cluster down")
final class ClusterDownCommand extends Subcommand {

  private static final Duration BOUND = Duration.ofMinutes(1);

  @Mixin ClusterDirectory place;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = out();
    Optional<ClusterFile> running = place.running();
    if (running.isPresent()) {
      ProcessHandle keeper = ProcessHandle.of(running.get().keeper()).orElseThrow();
      keeper.destroy();
      try {
        keeper.onExit().get(BOUND.toSeconds(), TimeUnit.SECONDS);
      } catch (TimeoutException | ExecutionException e) {
        throw new EnvironmentException(
            "The process %d keeps the cluster in %s and did not end within %d s of being asked to."
                .formatted(keeper.pid(), place.directory(), BOUND.toSeconds()),
            e);
      }
      out.println("Stopped the cluster in " + place.directory() + ".");
    } else {
      out.println("No cluster runs in " + place.directory() + ".");
    }
    ProcessRuntime.sweep(out::println);
    ContainerRuntime.sweep(out::println);
    return ExitCode.PASS.number();
  }
}
