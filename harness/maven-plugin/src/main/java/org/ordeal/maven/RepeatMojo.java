package org.ordeal.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.eclipse.aether.RepositorySystem;
import org.jspecify.annotations.Nullable;

/** Repeats a stored trial on the present build, and fails unless it passes. */
@Mojo(name = "repeat", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
public final class RepeatMojo extends PolicyMojo {

  /**
   * The folder of a run or of a crash image, or a run's {@code spec.json}. A relative path begins
   * at the project for which Maven was started.
   */
  @Parameter(property = "ordeal.result")
  private @Nullable String result;

  /** Creates the goal. */
  @Inject
  public RepeatMojo(RepositorySystem resolver) {
    super(resolver);
  }

  @Override
  void run() throws IOException, MojoFailureException {
    if (result == null) {
      throw new MojoFailureException(
          "Name the run to repeat, as in -Dordeal.result=DIR. A closed gate prints the whole command.");
    }
    Path stored = Paths.get(session.getExecutionRootDirectory()).resolve(result);
    if (!Files.exists(stored)) {
      throw new MojoFailureException(
          "There is no result " + stored + ". If it was below target/, 'clean' has deleted it.");
    }
    boolean isRun = Files.isRegularFile(stored) || Files.exists(stored.resolve("run.json"));
    List<String> arguments =
        new ArrayList<>(
            isRun
                ? Arrays.asList("run", "--spec=" + stored)
                : Arrays.asList("explore", "--image=" + stored));
    add(arguments, "--system", currentSystem());
    if (!Files.exists(stored.resolve("walk.json"))) { // A walk stores nothing.
      add(arguments, "--store", project.getBuild().getDirectory() + "/ordeal-repeat");
    }
    CommandResult end = ordeal(arguments);
    if (end.exitCode() == CommandResult.FAILED) {
      throw new MojoFailureException("The repeated trial has failed; see its output.");
    }
    end.requireSuccess();
  }
}
