package org.ordeal.cluster.container;

import com.github.dockerjava.api.DockerClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.disk.daemon.DiskDaemon;
import org.ordeal.model.failure.EnvironmentException;

/** The images that users run by hand: broker, harness, fault disk and Toxiproxy. */
public final class StandardImages {

  private StandardImages() {}

  /**
   * Makes the images that this machine's engine does not have yet.
   *
   * @param tag of all images but Toxiproxy's, which has its own version
   * @param loaded takes the name of each image that the engine has now
   * @throws EnvironmentException where no engine answers, or an image cannot be made
   */
  public static void fill(String tag, Consumer<String> loaded) {
    DockerClient engine = Engine.connect().client();
    for (ContainerImage image : all(tag)) {
      loaded.accept(image.name() + (image.load(engine) ? "" : " (was there)"));
    }
  }

  /**
   * Writes each image as an archive that {@code docker load} reads. Needs no engine.
   *
   * @param tag as for {@link #fill}
   * @return the archives, named after the images
   * @throws EnvironmentException where an image cannot be made or written
   */
  public static List<Path> save(String tag, Path directory) {
    List<Path> archives = new ArrayList<>();
    for (ContainerImage image : all(tag)) {
      archives.add(directory.resolve(image.name().replaceAll("[/:]", "-") + ".tar"));
      image.save(archives.getLast());
    }
    return List.copyOf(archives);
  }

  private static List<ContainerImage> all(String tag) {
    Images images = Images.standard();
    List<Path> broker = ReferenceProvider.classPath();
    List<ContainerImage> all = new ArrayList<>();
    all.add(images.broker("ordeal/broker:" + tag, broker));
    all.add(images.harness("ordeal/harness:" + tag, NodeProgram.ownClassPath(), broker));
    all.add(images.disk("ordeal/disk:" + tag, DiskDaemon.classPath()));
    NodeImages.server().map(images::toxiproxy).ifPresent(all::add);
    return all;
  }

  /** Returns a sentence where the engine has no Toxiproxy and none could be made. */
  public static Optional<String> lacking() {
    return NodeImages.hasToxiproxy(Engine.connect().client())
        ? Optional.empty()
        : Optional.of("No image of Toxiproxy was made: " + NodeImages.NO_SERVER);
  }
}
