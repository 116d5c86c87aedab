package org.ordeal.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.CarriedSystem;
import org.ordeal.cluster.systems.DistributionProvider;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;

/**
 * {@code image:<ref>}: the RocketMQ in a container image, such as the official {@code
 * apache/rocketmq:5.1.0}.
 *
 * <p>Its jars are taken out of {@code $ROCKETMQ_HOME/lib} and run like those of a release, so that
 * they run on either runtime, with the harness's settings; the image's own JVM and start scripts
 * are not used.
 */
public record ImageProvider(Path cache) implements SystemProvider {
  private static final String HOME = "ROCKETMQ_HOME";

  /** Matches flat names only, so that an archive cannot write outside the directory. */
  private static final Pattern JAR = Pattern.compile("lib/([A-Za-z0-9_+.-]+\\.jar)");

  /** Creates a provider that keeps the extracted jars in the user's cache. */
  public ImageProvider() {
    this(Machine.cache("systems"));
  }

  @Override
  public String usage() {
    return "image:<ref>";
  }

  @Override
  public String description() {
    return "the RocketMQ in a container image: the jars of its $ROCKETMQ_HOME/lib";
  }

  @Override
  public SystemTraits traits(String reference) {
    return SystemTraits.apache("the Apache RocketMQ of the image " + reference, "");
  }

  @Override
  public SystemUnderTest resolve(String reference, Consumer<String> progress) {
    if (reference.isEmpty()) {
      throw new UsageException(
          "The system 'image' needs an image: image:<ref>, such as image:apache/rocketmq:5.1.0.");
    }
    return CarriedSystem.or(scheme() + ":" + reference, () -> fetch(reference, progress));
  }

  private SystemUnderTest fetch(String reference, Consumer<String> progress) {
    Engine engine = Engine.connect();
    try {
      InspectImageResponse image = image(engine.client(), reference, progress);
      String home =
          home(image)
              .orElseThrow(
                  () ->
                      new UsageException(
                          "The image %s holds no RocketMQ that can be found: it sets no %s."
                              .formatted(reference, HOME)));
      Path release = unpacked(engine, reference, image, home, progress);
      return DistributionProvider.release(scheme() + ":" + reference, release);
    } catch (DockerException refused) {
      throw new EnvironmentException(
          "The container engine did not export the image %s: %s."
              .formatted(reference, refused.getMessage()),
          refused);
    }
  }

  /** Returns an image of the engine, which is pulled if it is absent. */
  static InspectImageResponse image(
      DockerClient engine, String reference, Consumer<String> progress) {
    try {
      return engine.inspectImageCmd(reference).exec();
    } catch (NotFoundException absent) {
      progress.accept("Pulling the image " + reference + ".");
    }
    try {
      engine.pullImageCmd(withTag(reference)).start().awaitCompletion();
      return engine.inspectImageCmd(reference).exec();
    } catch (DockerException | DockerClientException refused) {
      throw new EnvironmentException(
          "The container engine has no image %s and could not pull it: %s."
              .formatted(
                  reference,
                  String.valueOf(refused.getMessage()).lines().findFirst().orElse("no reason")),
          refused);
    } catch (InterruptedException asked) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("Pulling " + reference + " was broken off.", asked);
    }
  }

  /** Adds the tag {@code latest} to a bare name, for which an engine would pull every tag. */
  static String withTag(String reference) {
    return reference.substring(reference.lastIndexOf('/') + 1).contains(":")
        ? reference
        : reference + ":latest";
  }

  private static Optional<String> home(InspectImageResponse image) {
    String[] environment = image.getConfig() == null ? null : image.getConfig().getEnv();
    return environment == null
        ? Optional.empty()
        : Arrays.stream(environment)
            .filter(variable -> variable.startsWith(HOME + "="))
            .map(variable -> variable.substring(HOME.length() + 1))
            .filter(path -> path.startsWith("/"))
            .findFirst();
  }

  /** Returns the directory with the image's {@code lib/}, cached by the image's id. */
  private Path unpacked(
      Engine engine,
      String reference,
      InspectImageResponse image,
      String home,
      Consumer<String> progress) {
    String id = String.valueOf(image.getId()).replaceAll("[^A-Za-z0-9]", "-");
    Path kept = cache.resolve(id);
    if (Files.isDirectory(kept)) {
      return kept;
    }
    progress.accept("Taking RocketMQ out of the image " + reference + ".");
    DockerClient client = engine.client();
    String container =
        client
            .createContainerCmd(reference)
            .withLabels(engine.labels("system"))
            .withCmd("none")
            .exec()
            .getId();
    try (InputStream archive =
        client.copyArchiveFromContainerCmd(container, home + "/lib").exec()) {
      return FileTree.cached(kept, scratch -> unpack(archive, scratch));
    } catch (NotFoundException absent) {
      throw new UsageException("The image %s has no %s/lib.".formatted(reference, home), absent);
    } catch (IOException failed) {
      throw new EnvironmentException(
          "The jars of the image %s could not be kept in %s: %s."
              .formatted(reference, kept, failed.getMessage()),
          failed);
    } finally {
      engine.removeContainer(container);
    }
  }

  /**
   * Unpacks the jars of an archive of {@code lib}, and nothing else.
   *
   * @param into gets a folder {@code lib}
   */
  static Path unpack(InputStream archive, Path into) throws IOException {
    Path lib = Files.createDirectory(into.resolve("lib"));
    TarArchiveInputStream entries = new TarArchiveInputStream(archive);
    for (TarArchiveEntry entry = entries.getNextEntry();
        entry != null;
        entry = entries.getNextEntry()) {
      Matcher jar = JAR.matcher(entry.getName());
      if (entry.isFile() && !entry.isSymbolicLink() && !entry.isLink() && jar.matches()) {
        Files.copy(entries, lib.resolve(jar.group(1)));
      }
    }
    return into;
  }
}
