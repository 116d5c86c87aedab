package org.ordeal.cluster.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;

/** Makes and loads the images that a cluster's containers need, each once. */
final class NodeImages {
  /** The end of the official image's name, from whichever registry or mirror it was pulled. */
  private static final String OFFICIAL_TOXIPROXY = "shopify/toxiproxy:" + Images.TOXIPROXY_VERSION;

  /** Advice where no Toxiproxy server was found. */
  static final String NO_SERVER =
      "no toxiproxy-server was found (ORDEAL_TOXIPROXY_SERVER, the path, $GOPATH/bin/server). Run 'go install github.com/Shopify/toxiproxy/v2/cmd/server@v%s', or pull the official image %s."
          .formatted(Images.TOXIPROXY_VERSION, OFFICIAL_TOXIPROXY);

  private final DockerClient engine;
  private final Images images;
  private final Consumer<String> progress;
  private final Map<ImageContent, String> loaded = new HashMap<>();

  private record ImageContent(List<Path> classPath, @Nullable Path jdk) {}

  NodeImages(DockerClient engine, Images images, Consumer<String> progress) {
    this.engine = engine;
    this.images = images;
    this.progress = progress;
  }

  /**
   * Returns the name of an image that has a class path; see {@link Images#classPath}.
   *
   * @param software what is in it, such as {@code rocketmq:5.5.0}
   */
  String java(String software, List<Path> classPath) {
    return java(software, classPath, null);
  }

  /** Returns such an image with a JDK of this machine; null stands for Ordeal's own. */
  String java(String software, List<Path> classPath, @Nullable Path jdk) {
    // A repository's name has single separators between lower-case letters and digits.
    String repository = String.join("-", software.toLowerCase(Locale.ROOT).split("[^a-z0-9]+"));
    String name = "ordeal/" + repository + ":run";
    return loaded.computeIfAbsent(
        new ImageContent(classPath, jdk),
        _ ->
            load(
                jdk == null
                    ? images.java(name, classPath)
                    : images.java(name + "-jdk", classPath, jdk)));
  }

  /** Returns the name of an image of Toxiproxy's server: the official one if it is there. */
  String toxiproxy() {
    return officialToxiproxy(engine)
        .or(() -> server().map(images::toxiproxy).map(this::load))
        .orElseThrow(() -> new EnvironmentException("There is no Toxiproxy: " + NO_SERVER));
  }

  /** Returns whether the engine has the official image, or an image can be made here. */
  static boolean hasToxiproxy(DockerClient engine) {
    return server().isPresent() || officialToxiproxy(engine).isPresent();
  }

  /** Pulls the official image unless {@link #hasToxiproxy} holds. Returns false if that fails. */
  static boolean obtainToxiproxy(DockerClient engine, Consumer<String> progress) {
    try {
      if (!hasToxiproxy(engine)) {
        var _ = ImageProvider.image(engine, "ghcr.io/" + OFFICIAL_TOXIPROXY, progress);
      }
      return true;
    } catch (EnvironmentException unavailable) {
      progress.accept(String.valueOf(unavailable.getMessage()));
      return false;
    }
  }

  static Optional<String> officialToxiproxy(DockerClient engine) {
    return engine.listImagesCmd().exec().stream()
        .flatMap(image -> Stream.ofNullable(image.getRepoTags()).flatMap(Arrays::stream))
        .filter(name -> ("/" + name).endsWith("/" + OFFICIAL_TOXIPROXY))
        .findFirst();
  }

  /** Finds Toxiproxy's server on this machine. */
  static Optional<Path> server() {
    String go = System.getenv().getOrDefault("GOPATH", Machine.home() + "/go");
    return Optional.ofNullable(System.getenv("ORDEAL_TOXIPROXY_SERVER"))
        .map(Path::of)
        .filter(Files::isExecutable)
        .or(() -> Machine.program("toxiproxy-server"))
        .or(() -> Optional.of(Path.of(go, "bin", "server")).filter(NodeImages::isToxiproxy));
  }

  /** Returns whether Go has built a program from Toxiproxy's module. Does not start it. */
  static boolean isToxiproxy(Path program) {
    try {
      return Files.isExecutable(program)
          && Files.readString(program, ISO_8859_1).contains("path\tgithub.com/Shopify/toxiproxy/");
    } catch (IOException unreadable) {
      return false;
    }
  }

  private String load(ContainerImage image) {
    if (image.load(engine)) {
      progress.accept("Loaded the image " + image.name() + ".");
    }
    return image.name();
  }
}
