package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.inject.Inject;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.eclipse.aether.RepositorySystem;
import org.jspecify.annotations.Nullable;

/** Tests a build under faults, and fails unless it keeps the guarantees of its policy. */
@Mojo(
    name = "gate",
    defaultPhase = LifecyclePhase.VERIFY,
    requiresDependencyResolution = ResolutionScope.RUNTIME,
    threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters.
public final class GateMojo extends PlanMojo {

  /** Goes on after the first failure. */
  @Parameter(property = "ordeal.keepGoing", defaultValue = "false")
  private boolean keepGoing;

  /** Folder for {@code TEST-ordeal.xml}. */
  @Parameter(defaultValue = "${project.build.directory}/failsafe-reports")
  private File reportsDirectory;

  /** A Markdown file to which the summary is appended. Default: that of a job on GitHub. */
  @Parameter(property = "ordeal.summary", defaultValue = "${env.GITHUB_STEP_SUMMARY}")
  private @Nullable String summary;

  /** Creates the goal. */
  @Inject
  public GateMojo(RepositorySystem resolver) {
    super(resolver);
  }

  @Override
  void run() throws IOException, MojoFailureException {
    Path published = Files.createDirectories(reportsDirectory.toPath()).resolve("TEST-ordeal.xml");
    Path written = store.toPath().resolve("junit.xml");
    // No pass of an earlier build may survive, even if Maven is killed.
    GateReport.writeUntested(published, "The gate has not finished.");
    Files.deleteIfExists(written);
    CommandResult result;
    try {
      result = ordeal(arguments());
    } catch (MojoFailureException notStarted) {
      GateReport.writeUntested(published, String.valueOf(notStarted.getMessage()));
      throw notStarted;
    }
    getLog().info(GateReport.publish(result, written, published, commands()));
  }

  private List<String> arguments() throws IOException, MojoFailureException {
    List<String> arguments = gate("--run");
    add(arguments, "--summary", summary);
    if (keepGoing) {
      arguments.add("--keep-going");
    }
    return arguments;
  }
}
