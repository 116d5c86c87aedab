package org.ordeal.cluster.image;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.history.format.TextFiles;
import org.ordeal.model.store.FileTree;

/** Makes the base layer of all images: a {@code jlink} runtime and its libraries. */
final class RuntimeLayer {
  /** Directory of the runtime in an image. */
  static final String HOME = "/opt/jre";

  /** User and group that everything runs as. */
  static final String USER = "1000:1000";

  /** Share of the platform that a runtime has. */
  enum Extent {
    /** Modules for the reference broker and the fault disk. */
    SMALL(
        "java.base",
        "java.logging",
        "java.management",
        "java.naming",
        "java.net.http",
        "java.sql",
        "java.xml",
        "jdk.httpserver",
        "jdk.management",
        "jdk.net",
        "jdk.unsupported"),
    /** Modules for the harness and Apache RocketMQ as well: those of the release archive. */
    FULL(listed("modules.txt"));

    /** Returns the module names, separated by commas. */
    private final String modules;

    Extent(String... modules) {
      this.modules = String.join(",", modules);
    }

    private static String[] listed(String resource) {
      String text = TextFiles.resource(RuntimeLayer.class, resource);
      return text.lines().filter(line -> !line.startsWith("#")).toArray(String[]::new);
    }
  }

  private static final Set<String> WINDOW_SYSTEM =
      Set.of(
          "libawt_xawt.so",
          "libfontmanager.so",
          "libfreetype.so",
          "libjavajpeg.so",
          "libjawt.so",
          "libjsound.so",
          "liblcms.so",
          "libmlib_image.so",
          "libsplashscreen.so",
          "psfontj2d.properties",
          "psfont.properties.ja");

  /** Options of {@code jlink}; the first two halve the processor time of its short-lived JVM. */
  private static final List<String> OPTIONS =
      List.of(
          "-J-XX:+UseSerialGC",
          "-J-XX:TieredStopAtLevel=1",
          "--strip-java-debug-attributes",
          "--no-header-files",
          "--no-man-pages",
          "--compress=zip-6",
          "--vm=server");

  private RuntimeLayer() {}

  /**
   * Returns the layer.
   *
   * @param cache where linked runtimes are kept, since linking takes seconds
   * @throws IOException if {@code jlink} fails
   */
  static Layer of(Extent extent, Path cache) throws IOException {
    String origin = System.getProperty("java.home") + Runtime.version() + extent.modules + OPTIONS;
    Path runtime =
        Files.createDirectories(cache)
            .toRealPath()
            .resolve("jre-%08x".formatted(origin.hashCode()));
    FileTree.cached(runtime, scratch -> link(scratch.resolve("jre"), extent));
    Stream<Path> binaries =
        FileTree.files(runtime).stream()
            .filter(one -> one.toString().matches(".*(\\.so|/bin/java)"));
    Set<Path> libraries = SharedLibraries.neededBy(binaries.toList());
    libraries.removeIf(library -> library.normalize().startsWith(runtime));
    return withSystemFiles(new Layer(cache).tree(HOME, runtime).libraries(libraries));
  }

  /**
   * Returns the layer with a JDK of this machine in place of the linked runtime. The JDK keeps its
   * path, since its libraries may find others by relative paths. Links become copies; Debian's JDKs
   * have links that lead nowhere, which are left out.
   */
  static Layer ofJdk(Path home, Path cache) throws IOException {
    List<Path> files = new ArrayList<>(List.of(home.resolve("bin/java")));
    for (String folder : List.of("conf", "jre", "lib")) {
      if (Files.isDirectory(home.resolve(folder))) {
        files.addAll(FileTree.files(home.resolve(folder), FileVisitOption.FOLLOW_LINKS));
      }
    }
    files.removeIf(
        file ->
            !Files.isRegularFile(file)
                || file.endsWith("src.zip")
                || WINDOW_SYSTEM.contains(file.getFileName().toString()));
    Set<Path> libraries =
        SharedLibraries.neededBy(
            files.stream().filter(one -> one.toString().matches(".*(\\.so|/bin/java)")).toList());
    libraries.addAll(SharedLibraries.commonlyNeeded());
    List<Path> others =
        libraries.stream().map(Path::normalize).filter(one -> !files.contains(one)).toList();
    Layer layer = new Layer(cache).libraries(others);
    files.forEach(file -> layer.file(file.toString(), file));
    return withSystemFiles(layer);
  }

  private static Layer withSystemFiles(Layer layer) throws IOException {
    return layer
        .text("/etc/passwd", "root:x:0:0::/:/none\nordeal:x:1000:1000::/data:/none\n")
        .text("/etc/group", "root:x:0:\nordeal:x:1000:\n")
        .text("/etc/nsswitch.conf", "hosts: files dns\n")
        .directory("/tmp", "777", "")
        .directory("/data", "755", USER);
  }

  private static Path link(Path runtime, Extent extent) throws IOException {
    if (Files.isExecutable(program())) {
      jlink(runtime, extent);
    } else {
      copyOwnRuntime(runtime);
    }
    for (String name : WINDOW_SYSTEM) {
      Files.deleteIfExists(runtime.resolve("lib").resolve(name));
    }
    return runtime;
  }

  /** Copies the runtime of a release, which was linked already and has no {@code jlink}. */
  private static void copyOwnRuntime(Path output) throws IOException {
    Path home = Path.of(System.getProperty("java.home")).toRealPath();
    FileTree.copy(home, Files.createDirectory(output));
  }

  private static Path program() {
    return Path.of(System.getProperty("java.home"), "bin", "jlink");
  }

  /**
   * Runs {@code jlink} in a process of its own: within one JVM, what {@code jlink} writes depends
   * on what ran there before, and a second run writes other bytes than the first.
   */
  private static void jlink(Path output, Extent extent) throws IOException {
    List<String> command = new ArrayList<>(List.of(program().toString()));
    command.addAll(OPTIONS);
    command.addAll(List.of("--add-modules", extent.modules, "--output", output.toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String printed = process.inputReader().readAllAsString();
    int exit = process.onExit().join().exitValue();
    if (exit != 0) {
      throw new IOException("jlink failed with exit code " + exit + ": " + printed.strip());
    }
  }
}
