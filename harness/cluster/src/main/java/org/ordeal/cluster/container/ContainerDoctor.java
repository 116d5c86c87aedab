package org.ordeal.cluster.container;

import static org.ordeal.cluster.runtime.Doctor.Diagnosis.missing;
import static org.ordeal.cluster.runtime.Doctor.Diagnosis.ok;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.runtime.Doctor.Diagnosis;
import org.ordeal.cluster.runtime.Doctor.Health;

/** Checks what clusters and images need of a container engine. Changes nothing. */
public final class ContainerDoctor {
  // The images take about 350 MB, and their layers lie in the cache once more.
  private static final long COMFORTABLE_BYTES = 2_000_000_000L;

  private static final String RUNTIME = "container runtime";

  private ContainerDoctor() {}

  /** Checks all prerequisites; the process runtime needs none of them. */
  public static List<Diagnosis> examine() {
    Diagnosis tools =
        Images.missing()
            .map(message -> missing("image tools", message))
            .orElse(ok("image tools", "ldd is there: images can be made without a registry."));
    Optional<String> unreachable = Engine.unreachable();
    if (unreachable.isPresent()) {
      return List.of(missing(RUNTIME, unreachable.get()), tools, toxiproxy(Optional.empty()));
    }
    DockerClient engine = Engine.connect().client();
    Info info = engine.infoCmd().exec();
    String answers =
        "Engine %s on %s answers.".formatted(info.getServerVersion(), info.getOperatingSystem());
    return List.of(
        EngineLimits.firstBlocking(System.getenv().getOrDefault("DOCKER_HOST", ""), info)
            .map(limit -> missing(RUNTIME, limit))
            .orElse(ok(RUNTIME, answers)),
        tools,
        toxiproxy(NodeImages.officialToxiproxy(engine)),
        space("image space", Path.of(String.valueOf(info.getDockerRootDir()))),
        space("image cache", Images.standard().cache()));
  }

  private static Diagnosis toxiproxy(Optional<String> official) {
    if (ToxiproxyServer.chosen(() -> official.isPresent() || NodeImages.server().isPresent())
        == ToxiproxyServer.EMBEDDED) {
      return ok("Toxiproxy", "Ordeal's own server goes into the image of its clients.");
    }
    if (official.isPresent()) {
      return ok("Toxiproxy", "The engine has " + official.get() + ".");
    }
    return NodeImages.server()
        .map(server -> ok("Toxiproxy", server + " goes into a local image."))
        .orElseGet(
            () ->
                missing(
                    "Toxiproxy",
                    "--runtime container needs Toxiproxy's server, but " + NodeImages.NO_SERVER));
  }

  static Diagnosis space(String subject, Path directory) {
    Path there = directory.toAbsolutePath();
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    long free = there.toFile().getUsableSpace();
    return free >= COMFORTABLE_BYTES
        ? ok(subject, "%,d MB free at %s.".formatted(free / 1_000_000, directory))
        : new Diagnosis(
            subject,
            Health.TIGHT,
            false,
            "%,d MB free at %s; images and their layers want %,d MB."
                .formatted(free / 1_000_000, directory, COMFORTABLE_BYTES / 1_000_000));
  }
}
