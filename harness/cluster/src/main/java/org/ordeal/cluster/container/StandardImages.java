package org.ordeal.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
   * An image that the engine has now.
   *
   * @param name repository and tag
   * @param purpose what it is
   * @param id as the engine tells it; depends on the image's content only
   * @param sizeBytes all its layers, as they lie on the engine's disk
   * @param loaded whether it was made now; false where the engine had just this one
   * @param seconds how long it took to make the layers, and to hand it over where that was needed
   */
  public record LoadedImage(
      String name, String purpose, String id, long sizeBytes, boolean loaded, double seconds) {}

  /**
   * Makes the images that this machine's engine does not have yet.
   *
   * @param tag of all images but Toxiproxy's, which has its own version
   * @param progress takes a line for whoever waits
   * @throws EnvironmentException where no engine answers, or an image cannot be made
   */
  public static List<LoadedImage> fill(String tag, Consumer<String> progress) {
    DockerClient engine = Engine.connect().client();
    List<LoadedImage> deferred = new ArrayList<>();
    recipes(tag)
        .forEach(
            (purpose, recipe) -> {
              long begun = System.nanoTime();
              progress.accept("Making the image: " + purpose + ".");
              ContainerImage image = recipe.get();
              boolean loaded = image.load(engine);
              InspectImageResponse there = engine.inspectImageCmd(image.name()).exec();
              long size = Objects.requireNonNullElse(there.getSize(), 0L);
              double seconds = (System.nanoTime() - begun) / 1e9;
              deferred.add(
                  new LoadedImage(image.name(), purpose, there.getId(), size, loaded, seconds));
            });
    return List.copyOf(deferred);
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
    for (Supplier<ContainerImage> recipe : recipes(tag).values()) {
      ContainerImage image = recipe.get();
      archives.add(directory.resolve(image.name().replaceAll("[/:]", "-") + ".tar"));
      image.save(archives.getLast());
    }
    return List.copyOf(archives);
  }

  /** Returns the recipes by the purpose of their images. */
  private static Map<String, Supplier<ContainerImage>> recipes(String tag) {
    Images images = Images.standard();
    List<Path> broker = ReferenceProvider.classPath();
    Map<String, Supplier<ContainerImage>> recipes = new LinkedHashMap<>();
    recipes.put(
        "reference broker and NameServer", () -> images.broker("ordeal/broker:" + tag, broker));
    recipes.put(
        "harness with the reference broker",
        () -> images.harness("ordeal/harness:" + tag, NodeProgram.ownClassPath(), broker));
    recipes.put("fault disk", () -> images.disk("ordeal/disk:" + tag, DiskDaemon.classPath()));
    NodeImages.server()
        .ifPresent(server -> recipes.put("Toxiproxy", () -> images.toxiproxy(server)));
    return recipes;
  }

  /** Returns a sentence where the engine has no Toxiproxy and none could be made. */
  public static Optional<String> lacking() {
    return NodeImages.hasToxiproxy(Engine.connect().client())
        ? Optional.empty()
        : Optional.of("No image of Toxiproxy was made: " + NodeImages.NO_SERVER);
  }
}
