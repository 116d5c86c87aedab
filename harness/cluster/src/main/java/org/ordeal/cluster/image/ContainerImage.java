package org.ordeal.cluster.image;

import static java.util.Objects.requireNonNullElse;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.command.LoadImageCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.configuration.DockerHealthCheck;
import com.google.cloud.tools.jib.image.Image;
import com.google.cloud.tools.jib.image.ImageTarball;
import com.google.cloud.tools.jib.image.json.V22ManifestTemplate;
import com.google.common.collect.ImmutableSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.EnvironmentException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * An image that can be saved, or loaded into an engine.
 *
 * @param name repository and tag, such as {@code ordeal/toxiproxy:2.13.0}
 * @param content its layers and its program; not copied
 * @param cache directory in which Jib keeps layers between uses
 */
public record ContainerImage(String name, JibContainerBuilder content, Path cache) {

  /** Every image, container and network that Ordeal makes carries this label. */
  public static final String LABEL = "org.ordeal";

  private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(10);
  private static final Platform PLATFORM =
      new Platform("aarch64".equals(System.getProperty("os.arch")) ? "arm64" : "amd64", "linux");

  /**
   * Returns empty content with a health check. Jib has no setter for a health check, but inherits
   * it: so the base is an image without layers that has nothing else.
   *
   * @param command exits with 0 if the container is healthy
   */
  static JibContainerBuilder withHealthCheck(List<String> command, Path cache) throws IOException {
    Image base =
        Image.builder(V22ManifestTemplate.class)
            .setArchitecture(PLATFORM.getArchitecture())
            .setHealthCheck(
                DockerHealthCheck.fromCommand(
                        Stream.concat(Stream.of("CMD"), command.stream()).toList())
                    .setInterval(HEALTH_INTERVAL)
                    .setTimeout(HEALTH_INTERVAL)
                    .build())
            .build();
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    new ImageTarball(base, ImageReference.scratch(), ImmutableSet.of()).writeTo(archive);
    return Jib.from(TarImage.at(Layer.stored(archive.toByteArray(), cache)));
  }

  /**
   * Writes the archive that {@code docker load} reads.
   *
   * @return the digest of its configuration, which depends on its content only
   * @throws EnvironmentException if a file cannot be read or written
   */
  public String save(Path archive) {
    try {
      Containerizer writer =
          Containerizer.to(TarImage.at(archive).named(name))
              .setOfflineMode(true)
              .setToolName("ordeal")
              .setBaseImageLayersCache(cache)
              .setApplicationLayersCache(cache);
      content.setPlatforms(Set.of(PLATFORM)).addLabel(LABEL, "image");
      return content.containerize(writer).getImageId().toString();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(name, e);
    } catch (IOException
        | ExecutionException
        | RegistryException
        | InvalidImageReferenceException
        | CacheDirectoryCreationException e) {
      throw failed(name, e);
    }
  }

  /**
   * Loads the image, unless the engine has exactly this image under its name. Removes the image
   * that had the name before, unless something still uses it.
   *
   * @return whether it was loaded now
   * @throws EnvironmentException if it cannot be written, or the engine refuses it
   */
  public boolean load(DockerClient engine) {
    Path archive = cache.resolve(UUID.randomUUID() + ".tar");
    try {
      save(archive);
      JsonNode configuration = configuration(archive);
      Optional<InspectImageResponse> before = inspect(engine);
      if (before.filter(image -> has(image, configuration)).isPresent()) {
        return false;
      }
      try (InputStream in = Files.newInputStream(archive)) {
        // The plain command returns when it has sent the archive, not when the image is there.
        engine.loadImageAsyncCmd(in).exec(new LoadImageCallback()).awaitMessage();
      }
      InspectImageResponse after =
          inspect(engine)
              .filter(image -> image.getRootFS() == null || has(image, configuration))
              .orElseThrow(
                  () ->
                      new IOException(
                          "the engine took the archive, but lists other content under this name"));
      before
          .map(InspectImageResponse::getId)
          .filter(id -> !id.equals(after.getId()))
          .ifPresent(replaced -> remove(engine, replaced));
      return true;
    } catch (IOException | JacksonException | DockerClientException e) {
      throw failed(name, e);
    } finally {
      boolean _ = archive.toFile().delete();
    }
  }

  private static JsonNode configuration(Path archive) throws IOException {
    try (TarFile tar = new TarFile(archive)) {
      for (TarArchiveEntry entry : tar.getEntries()) {
        if (entry.getName().equals("config.json")) {
          return StableJson.mapper().build().readTree(tar.getInputStream(entry));
        }
      }
    }
    throw new IOException(archive + " has no config.json");
  }

  /**
   * Compares layers, entry point and environment, but no ids: an id is the digest of the
   * configuration in Docker's classic image store, and of the manifest in containerd's, the default
   * of Docker 29.
   */
  private static boolean has(InspectImageResponse image, JsonNode configuration) {
    ObjectMapper json = StableJson.mapper().build();
    return image.getRootFS() != null
        && image.getConfig() != null
        && configuration
            .at("/rootfs/diff_ids")
            .equals(json.valueToTree(image.getRootFS().getLayers()))
        && configuration
            .at("/config/Entrypoint")
            .equals(json.valueToTree(image.getConfig().getEntrypoint()))
        && configuration
            .at("/config/Env")
            .valueStream()
            .map(node -> node.asString(""))
            .toList()
            .equals(List.of(requireNonNullElse(image.getConfig().getEnv(), new String[0])));
  }

  private Optional<InspectImageResponse> inspect(DockerClient engine) {
    try {
      return Optional.of(engine.inspectImageCmd(name).exec());
    } catch (NotFoundException absent) {
      return Optional.empty();
    }
  }

  private static void remove(DockerClient engine, String id) {
    try {
      engine.removeImageCmd(id).exec();
    } catch (NotFoundException | ConflictException stays) {
      // Gone, or it has another name or a container.
    }
  }

  static EnvironmentException failed(String name, Exception cause) {
    return new EnvironmentException(
        "The image %s could not be made: %s.".formatted(name, cause), cause);
  }
}
