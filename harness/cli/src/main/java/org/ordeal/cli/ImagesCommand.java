package org.ordeal.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.Version;
import org.ordeal.cluster.container.StandardImages;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordeal dev images}. */
@Command(
    name = "images",
    description = {
      "Builds the container images that are missing, and lists all.",
      "They are broker, harness, fault disk and Toxiproxy. Needs a container engine, no registry."
    },
    footer = {
      "  ordeal dev images",
      "  docker run --rm ordeal/harness:TAG run durability --faults kill --time 20s"
    })
final class ImagesCommand extends Subcommand {

  @Option(
      names = "--save",
      paramLabel = "DIR",
      description = "Write archives for 'docker load' there instead; needs no engine.")
  @Nullable Path save;

  @Override
  public Integer call() {
    if (save != null) {
      StandardImages.save(Version.ordeal(), save).forEach(out()::println);
      return ExitCode.PASS.number();
    }
    err().println("Making the images.");
    StandardImages.fill(Version.ordeal(), out()::println);
    Optional<String> lacking = StandardImages.lacking();
    lacking.ifPresent(err()::println);
    return (lacking.isPresent() ? ExitCode.ENVIRONMENT : ExitCode.PASS).number();
  }
}
