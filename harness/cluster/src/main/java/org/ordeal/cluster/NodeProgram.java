package org.ordeal.cluster;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Program of one node: a Java program and its files, or any other program ({@link #foreign}).
 *
 * @param mainClass fully qualified; empty for a program that is not written in Java, whose command
 *     line is in the arguments
 * @param classPath jars and directories, in order
 * @param jvmFlags flags of the JVM, heap included
 * @param arguments of the program
 * @param environment variables beyond a minimal set
 * @param files relative path in the node's directory to content, written before each first start
 * @param aotCache an ahead-of-time cache ({@code -XX:AOTCache}) made from the class path; null for
 *     none. It saves time only: a JVM that it does not fit starts without it
 */
public record NodeProgram(
    String mainClass,
    List<Path> classPath,
    List<String> jvmFlags,
    List<String> arguments,
    Map<String, String> environment,
    Map<String, String> files,
    @Nullable Path aotCache) {

  /** The variable of a Java program's environment that names another JDK than Ordeal's. */
  public static final String JAVA_HOME = "JAVA_HOME";

  public NodeProgram {
    classPath = List.copyOf(classPath);
    jvmFlags = List.copyOf(jvmFlags);
    arguments = List.copyOf(arguments);
    environment = Map.copyOf(environment);
    files = Map.copyOf(files);
  }

  /**
   * Returns a program that is not written in Java.
   *
   * @param command the program and its arguments
   * @param files as for a Java program
   */
  public static NodeProgram foreign(
      List<String> command, Map<String, String> environment, Map<String, String> files) {
    return new NodeProgram("", List.of(), List.of(), command, environment, files, null);
  }

  /** Returns the JDK that a Java program runs on; empty for Ordeal's own. */
  public Optional<Path> javaHome() {
    return Optional.ofNullable(environment.get(JAVA_HOME)).map(Path::of);
  }

  /** Writes its files below a node's directory. */
  public void writeFiles(Path directory) throws IOException {
    Files.createDirectories(directory.resolve("tmp"));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = directory.resolve(file.getKey());
      Files.createDirectories(path.toAbsolutePath().getParent());
      Files.writeString(path, file.getValue());
    }
  }

  /**
   * Returns the arguments of the {@code java} command.
   *
   * @param directory the node's directory, as its process sees it
   * @param seenClassPath the class path, as its process sees it
   */
  public List<String> javaArguments(Path directory, String seenClassPath) {
    List<String> command = new ArrayList<>(jvmFlags);
    command.add("-Djava.io.tmpdir=" + directory.resolve("tmp"));
    command.add("-XX:ErrorFile=" + directory.resolve("hs_err_pid%p.log"));
    command.addAll(List.of("-cp", seenClassPath, mainClass));
    command.addAll(arguments);
    return command;
  }

  /** Returns the harness's own class path, for programs that come with it. */
  public static List<Path> ownClassPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .map(Path::toAbsolutePath)
        .toList();
  }

  /** Returns the ahead-of-time cache of {@link #ownClassPath}, if the harness runs with one. */
  public static Optional<Path> ownAotCache() {
    String flag = "-XX:AOTCache=";
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(argument -> argument.startsWith(flag))
        .map(argument -> Path.of(argument.substring(flag.length())).toAbsolutePath())
        .findFirst();
  }

  /** Returns whether it is not a Java program. */
  public boolean isForeign() {
    return mainClass.isEmpty();
  }

  /**
   * Returns the ahead-of-time cache, unless the class path may have changed since it was made. JDK
   * 25.0.3 does not notice a rebuilt jar: it runs the cached classes, and so an earlier build.
   */
  public Optional<Path> currentAotCache() {
    long changed =
        classPath.stream()
            .map(Path::toFile)
            .mapToLong(entry -> entry.isFile() ? entry.lastModified() : Long.MAX_VALUE)
            .max()
            .orElse(0);
    return Optional.ofNullable(aotCache)
        .filter(cache -> Files.isReadable(cache) && cache.toFile().lastModified() >= changed);
  }
}
