package org.ordeal.cluster.systems;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.model.failure.UsageException;

/**
 * {@code exec:<command>}: a broker that is any program on this machine. It is started with {@code
 * -c FILE}, one of RocketMQ's property files; see {@link ExecSystem}.
 */
public final class ExecProvider implements SystemProvider {

  /** End of an entry of a class path that stands for the jars of a directory. */
  private static final String ALL_JARS = "/*";

  @Override
  public String usage() {
    return "exec:<command>";
  }

  @Override
  public String description() {
    return "any broker program, started with -c and a property file";
  }

  @Override
  public SystemUnderTest resolve(String command, Consumer<String> progress) {
    List<String> words = new ArrayList<>(List.of(command.strip().split("\\s+")));
    if (words.getFirst().isEmpty()) {
      throw new UsageException(
          "The system 'exec' needs a command: exec:<command>, such as 'exec:./broker --quiet'.");
    }
    Path program = find(words.getFirst());
    words.set(0, program.toString());
    List<Path> nameServer = ReferenceProvider.classPath();
    return new ExecSystem(
        scheme() + ":" + command, Digests.of(files(words)), List.copyOf(words), nameServer);
  }

  /**
   * Returns the files that a command names by absolute paths: the program, jars and class paths.
   * They identify the build, which {@code java} alone does not.
   */
  static List<Path> files(List<String> command) {
    List<Path> files = new ArrayList<>();
    for (String word : command) {
      for (String part : word.split("[=:]")) {
        boolean all = part.endsWith(ALL_JARS);
        Path path = Path.of(all ? part.substring(0, part.length() - ALL_JARS.length()) : part);
        if (path.isAbsolute() && (all ? Files.isDirectory(path) : Files.isRegularFile(path))) {
          files.add(path);
        }
      }
    }
    return files;
  }

  private static Path find(String program) {
    if (!program.contains("/")) {
      for (String directory :
          System.getenv().getOrDefault("PATH", "/usr/bin:/bin").split(File.pathSeparator)) {
        if (!directory.isEmpty() && Files.isExecutable(Path.of(directory, program))) {
          return Path.of(directory, program).toAbsolutePath();
        }
      }
    }
    Path file = Path.of(program).toAbsolutePath().normalize();
    if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
      throw new UsageException("There is no program %s that can be executed.".formatted(file));
    }
    return file;
  }
}
