package org.ordeal.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.console.Version;
import org.ordeal.cluster.container.StandardImages;
import org.ordeal.cluster.container.StandardImages.LoadedImage;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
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

  @Option(names = "--json", description = "Print one JSON object.")
  boolean json;

  @Option(
      names = "--tag",
      description = "Tag of the images; without it, the version of Ordeal.",
      paramLabel = "TAG")
  String tag = Version.ordeal();

  @Option(
      names = "--save",
      paramLabel = "DIR",
      description = "Write archives for 'docker load' there instead; needs no engine.")
  @Nullable Path save;

  @Override
  public Integer call() {
    PrintWriter out = out();
    PrintWriter err = err();
    if (save != null) {
      List<String> archives = StandardImages.save(tag, save).stream().map(Path::toString).toList();
      out.println(
          json ? Documents.text(Map.of("archives", archives)) : String.join("\n", archives));
      return ExitCode.PASS.number();
    }

    List<LoadedImage> deferred = StandardImages.fill(tag, err::println);
    if (json) {
      out.println(Documents.text(Map.of("images", deferred)));
    } else {
      out.printf("%-30s %9s %-19s %8s  %s%n", "image", "size", "id", "time", "what it is");
      for (LoadedImage image : deferred) {
        out.printf(
            "%-30s %6.1f MB %-19s %6.1f s  %s%s%n",
            image.name(),
            image.sizeBytes() / 1e6,
            image.id().substring(0, 19),
            image.seconds(),
            image.purpose(),
            image.loaded() ? "" : " (was there)");
      }
    }
    Optional<String> lacking = StandardImages.lacking();
    lacking.ifPresent(err::println);
    return (lacking.isPresent() ? ExitCode.ENVIRONMENT : ExitCode.PASS).number();
  }
}
