package org.ordeal.findings;

import java.lang.module.ModuleDescriptor.Version;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunSpec;
import org.ordeal.verdict.guarantee.FaultImpact;

/**
 * A defect of Apache RocketMQ that was traced to its source. Immutable.
 *
 * @param id never changes: results name it, and it is the anchor in {@code docs/findings.md}. A bug
 *     that others have published is {@code rocketmq-ISSUE}
 * @param title one clause, without a full stop
 */
public record KnownDefect(
    String id,
    String title,
    DefectAssessment assessment,
    Releases releases,
    DefectScope configuration,
    Signatures signatures,
    Remedy remedy,
    Analysis analysis) {

  /** Sorts by the sum of the grades of harm and likelihood, then by harm. */
  @SuppressWarnings("EnumOrdinal") // the grades
  public static final Comparator<KnownDefect> GRAVEST_FIRST =
      Comparator.comparing(
          KnownDefect::assessment,
          Comparator.<DefectAssessment>comparingInt(
                  one -> one.harm().ordinal() + one.likelihood().ordinal())
              .thenComparing(DefectAssessment::harm));

  public KnownDefect {
    String upgrade = "Upgrade to %s or later.".formatted(releases.repaired);
    remedy = remedy == null ? new Remedy(upgrade, Map.of(), false, null) : remedy;
    signatures = signatures == null ? new Signatures(List.of(), List.of(), Set.of()) : signatures;
    analysis = analysis == null ? Analysis.NONE : analysis;
  }

  /**
   * The releases that have a defect.
   *
   * @param since the first release whose source has it
   * @param orEarlier whether older releases may have it too, since they were not read
   * @param repaired the first release without it; null if the newest has it
   * @param seen the releases on which it was seen
   */
  public record Releases(
      String since, boolean orEarlier, @Nullable String repaired, List<String> seen) {

    /** Says whether Ordeal has reproduced the defect, as a sentence. */
    public String evidence() {
      return seen.isEmpty()
          ? "Known from reading its repair."
          : "Reproduced on %s.".formatted(String.join(", ", seen));
    }

    /** A build that names no release, such as a fork, has what no release has repaired. */
    public boolean contain(String release) {
      return release.matches("\\d{1,4}(\\.\\d{1,4})*")
          ? !isBefore(release, since) && (repaired == null || isBefore(release, repaired))
          : repaired == null;
    }

    @Override
    public String toString() {
      return "since %s%s%s"
          .formatted(
              since,
              orEarlier ? " or earlier" : "",
              repaired == null ? "" : ", repaired in " + repaired);
    }

    private static boolean isBefore(String release, String other) {
      return Version.parse(release).compareTo(Version.parse(other)) < 0;
    }
  }

  /**
   * The configurations that have a defect.
   *
   * @param topologies null for all
   * @param flush null for both modes
   * @param on a property that must be true, or a line {@code key=value}; null for none
   * @param when a further condition; null for none
   * @param proxy whether only clients of a proxy meet it
   * @param unless each of these properties turns the defective component off
   * @param losesTo the faults under which the defect takes acknowledged messages
   * @param survives one of these faults that a topology makes up for by a fail-over
   * @param repaired by topology: the first release without the defect, where others still have it
   */
  public record DefectScope(
      @Nullable Set<Topology> topologies,
      @Nullable Flush flush,
      @Nullable String on,
      @Nullable StoreCondition when,
      boolean proxy,
      Map<String, String> unless,
      Set<FaultImpact> losesTo,
      Map<Topology, FaultImpact> survives,
      Map<Topology, String> repaired) {

    public DefectScope {
      unless = unless == null ? Map.of() : Map.copyOf(unless);
      losesTo = losesTo == null ? Set.of() : Set.copyOf(losesTo);
      repaired = repaired == null ? Map.of() : Map.copyOf(repaired);
      survives = survives == null ? Map.of() : Map.copyOf(survives);
    }

    boolean contains(Configuration other) {
      return (topologies == null || topologies.contains(other.topology()))
          && (flush == null || flush == other.flush())
          && (on == null
              || other.on(on)
              || other.properties().entrySet().stream().anyMatch(one -> on.equals(one.toString())))
          && (when == null || when.holds(other.properties()))
          && Collections.disjoint(unless.entrySet(), other.properties().entrySet());
    }
  }

  /**
   * The advice for a defect.
   *
   * @param text a few sentences; begins with "No remedy is known" unless it was tested
   * @param properties for {@code broker.conf}; empty where no setting helps
   * @param prevents whether a cluster with the properties is free of the defect, or only loses less
   * @param trial the result of a run with the remedy; null where no remedy is known
   */
  public record Remedy(
      String text, Map<String, String> properties, boolean prevents, @Nullable String trial) {

    public Remedy {
      properties = properties == null ? Map.of() : Map.copyOf(properties);
    }
  }

  /**
   * The texts about a defect, in Markdown. A published bug has none of them.
   *
   * @param seen how often it was seen, and how much it took
   * @param run repeats it; null where no single run does
   * @param simulated whether {@code run} shows it in the simulation too, which a test then demands
   * @param command repeats it where no single run does, as by an exploration; else null
   * @param repair a change of Apache's source, and the result of trying it; null if we have none
   * @param diagram lines of a Mermaid sequence diagram
   * @param chinese the translations, by the name of the English field
   */
  public record Analysis(
      @Nullable String effect,
      @Nullable String cause,
      @Nullable String seen,
      @Nullable RunSpec run,
      boolean simulated,
      @Nullable String command,
      @Nullable String repair,
      @Nullable String diagram,
      @Nullable Map<String, String> chinese) {
    private static final Analysis NONE =
        new Analysis(null, null, null, null, false, null, null, null, null);
  }

  /** Returns the releases that have the defect in a topology. */
  public Releases releases(Topology topology) {
    String repaired = configuration.repaired.getOrDefault(topology, releases.repaired);
    return new Releases(releases.since, releases.orEarlier, repaired, releases.seen);
  }

  /** Returns whether we have traced it; others have published the rest. */
  public boolean isOurs() {
    return analysis.cause != null;
  }

  /** Returns the command that repeats the defect; null where no command fails for it. */
  public @Nullable String command() {
    return analysis.run == null
        ? analysis.command
        : "ordeal run --spec " + KnownDefects.SCHEME + id;
  }

  /** Returns whether a system has the defect in a configuration. */
  public boolean affects(SystemTraits system, Configuration cluster) {
    return system.lineage() == Lineage.APACHE
        && releases(cluster.topology()).contain(system.release())
        && configuration.contains(cluster)
        && !(remedy.prevents
            && cluster.properties().entrySet().containsAll(remedy.properties.entrySet()));
  }

  /** Returns what results say of a failure that is this defect. */
  public DefectMatch known() {
    return new DefectMatch(id, title, remedy.text, remedy.properties);
  }

  /** Returns the same for a cluster, without advice that the cluster already follows. */
  public DefectMatch knownIn(Configuration cluster) {
    Set<Map.Entry<String, String>> lines = new TreeMap<>(remedy.properties).entrySet();
    if (lines.isEmpty() || !lines.stream().allMatch(line -> Advice.has(cluster, line))) {
      return known();
    }
    String repaired = releases(cluster.topology()).repaired;
    String next =
        repaired == null
            ? "No further remedy is known."
            : "Upgrade to %s or later.".formatted(repaired);
    return new DefectMatch(
        id,
        title,
        next + " The cluster already has the settings that are known to help.",
        Map.of());
  }
}
