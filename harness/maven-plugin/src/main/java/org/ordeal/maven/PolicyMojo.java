package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.RepositorySystem;
import org.jspecify.annotations.Nullable;

/** A goal about one build and its policy. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters.
abstract class PolicyMojo extends OrdealMojo {
  private static final String DISTRIBUTION = "dist:";

  /**
   * The build to test, such as {@code dist:DIR}, {@code rocketmq:5.5.1} or {@code reference}.
   * Default: the jar of this module and its runtime dependencies.
   */
  @Parameter(property = "ordeal.system")
  private @Nullable String system;

  /** The policy file. */
  @Parameter(property = "ordeal.policy", defaultValue = "ordeal-policy.yaml", required = true)
  String policy;

  PolicyMojo(RepositorySystem resolver) {
    super(resolver);
  }

  /** Maven runs a goal of the command line in every module. */
  @Override
  final boolean isForAnotherModule() {
    return !declaresPlugin(project)
        && session.getProjects().stream().anyMatch(PolicyMojo::declaresPlugin);
  }

  private static boolean declaresPlugin(MavenProject module) {
    return module.getPlugin(MavenCommands.PLUGIN) != null;
  }

  /** Returns {@link #system()}, unless it is a distribution without this build's code. */
  final String currentSystem() throws IOException, MojoFailureException {
    String name = system();
    if (name.startsWith(DISTRIBUTION)) {
      Path folder = workingDirectory.toPath().resolve(name.substring(DISTRIBUTION.length()));
      long start = session.getStartTime().toInstant().toEpochMilli();
      new DistributionCheck(folder.toFile(), ReactorModule.all(session), start).requireCurrent();
    }
    return name;
  }

  /** Returns the value of {@code --system}. Gathers the module's jars if the user names none. */
  final String system() throws IOException, MojoFailureException {
    if (system != null && !system.isEmpty()) {
      return system;
    }
    List<File> jars = new ArrayList<>();
    if (project.getArtifact().getArtifactHandler().isAddedToClasspath()) {
      jars.add(jarOf(project.getArtifact()));
    }
    for (Artifact dependency : project.getArtifacts()) {
      if (dependency.getArtifactHandler().isAddedToClasspath()) {
        jars.add(jarOf(dependency));
      }
    }
    Path folder = Paths.get(project.getBuild().getDirectory(), "ordeal-build");
    ModuleJars.gather(jars, folder);
    return DISTRIBUTION + workingDirectory.toPath().toRealPath().relativize(folder.toRealPath());
  }

  private static File jarOf(Artifact artifact) throws MojoFailureException {
    File file = artifact.getFile();
    if (file == null || !file.isFile()) {
      throw new MojoFailureException(
          artifact.getArtifactId()
              + " is not packaged yet: put the phase 'package' before this goal.");
    }
    return file;
  }
}
