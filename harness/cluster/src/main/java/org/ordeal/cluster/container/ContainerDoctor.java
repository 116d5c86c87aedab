package org.ordeal.cluster.container;

import static org.ordeal.cluster.runtime.Doctor.Diagnosis.missing;
import static org.ordeal.cluster.runtime.Doctor.Diagnosis.ok;

import java.util.List;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.runtime.Doctor.Diagnosis;

/** Checks what clusters and images need of a container engine. */
public final class ContainerDoctor {

  private ContainerDoctor() {}

  /** Checks all prerequisites; the process runtime needs none of them. */
  public static List<Diagnosis> examine() {
    Diagnosis tools =
        Images.missing()
            .map(message -> missing("image tools", message))
            .orElse(ok("image tools", "ldd is there: images can be made without a registry."));
    Diagnosis engine =
        Engine.missing()
            .map(message -> missing("container runtime", message))
            .orElse(
                ok(
                    "container runtime",
                    "A container has started, answered, and read a file through its bind mount."));
    return List.of(engine, tools, toxiproxy());
  }

  private static Diagnosis toxiproxy() {
    boolean original =
        Engine.unreachable().isEmpty()
            ? NodeImages.hasToxiproxy(Engine.connect().client())
            : NodeImages.server().isPresent();
    if (ToxiproxyServer.chosen(() -> original) == ToxiproxyServer.EMBEDDED) {
      return ok("Toxiproxy", "Ordeal's own server goes into the image of its clients.");
    }
    return original
        ? ok("Toxiproxy", "Shopify's server is there.")
        : missing("Toxiproxy", "Containers need Toxiproxy's server, but " + NodeImages.NO_SERVER);
  }
}
