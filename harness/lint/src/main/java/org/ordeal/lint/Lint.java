package org.ordeal.lint;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.lint.deployment.BrokerPods;
import org.ordeal.lint.deployment.ClusterWords;
import org.ordeal.lint.deployment.Clusters;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.deployment.FolderListing;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.Release;
import org.ordeal.lint.rules.AddressRules;
import org.ordeal.lint.rules.ClusterRules;
import org.ordeal.lint.rules.CommentRules;
import org.ordeal.lint.rules.CommitLogRules;
import org.ordeal.lint.rules.DurabilityRules;
import org.ordeal.lint.rules.Finding;
import org.ordeal.lint.rules.GroupRules;
import org.ordeal.lint.rules.HostRules;
import org.ordeal.lint.rules.PodRules;
import org.ordeal.lint.rules.RangeRules;
import org.ordeal.lint.rules.Rule;
import org.ordeal.lint.rules.SharedMachineRules;
import org.ordeal.lint.rules.ValueRules;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.failure.UsageException;

/** Checks the configuration of a cluster. Stateless; safe for use by several threads. */
public final class Lint {

  private final KnownKeys keys = KnownKeys.load();
  private final Release release;
  private final List<Rule> rules;

  /**
   * Makes every rule.
   *
   * @param version the version of RocketMQ that reads the files; empty for any
   * @throws UsageException where the table of keys does not reach to that version
   */
  public Lint(String version) {
    if (!version.isEmpty()
        && (!version.matches("\\d+(\\.\\d+)*") || keys.isBefore(version, keys.oldest()))) {
      throw new UsageException(
          "The keys of RocketMQ '%s' are not known; give a version from %s on."
              .formatted(version, keys.oldest()));
    }
    release = new Release(keys, version);
    ClusterRules cluster = new ClusterRules();
    rules =
        List.of(
            new ValueRules(keys, version),
            new RangeRules(),
            new AddressRules(),
            new DurabilityRules(keys, version),
            new CommitLogRules(release),
            new GroupRules(),
            new PodRules(),
            new HostRules(),
            cluster,
            new SharedMachineRules(),
            new CommentRules(cluster));
  }

  /**
   * The outcome for one cluster.
   *
   * @param files the names of its files; {@code MANIFEST#KEY} for one in a ConfigMap
   * @param sources the files on disk that these, and the pods that read them, stand in
   * @param findings by file in the given order, then by line
   * @param cluster a sentence on the cluster; empty where no file is a broker's
   */
  public record Report(
      List<String> files, List<String> sources, List<Finding> findings, Optional<String> cluster) {
    public Report {
      files = List.copyOf(files);
      sources = List.copyOf(sources);
      findings = List.copyOf(findings);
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
  public List<Report> check(List<Path> paths) {
    List<List<PropertyLines>> clusters = Clusters.read(paths, release);
    List<String> unread = FolderListing.assumptions(paths, FolderListing::isOpen);
    return clusters.stream().map(files -> report(files, unread)).toList();
  }

  private Report report(List<PropertyLines> files, List<String> unread) {
    List<Finding> findings = new ArrayList<>();
    rules.forEach(rule -> rule.check(files, findings::add));
    List<String> order = files.stream().map(PropertyLines::name).toList();
    return new Report(
        order,
        Stream.concat(
                order.stream().map(name -> name.split("#", 2)[0]),
                files.stream().flatMap(file -> file.pods().stream()).map(BrokerPods::manifest))
            .distinct()
            .toList(),
        findings.stream()
            .distinct()
            .sorted(
                Comparator.comparingInt((Finding finding) -> order.indexOf(finding.file()))
                    .thenComparingInt(Finding::line))
            .toList(),
        Deployment.of(files, release, unread).map(ClusterWords::of));
  }
}
