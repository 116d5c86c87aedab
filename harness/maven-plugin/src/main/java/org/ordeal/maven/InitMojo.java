package org.ordeal.maven;

import java.io.IOException;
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

/** Writes a first policy for a build. Never overwrites one. */
@Mojo(name = "init", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
public final class InitMojo extends PolicyMojo {

  /** The topology that you run, such as {@code controller}. */
  @Parameter(property = "ordeal.topology")
  private @Nullable String topology;

  /** Your property files, or their folder. They give the topology and the settings. */
  @Parameter(property = "ordeal.like")
  private List<String> like = new ArrayList<>();

  /** Creates the goal. */
  @Inject
  public InitMojo(RepositorySystem resolver) {
    super(resolver);
  }

  @Override
  void run() throws IOException, MojoFailureException {
    List<String> arguments = new ArrayList<>(Arrays.asList("gate", "--init"));
    add(arguments, "--system", system());
    add(arguments, "--policy", policy);
    add(arguments, "--topology", topology);
    like.forEach(file -> add(arguments, "--like", file));
    ordeal(arguments).requireSuccess();
  }
}
