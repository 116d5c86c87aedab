package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.jspecify.annotations.Nullable;
import org.ordeal.launcher.Installation;
import org.ordeal.launcher.PackedRelease;

/** A goal that runs one command of the release of Ordeal that has the plugin's version. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters.
abstract class OrdealMojo extends AbstractMojo {

  @Parameter(defaultValue = "${project}", readonly = true, required = true)
  MavenProject project;

  @Parameter(defaultValue = "${session}", readonly = true, required = true)
  MavenSession session;

  @Parameter(defaultValue = "${plugin.version}", readonly = true, required = true)
  private String version;

  /** Folder of the JDK for brokers, NameServers and controllers. Default: Ordeal's own Java. */
  @Parameter(property = "ordeal.brokerJavaHome")
  private @Nullable File brokerJavaHome;

  /** JVM options of the brokers, separated by blanks, such as {@code -XX:+UseG1GC -Xmx2g}. */
  @Parameter(property = "ordeal.brokerJavaOptions")
  private @Nullable String brokerJavaOptions;

  /** Further environment variables for Ordeal. */
  @Parameter private Map<String, @Nullable String> environmentVariables = new HashMap<>();

  /** Folder at which relative paths in the other parameters start. */
  @Parameter(defaultValue = "${basedir}", required = true)
  File workingDirectory;

  /** An unpacked release or a clone of Ordeal, to use in place of the resolved release. */
  @Parameter(property = "ordeal.home")
  private @Nullable File home;

  /** Folder into which the release is unpacked. Default: {@code ~/.cache/ordeal}. */
  @Parameter(property = "ordeal.cacheDirectory")
  private @Nullable File cacheDirectory;

  /** Skips the goal. No switch for tests does: a release must not miss its gate by accident. */
  @Parameter(property = "ordeal.skip", defaultValue = "false")
  private boolean skip;

  private final RepositorySystem resolver;

  OrdealMojo(RepositorySystem resolver) {
    this.resolver = resolver;
  }

  /** Does the goal's work. */
  abstract void run() throws IOException, MojoFailureException;

  /** Returns whether another module of this build does the goal's work. */
  boolean isForAnotherModule() {
    return false;
  }

  final MavenCommands commands() {
    return MavenCommands.of(session, version);
  }

  @Override
  public final void execute() throws MojoExecutionException, MojoFailureException {
    if (isForAnotherModule()) {
      return;
    }
    if (skip) {
      getLog().warn("Ordeal is skipped: nothing was tested.");
      return;
    }
    try {
      run();
    } catch (IOException e) {
      throw new MojoExecutionException("Ordeal could not be run: " + e, e);
    }
  }

  /** Runs a command, and copies its output into Maven's. */
  final CommandResult ordeal(List<String> arguments) throws IOException, MojoFailureException {
    ProcessBuilder command = installation().command(arguments).directory(workingDirectory);
    Map<String, String> environment = command.environment();
    environment.put("ORDEAL_MAVEN_ARGS", CallingBuild.arguments(session));
    if (brokerJavaHome != null) {
      environment.put("ORDEAL_BROKER_JAVA_HOME", brokerJavaHome.getPath());
    }
    if (brokerJavaOptions != null) {
      environment.put("ORDEAL_BROKER_JAVA_OPTIONS", brokerJavaOptions);
    }
    environmentVariables.forEach(
        (name, value) -> environment.put(name, value == null ? "" : value));
    MavenCommands commands = commands();
    return CommandResult.of(command, line -> getLog().info(commands.translate(line)));
  }

  /** Adds an option, unless its value is missing or empty. */
  static void add(List<String> arguments, String option, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      arguments.add(option + "=" + value);
    }
  }

  private Installation installation() throws IOException, MojoFailureException {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new MojoFailureException(
          "Ordeal's clusters need Linux. Build in a container, or leave the gate out by -Dordeal.skip.");
    }
    try {
      return Installation.at(home == null ? unpackRelease() : home.toPath());
    } catch (IllegalStateException noRelease) {
      throw new MojoFailureException(noRelease.getMessage(), noRelease);
    }
  }

  private Path unpackRelease() throws IOException, MojoFailureException {
    URL archive;
    try {
      archive = resolve("", PackedRelease.ARCHIVE);
    } catch (ArtifactResolutionException e) {
      throw new MojoFailureException(
          "Ordeal's release is in none of your repositories. Run 'mvn install -DskipTests' in a clone of Ordeal. "
              + e.getMessage(),
          e);
    }
    URL runtime = null;
    try {
      runtime = resolve(PackedRelease.PLATFORM, PackedRelease.RUNTIME);
    } catch (ArtifactResolutionException e) {
      getLog()
          .warn(
              "Ordeal needs a JDK 25 of this machine, since its own Java is missing: "
                  + e.getMessage());
    }
    return PackedRelease.unpack(
        archive, runtime, cacheDirectory == null ? PackedRelease.cache() : cacheDirectory.toPath());
  }

  /** Returns the address of an entry in a jar of the release. */
  private URL resolve(String classifier, String entry)
      throws ArtifactResolutionException, IOException {
    List<RemoteRepository> repositories = new ArrayList<>(project.getRemotePluginRepositories());
    repositories.addAll(project.getRemoteProjectRepositories());
    ArtifactRequest request =
        new ArtifactRequest(
            new DefaultArtifact("org.ordeal", "ordeal-distribution", classifier, "jar", version),
            repositories,
            null);
    Path jar =
        resolver.resolveArtifact(session.getRepositorySession(), request).getArtifact().getPath();
    return URI.create("jar:" + jar.toUri() + "!" + entry).toURL();
  }
}
