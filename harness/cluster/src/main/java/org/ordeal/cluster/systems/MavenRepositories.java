package org.ordeal.cluster.systems;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.runtime.standalonestatic.StandaloneStaticRuntime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.VersionRangeRequest;
import org.eclipse.aether.resolution.VersionRangeResolutionException;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ArtifactTransferException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.version.Version;
import org.ordeal.model.failure.UsageException;

/**
 * Fetches artifacts into the user's local repository, by Maven's resolver and the user's settings.
 * MIMA applies the settings as Maven does. A missing or wrong checksum is an error.
 */
final class MavenRepositories implements AutoCloseable {

  /**
   * The priority of the manager that notes where each file came from; NaN switches it off. Maven
   * 3.10 writes these notes in a form that this resolver takes for another repository.
   */
  private static final String ORIGINS = "aether.priority.EnhancedLocalRepositoryManagerFactory";

  private final Context maven;
  private final List<RemoteRepository> repositories;

  /**
   * Asks the repositories of active profiles, and then Maven Central.
   *
   * @param progress takes one line if anything is downloaded
   * @throws UsageException if the settings cannot be read
   */
  MavenRepositories(MavenOptions options, Consumer<String> progress) {
    Settings settings = settings(options);
    // As in Maven, these options choose the certificates. The JDK reads only system properties.
    Maps.filterKeys(options.properties(), name -> name.startsWith("javax.net.ssl."))
        .forEach(System::setProperty);
    List<String> profiles = options.profiles();
    maven =
        new StandaloneStaticRuntime()
            .create(
                ContextOverrides.create()
                    .withUserSettings(true)
                    .withEffectiveSettings(settings)
                    .withMavenUserHomeOverride(MavenOptions.userFolder())
                    .userProperties(options.properties())
                    .configProperties(Map.of(ORIGINS, "NaN"))
                    .withActiveProfileIds(
                        profiles.stream().filter(id -> !id.startsWith("!")).toList())
                    .withInactiveProfileIds(
                        profiles.stream()
                            .filter(id -> id.startsWith("!"))
                            .map(id -> id.substring(1))
                            .toList())
                    .offline(options.offline() || settings.isOffline())
                    .checksumPolicy(ContextOverrides.ChecksumPolicy.FAIL)
                    .repositories(List.of())
                    .transferListener(new Downloads(progress))
                    .build());
    repositories = new ArrayList<>(maven.remoteRepositories());
    add(ContextOverrides.CENTRAL);
  }

  /** MIMA would read the files too, but it ignores {@code <offline>} in them. */
  private static Settings settings(MavenOptions options) {
    Properties properties = new Properties();
    properties.putAll(options.properties());
    DefaultSettingsBuildingRequest request = new DefaultSettingsBuildingRequest();
    request.setUserSettingsFile(options.userSettings().toFile());
    Path global = options.globalSettings();
    request.setGlobalSettingsFile(global == null ? null : global.toFile());
    request.setSystemProperties(System.getProperties()).setUserProperties(properties);
    try {
      return new DefaultSettingsBuilderFactory()
          .newInstance()
          .build(request)
          .getEffectiveSettings();
    } catch (SettingsBuildingException e) {
      throw new UsageException("Maven's settings could not be read: " + e.getMessage(), e);
    }
  }

  /** Also asks a repository, or its mirror, unless the settings have one of its id. */
  void add(RemoteRepository repository) {
    RemoteRepository reached =
        maven
            .repositorySystem()
            .newResolutionRepositories(session(), List.of(repository))
            .getFirst();
    if (repositories.stream().noneMatch(known -> known.getId().equals(reached.getId()))) {
      repositories.add(reached);
    }
  }

  /** Asks a repository first, at its own address: proxies and credentials apply, but no mirror. */
  void addUnmirrored(RemoteRepository repository) {
    repositories.addFirst(maven.repositorySystem().newDeploymentRepository(session(), repository));
  }

  private RepositorySystemSession session() {
    return maven.repositorySystemSession();
  }

  /**
   * Returns the jars of some artifacts and all that they need at run time, in class path order.
   *
   * @param coordinates such as {@code org.apache.rocketmq:rocketmq-broker:5.1.0}
   */
  List<Path> resolve(List<String> coordinates) throws DependencyResolutionException {
    CollectRequest collect = new CollectRequest();
    for (String coordinate : coordinates) {
      collect.addDependency(new Dependency(new DefaultArtifact(coordinate), "runtime"));
    }
    collect.setRepositories(repositories);
    return maven
        .repositorySystem()
        .resolveDependencies(session(), new DependencyRequest(collect, null))
        .getArtifactResults()
        .stream()
        .map(result -> result.getArtifact().getFile().toPath())
        .filter(jar -> jar.toString().endsWith(".jar"))
        .toList();
  }

  /** Returns the published and the locally installed versions of an artifact, oldest first. */
  List<String> versions(String groupAndArtifact) throws VersionRangeResolutionException {
    return maven
        .repositorySystem()
        .resolveVersionRange(
            session(),
            new VersionRangeRequest(
                new DefaultArtifact(groupAndArtifact + ":[0,)"), repositories, null))
        .getVersions()
        .stream()
        .map(Version::toString)
        .toList();
  }

  /** Returns Maven's sentence with the repository and its answer, without passwords in URLs. */
  static String reason(DependencyResolutionException failure) {
    Throwable named =
        Throwables.getCausalChain(failure).stream()
            .filter(ArtifactTransferException.class::isInstance)
            .findFirst()
            .orElse(failure);
    return String.valueOf(named.getMessage())
        .replaceAll("://[^/@\\s]+@", "://")
        .replaceFirst("\\.?$", ".");
  }

  @Override
  public void close() {
    maven.close();
  }

  /** Says once that a download has begun. Maven downloads with several threads. */
  private static final class Downloads extends AbstractTransferListener {
    private final AtomicBoolean announced = new AtomicBoolean();
    private final Consumer<String> progress;

    Downloads(Consumer<String> progress) {
      this.progress = progress;
    }

    @Override
    public void transferStarted(TransferEvent event) {
      String name = event.getResource().getResourceName().replaceFirst(".*/", "");
      if (name.matches(".*\\.(pom|jar)") && !announced.getAndSet(true)) {
        progress.accept(
            "downloading %s and further libraries into the local Maven repository"
                .formatted(name.replaceFirst("\\.\\w+$", "")));
      }
    }
  }
}
