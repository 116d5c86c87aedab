package org.ordeal.cli.options;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.systems.DistributionProvider;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Rollout;
import org.ordeal.model.store.RunDirectory;

/**
 * Finds the build of a stored result from any folder. A result names its {@code dist:} as the user
 * did, and so often relative to the folder of that command.
 */
public final class StoredBuild {
  private StoredBuild() {}

  /**
   * Returns a run with builds that this command can find; unchanged unless it is a stored run.
   *
   * @param source a run directory, or a specification's file
   */
  static RunSpec located(RunSpec run, Path source) {
    Path folder = Files.isDirectory(source) ? source : source.toAbsolutePath().resolveSibling("");
    if (!isRun(folder)) {
      return run;
    }
    Rollout rollout = run.rollout();
    return run.withSystem(located(run.system(), folder))
        .withRollout(
            rollout == null
                ? null
                : new Rollout(located(rollout.system(), folder), rollout.cluster()));
  }

  /**
   * Returns the name of a system for this command. A relative folder begins where the run was made.
   * If the result does not say that, or was copied, it begins here or else above the result.
   */
  public static String located(String system, Path result) {
    String folder = DistributionProvider.directoryOf(system).orElse(null);
    if (folder == null) {
      return system;
    }
    Path here = Path.of("").toAbsolutePath();
    List<Path> starts = new ArrayList<>();
    workingDirectory(result).ifPresent(starts::add);
    starts.add(here);
    for (Path above = realPath(result); above != null; above = above.getParent()) {
      starts.add(above);
    }
    return starts.stream()
        .filter(start -> Files.isDirectory(start.resolve(folder).resolve("lib")))
        .findFirst()
        .filter(start -> !start.equals(here))
        .map(start -> DistributionProvider.nameOf(start.resolve(folder).normalize()))
        .orElse(system);
  }

  private static boolean isRun(Path folder) {
    return Files.isRegularFile(folder.resolve("run.json"));
  }

  private static Optional<Path> workingDirectory(Path result) {
    return Optional.of(result)
        .filter(StoredBuild::isRun)
        .map(run -> new RunDirectory(run).info().origin().machine().get(Origin.DIRECTORY))
        .map(Path::of);
  }

  private static Path realPath(Path result) {
    try {
      return result.toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
