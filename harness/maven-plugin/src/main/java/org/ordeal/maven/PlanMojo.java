package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.eclipse.aether.RepositorySystem;
import org.jspecify.annotations.Nullable;

/** A goal that plans the trials of a gate, to run them or to show them. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters.
abstract class PlanMojo extends PolicyMojo {

  /** An earlier release, such as {@code rocketmq:5.5.1}. Its failures do not close the gate. */
  @Parameter(property = "ordeal.baseline")
  private @Nullable String baseline;

  /** A part of the policy, as {@code ordeal gate --only} takes it. */
  @Parameter(property = "ordeal.only")
  private @Nullable String only;

  /** Folder for the page and the runs. Results of the same build that it has already count. */
  @Parameter(property = "ordeal.store", defaultValue = "${project.build.directory}/ordeal")
  File store;

  PlanMojo(RepositorySystem resolver) {
    super(resolver);
  }

  /** Returns the arguments of {@code ordeal gate} with {@code --run} or {@code --dry-run}. */
  final List<String> gate(String mode) throws IOException, MojoFailureException {
    Path file = workingDirectory.toPath().resolve(policy);
    if (!Files.exists(file)) {
      // With a line break in the message, Maven appends nothing to the command.
      throw new MojoFailureException(
          "There is no policy " + file + ".\nWrite a first one: " + commands().goal("init"));
    }
    List<String> arguments = new ArrayList<>(Arrays.asList("gate", mode));
    add(arguments, "--system", currentSystem());
    add(arguments, "--policy", policy);
    add(arguments, "--store", store.getPath());
    add(arguments, "--baseline", baseline);
    add(arguments, "--only", only);
    return arguments;
  }
}
