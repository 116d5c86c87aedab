package org.ordeal.launcher;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An unpacked release or a clone of Ordeal, whose command line does all the work in a process of
 * its own. That process finds its Java, whichever JVM the caller runs on. Immutable.
 */
public final class Installation {
  private final Path program;

  private Installation(Path program) {
    this.program = program;
  }

  /**
   * Returns the installation in a directory.
   *
   * @throws IllegalStateException if the directory has none
   */
  public static Installation at(Path home) {
    Path program = home.resolve("ordeal").toAbsolutePath();
    if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
      throw new IllegalStateException(
          home + " is no release of Ordeal: it has no program 'ordeal'.");
    }
    return new Installation(program);
  }

  /** Returns a command of Ordeal, with its errors merged into its output. */
  public ProcessBuilder command(List<String> arguments) {
    List<String> words = new ArrayList<>();
    words.add(program.toString());
    words.addAll(arguments);
    return new ProcessBuilder(words).redirectErrorStream(true);
  }
}
