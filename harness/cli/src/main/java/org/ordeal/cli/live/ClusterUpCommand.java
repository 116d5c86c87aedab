package org.ordeal.cli.live;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.wire.PublishedPorts;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordeal cluster up}. */
@Command(
    name = "up",
    description = "Starts a cluster in the background and prints its addresses.",
    footer = {
      "  ordeal cluster up --topology controller",
      "  ordeal cluster up --system 5.5.1 --like conf/"
    })
final class ClusterUpCommand extends Subcommand {

  private static final long LOOK_MILLIS = 100;

  @Mixin ClusterOptions options;
  @Mixin ClusterDirectory place;

  @Override
  public Integer call() throws IOException, InterruptedException {
    options.spec(); // report bad options here, and not in the keeper's log
    options.like.messages().forEach(err()::println);
    options.like.caveats(options.tested.system).forEach(err()::println);
    Path directory = place.path();
    if (place.running().isPresent()) {
      throw new UsageException(
          "A cluster runs in %s already: 'ordeal cluster down' stops it, --store names another place."
              .formatted(place.directory()));
    }
    PrintWriter out = out();
    Path log = directory.resolve("cluster.log");
    Process keeper = startKeeper(directory, log);
    err().println("Starting a cluster; its log is " + log);
    while (!keeper.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
      Optional<ClusterFile> ready = place.running();
      if (ready.isPresent()) {
        ClusterCommand.explain(ready.get(), out);
        if (PublishedPorts.inUse()) {
          err().println("The container ends with this command: use another terminal for the next.");
          keeper.waitFor();
        }
        return ExitCode.PASS.number();
      }
    }
    err().println(new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip());
    return keeper.exitValue();
  }

  private Process startKeeper(Path directory, Path log) {
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
      command.add("/usr/bin/setsid"); // it must not receive the Ctrl-C of this terminal
    }
    command.add(Machine.java());
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("--sun-misc-unsafe-memory-access=allow");
    String home = System.getProperty("ordeal.home");
    if (home != null) {
      command.add("-Dordeal.home=" + home);
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "org.ordeal.cli.Main"));
    // The keeper has the same options and the same working directory.
    List<String> args = spec.root().commandLine().getParseResult().expandedArgs();
    command.addAll(List.of("cluster", "keep"));
    command.addAll(args.subList(args.indexOf(spec.name()) + 1, args.size()));
    try {
      Files.createDirectories(directory);
      ClusterFile.remove(directory);
      createLog(log);
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(log.toFile())
          .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
          .start();
    } catch (IOException e) {
      throw new EnvironmentException(
          "The cluster could not be started in %s: %s.".formatted(directory, e), e);
    }
  }

  /** Creates the keeper's log anew and owner-only: the keeper prints the live page's secret. */
  static void createLog(Path log) throws IOException {
    Files.deleteIfExists(log); // another account may still have the old one open
    Files.createFile(
        log, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }
}
