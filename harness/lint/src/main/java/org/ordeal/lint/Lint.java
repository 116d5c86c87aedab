package org.ordeal.lint;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.ClusterSummary;
import org.ordeal.lint.deployment.Clusters;
import org.ordeal.lint.deployment.Clusters.ClusterFiles;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.Release;
import org.ordeal.lint.deployment.SuggestedFault;
import org.ordeal.lint.deployment.UnreadWorkload;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.lint.rules.Reporter;
import org.ordeal.lint.rules.Rule;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.failure.UsageException;

/** Checks the configuration of a cluster. Stateless; safe for use by several threads. */
public final class Lint {

  private final Release release;

  /**
   * Creates a linter for one release.
   *
   * @param version the version of RocketMQ that reads the files; empty for that of their images, or
   *     else any
   * @throws UsageException where the table of keys does not reach to that version
   */
  public Lint(String version) {
    KnownKeys keys = KnownKeys.load();
    if (!version.isEmpty()
        && (!version.matches("\\d+(\\.\\d+)*") || keys.isBefore(version, keys.oldest()))) {
      throw new UsageException(
          "The keys of RocketMQ '%s' are not known; give a version from %s on."
              .formatted(version, keys.oldest()));
    }
    release = new Release(keys, version);
  }

  /**
   * The outcome for one cluster.
   *
   * @param files the names of its files; {@code MANIFEST#KEY} for one in a ConfigMap
   * @param sources the files on disk that contain these files or declare their pods
   * @param issues by file in the given order, then by line
   * @param defects the known defects of the release; see {@link DefectList}
   * @param cluster a sentence on the cluster; empty where no file is a broker's
   * @param options the fault that is most worth a try and the {@link Deployment#options}, as
   *     options of a run; empty where no run can have the files
   * @param unread sentences on what could not be read; {@code cluster} has them too
   */
  public record LintReport(
      List<String> files,
      List<String> sources,
      List<LintIssue> issues,
      List<LintIssue> defects,
      Optional<String> cluster,
      Optional<String> options,
      List<String> unread) {
    public LintReport {
      files = List.copyOf(files);
      sources = List.copyOf(sources);
      issues = List.copyOf(issues);
      unread = List.copyOf(unread);
    }
  }

  /**
   * Checks files by themselves and against one another.
   *
   * @param paths files and folders of one cluster, in any order. Where two files of a folder are of
   *     one broker, each folder in it is taken for a cluster of its own
   * @return a report for each cluster
   * @throws UsageException if a file is missing, unreadable or no configuration
   */
  public List<LintReport> check(List<Path> paths) {
    return Clusters.read(paths, release).stream().map(this::report).toList();
  }

  /**
   * Returns the properties of one broker's file, as the release reads them.
   *
   * @throws UsageException if the file is unreadable, or is no broker's
   */
  public Map<String, String> brokerProperties(Path file) {
    List<PropertyLines> brokers =
        Clusters.read(List.of(file), release).stream()
            .flatMap(cluster -> cluster.files().stream())
            .filter(one -> one.kind() == KnownKeys.ServerKind.BROKER)
            .toList();
    if (brokers.size() != 1) {
      throw new UsageException("%s is not the property file of one broker.".formatted(file));
    }
    return release.withoutUnknownKeys(brokers.getFirst()).properties();
  }

  private LintReport report(ClusterFiles cluster) {
    List<PropertyLines> files = cluster.files();
    List<LintIssue> issues = new ArrayList<>();
    for (UnreadWorkload missing : cluster.missing()) {
      issues.add(
          new LintIssue(
              Severity.WARNING,
              missing.file(),
              missing.line(),
              missing.name(),
              missing.problem(),
              missing.advice()));
    }
    Rule.all(cluster.release()).forEach(rule -> rule.check(files, issues::add));
    // A line that has no effect may hide an error, which its correction must not bring as a
    // surprise.
    List<PropertyLines> meant = files.stream().map(cluster.release()::corrected).toList();
    Reporter hidden =
        next -> {
          if (next.severity() == Severity.ERROR && issues.stream().noneMatch(next::repeats)) {
            issues.add(
                new LintIssue(
                    Severity.NOTE,
                    next.file(),
                    next.line(),
                    next.key(),
                    "(after the corrections) " + next.what(),
                    next.advice()));
          }
        };
    Rule.all(cluster.release()).forEach(rule -> rule.check(meant, hidden));
    List<String> order = files.stream().map(PropertyLines::name).toList();
    boolean complete = cluster.missing().isEmpty();
    Optional<Deployment> deployment = complete ? Deployment.of(cluster, 0) : Optional.empty();
    return new LintReport(
        order,
        Stream.concat(
                order.stream().map(name -> name.split("#", 2)[0]),
                files.stream().flatMap(file -> file.pods().stream()).map(BrokerPods::manifest))
            .distinct()
            .toList(),
        issues.stream()
            .distinct()
            .sorted(
                Comparator.comparingInt((LintIssue issue) -> order.indexOf(issue.file()))
                    .thenComparingInt(LintIssue::line))
            .toList(),
        deployment.map(one -> defects(cluster, one)).orElse(List.of()),
        complete ? deployment.map(ClusterSummary::of) : Optional.of(incomplete(cluster)),
        deployment
            .filter(whole -> whole.mistake().isEmpty())
            .map(whole -> " --faults " + SuggestedFault.of(whole) + whole.options()),
        cluster.unread());
  }

  private static String incomplete(ClusterFiles cluster) {
    return Stream.concat(
            Stream.of("Not all brokers are understood, so nothing is known of what they keep."),
            cluster.unread().stream())
        .collect(Collectors.joining(" "));
  }

  private static List<LintIssue> defects(ClusterFiles cluster, Deployment whole) {
    var brokers =
        cluster.files().stream()
            .filter(file -> file.kind() == KnownKeys.ServerKind.BROKER)
            .map(
                file ->
                    cluster
                        .release()
                        .configuration(
                            file,
                            whole.alike() ? whole.topology() : file.configuration().topology()));
    boolean proxy = whole.features().contains(Deployment.Component.PROXY);
    return DefectList.of(cluster.release().traits(), brokers.toList(), proxy);
  }
}
