package org.ordeal.cluster.container;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.DockerClient;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.cluster.image.ImageLoader;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.faults.disk.daemon.DiskMain;
import org.ordeal.model.failure.EnvironmentException;

/**
 * The images that people use by hand: broker, harness, fault disk and Toxiproxy. Not safe for use
 * by several threads.
 */
public final class ImageShelf {
  private final DockerClient engine;
  private final Images images;
  private final ImageLoader loader;
  private final Consumer<String> progress;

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
  public record Shelved(
      String name, String purpose, String id, long sizeBytes, boolean loaded, double seconds) {}

  private interface Recipe {
    ContainerImage make() throws IOException;
  }

  private ImageShelf(DockerClient engine, Path cache, Consumer<String> progress) {
    this.engine = engine;
    this.images = new Images(cache);
    this.loader = new ImageLoader(engine, cache);
    this.progress = progress;
  }

  /**
   * A shelf in the engine of this machine.
   *
   * @param progress takes a line for whoever waits
   * @throws EnvironmentException where no engine answers
   */
  public static ImageShelf open(Consumer<String> progress) {
    return open(ContainerRuntime.cache(), progress);
  }

  static ImageShelf open(Path cache, Consumer<String> progress) {
    Engine.unreachable()
        .ifPresent(
            sentence -> {
              throw new EnvironmentException(sentence);
            });
    return new ImageShelf(Engine.connect().client(), cache, progress);
  }

  /**
   * Makes what the engine does not have yet.
   *
   * @param tag of all images but Toxiproxy's, which has its own version
   * @throws EnvironmentException where the machine lacks something that an image is made of
   */
  public List<Shelved> fill(String tag) {
    List<Shelved> shelved = new ArrayList<>();
    recipes(images, tag).forEach((purpose, recipe) -> shelved.add(shelve(purpose, recipe)));
    return List.copyOf(shelved);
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
    try {
      Files.createDirectories(directory);
      for (Recipe recipe : recipes(new Images(ContainerRuntime.cache()), tag).values()) {
        ContainerImage image = recipe.make();
        Path archive = directory.resolve(image.name().replaceAll("[/:]", "-") + ".tar");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive))) {
          image.writeArchive(out);
        }
        archives.add(archive);
      }
    } catch (IOException e) {
      throw new EnvironmentException(
          "The images could not be saved in %s: %s.".formatted(directory, e), e);
    }
    return List.copyOf(archives);
  }

  /** Returns the recipes by the purpose of their images. */
  private static Map<String, Recipe> recipes(Images images, String tag) {
    List<Path> broker = ReferenceProvider.classPath();
    Map<String, Recipe> recipes = new LinkedHashMap<>();
    recipes.put(
        "reference broker and NameServer", () -> images.broker("ordeal/broker:" + tag, broker));
    recipes.put(
        "harness with the reference broker",
        () -> images.harness("ordeal/harness:" + tag, NodeProgram.ownClassPath(), broker));
    recipes.put("fault disk", () -> images.disk("ordeal/disk:" + tag, diskClassPath()));
    NodeImages.server()
        .ifPresent(server -> recipes.put("Toxiproxy", () -> images.toxiproxy(server)));
    return recipes;
  }

  /** Returns a sentence where the engine has no Toxiproxy and none could be made. */
  public Optional<String> lacking() {
    return NodeImages.hasToxiproxy(engine)
        ? Optional.empty()
        : Optional.of("No image of Toxiproxy was made: " + NodeImages.NO_SERVER);
  }

  private Shelved shelve(String purpose, Recipe recipe) {
    long begun = System.nanoTime();
    try {
      progress.accept("Making the image: " + purpose + ".");
      ContainerImage image = recipe.make();
      boolean loaded = loader.load(image);
      Long size = engine.inspectImageCmd(image.name()).exec().getSize();
      return new Shelved(
          image.name(),
          purpose,
          image.id(),
          size == null ? 0 : size,
          loaded,
          (System.nanoTime() - begun) / 1e9);
    } catch (IOException e) {
      throw new EnvironmentException(
          "The image (%s) could not be made: %s.".formatted(purpose, e.getMessage()), e);
    }
  }

  /** Only what the daemon needs: its module and Jackson. */
  private static List<Path> diskClassPath() throws IOException {
    Set<Path> entries = new LinkedHashSet<>();
    for (Class<?> type :
        List.of(DiskMain.class, ObjectMapper.class, JsonFactory.class, JsonCreator.class)) {
      try {
        entries.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
      } catch (URISyntaxException e) {
        throw new IOException("The jar of " + type.getName() + " cannot be found", e);
      }
    }
    return List.copyOf(entries);
  }
}
