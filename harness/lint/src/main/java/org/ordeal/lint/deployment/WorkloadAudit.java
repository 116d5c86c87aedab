package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.lint.container.ContainerRole;
import org.ordeal.lint.container.FileMount;
import org.ordeal.lint.deployment.Manifest.Reader;

/**
 * Accounts for every workload of the manifests, so that none is passed over in silence.
 *
 * @param files all that were read, of all clusters, with their pods
 */
record WorkloadAudit(Manifests manifests, List<PropertyLines> files) {

  /**
   * The workloads around one cluster, beside its brokers that were read.
   *
   * @param missing brokers that belong to it; without them, the files describe another cluster
   * @param doubtful workloads that may be no brokers, or belong to another variant of the cluster
   * @param nameServers number of the containers of NameServers
   * @param controllers number of the containers of controllers
   */
  record Result(
      List<UnreadWorkload> missing,
      List<UnreadWorkload> doubtful,
      int nameServers,
      int controllers) {}

  Result of(List<PropertyLines> cluster) {
    List<BrokerPods> pods = cluster.stream().flatMap(file -> file.pods().stream()).toList();
    List<UnreadWorkload> missing = new ArrayList<>();
    List<UnreadWorkload> doubtful = new ArrayList<>();
    (pods.isEmpty() ? missing : doubtful).addAll(manifests.templates());
    for (Manifest manifest : manifests.all()) {
      for (DeclaredWorkload workload : manifest.workloads) {
        if (workload.mayBeBroker() && !isUnderstood(manifest, workload)) {
          (belongsTo(pods, manifest, workload) ? missing : doubtful)
              .add(explain(manifest, workload));
        }
      }
    }
    return new Result(
        missing,
        doubtful,
        count(ContainerRole.NAMESERVER, pods),
        count(ContainerRole.CONTROLLER, pods));
  }

  private boolean isUnderstood(Manifest manifest, DeclaredWorkload workload) {
    return readers(manifest, workload).allMatch(manifests::hasKnownSettings)
        && files.stream()
            .flatMap(file -> file.pods().stream())
            .anyMatch(
                pods ->
                    pods.manifest().equals(manifest.name()) && pods.name().equals(workload.name()));
  }

  private static Stream<Reader> readers(Manifest manifest, DeclaredWorkload workload) {
    return manifest.readers.stream().filter(reader -> reader.pods().name().equals(workload.name()));
  }

  /**
   * Kubernetes runs a cluster from many manifests, but each Compose file is a variant of its own.
   */
  private boolean belongsTo(List<BrokerPods> pods, Manifest manifest, DeclaredWorkload workload) {
    boolean mountsBrokersFile =
        manifest.candidates.stream()
            .filter(candidate -> candidate.pods().name().equals(workload.name()))
            .flatMap(manifests::mountedFiles)
            .findAny()
            .isPresent();
    if (workload.role() == ContainerRole.UNKNOWN && !mountsBrokersFile) {
      return pods.isEmpty() && workload.image().isOfServers();
    }
    return pods.isEmpty()
        || pods.stream()
            .anyMatch(
                other ->
                    workload.inCompose()
                        ? other.manifest().equals(manifest.name())
                        : !other.inCompose());
  }

  private UnreadWorkload explain(Manifest manifest, DeclaredWorkload workload) {
    Optional<Reader> reader = readers(manifest, workload).findFirst();
    Optional<String> map = reader.flatMap(this::absentConfigMap);
    String reason;
    String advice;
    if (map.isPresent()) {
      reason = "it reads the ConfigMap %s, which is not among the files".formatted(map.get());
      advice = "Correct that name, or add the ConfigMap.";
    } else if (reader.isPresent()) {
      reason =
          manifests.hasKnownSettings(reader.get())
              ? "it reads none of these files"
              : "the file that it reads is not at hand";
      advice = "Mount its file, or " + UnreadWorkload.PLAIN_FILES;
    } else if (workload.inCompose() && workload.role() == ContainerRole.BROKER) {
      reason = "it takes a part of its declaration from another service";
      advice = "Give the output of 'docker compose config'.";
    } else {
      reason = "nothing shows which brokers it starts from %s".formatted(workload.image().name());
      advice = "If it starts any, give their pods, or " + UnreadWorkload.PLAIN_FILES;
    }
    return new UnreadWorkload(
        manifest.name(), workload.line(), workload.kind() + " " + workload.name(), reason, advice);
  }

  private Optional<String> absentConfigMap(Reader reader) {
    String prefix = FileMount.inMap("");
    return reader.sources().stream()
        .filter(source -> source.startsWith(prefix) && !source.contains("/"))
        .map(source -> source.substring(prefix.length()))
        .filter(
            name ->
                manifests.all().stream()
                    .flatMap(manifest -> manifest.embedded.stream())
                    .noneMatch(entry -> entry.map().equals(name)))
        .sorted()
        .findFirst();
  }

  /** Counts containers in the brokers' manifests, and in those beside them that have no brokers. */
  private int count(ContainerRole role, List<BrokerPods> pods) {
    List<Manifest> own =
        manifests.all().stream()
            .filter(manifest -> pods.stream().anyMatch(p -> p.manifest().equals(manifest.name())))
            .toList();
    return manifests.all().stream()
        .filter(
            manifest ->
                own.contains(manifest)
                    || (manifest.readers.isEmpty() && own.stream().anyMatch(manifest::isBeside)))
        .flatMap(manifest -> manifest.workloads.stream())
        .filter(workload -> workload.role() == role)
        .mapToInt(DeclaredWorkload::replicas)
        .sum();
  }
}
