package org.ordeal.reports;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ordeal.model.run.ShellWords;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.SpecFile;

/**
 * The argument of {@code ordeal run --spec} that repeats a run. A simulation repeats from its seed,
 * a real run from the times of its faults.
 *
 * @param file in the run's directory; empty for the directory itself
 */
public record RepeatSpec(Path directory, String file) {

  /** Returns nothing for a run that lacks the file. */
  public static Optional<RepeatSpec> of(Path directory, boolean simulated) {
    RunDirectory run = new RunDirectory(directory);
    if (!simulated && Files.isRegularFile(run.executed())) {
      return Optional.of(new RepeatSpec(directory, ""));
    }
    return Files.isRegularFile(run.file(SpecFile.NAME))
        ? Optional.of(new RepeatSpec(directory, SpecFile.NAME))
        : Optional.empty();
  }

  /** Returns it as a word for a shell, relative to the working directory if it lies there. */
  public String argument() {
    Path here = Path.of("").toAbsolutePath();
    Path path = directory.toAbsolutePath().resolve(file).normalize();
    String shown = (path.startsWith(here) ? here.relativize(path) : path).toString();
    return ShellWords.quoted(shown.isEmpty() ? "." : shown);
  }
}
