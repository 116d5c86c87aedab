package org.ordeal.cluster.container;

import static org.ordeal.cluster.runtime.Doctor.Diagnosis.missing;
import static org.ordeal.cluster.runtime.Doctor.Diagnosis.ok;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.runtime.Doctor.Diagnosis;

/** Checks what clusters and images need of a container engine. Changes nothing. */
public final class ContainerDoctor {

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
        toxiproxy(NodeImages.officialToxiproxy(engine)));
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
}
