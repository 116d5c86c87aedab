package org.ordeal.model.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;

/**
 * {@code run.json}: what was run, on what, under which guarantee.
 *
 * <p>The document repeats workload, system and some more at its top level, where every version has
 * had them. Reports and scripts read them there; this class does not.
 *
 * @param spec with the numbers of nodes and clients and the rate that the run had
 * @param systemDigest SHA-256 over the system's jars, in hexadecimal; empty where it is not known
 * @param traits what the system declares of itself
 * @param audit null unless the cluster was somebody else's
 */
@JsonInclude(NON_NULL)
@JsonIgnoreProperties(
    value = {"names", "changes"},
    allowGetters = true)
public record RunInfo(
    @JsonUnwrapped Origin origin,
    RunSpec spec,
    String systemDigest,
    SystemTraits traits,
    Setup setup,
    Criteria criteria,
    @Nullable AuditInfo audit) {

  /** Returns whether the run measured speed, and its load began in a steady state. */
  public boolean reachedSteadyState() {
    return spec.load().measuresSpeed() && setup.carriedPerSecond != null;
  }

  /** Returns the same run with the rate that a warm-up gave its load, in operations a second. */
  public RunInfo measured(long carried, int rate) {
    return new RunInfo(
        origin,
        spec.withRate(rate),
        systemDigest,
        traits,
        new Setup(
            setup.brokerSettings,
            setup.unknownProperties,
            setup.changes,
            setup.upgrade,
            setup.disks,
            carried,
            setup.warmUp),
        criteria,
        audit);
  }

  /** Returns the same run after a warm-up. */
  public RunInfo warmed(WarmUpFigures warmUp) {
    Setup after =
        new Setup(
            setup.brokerSettings,
            setup.unknownProperties,
            setup.changes,
            setup.upgrade,
            setup.disks,
            setup.carriedPerSecond,
            warmUp);
    return new RunInfo(origin, spec, systemDigest, traits, after, criteria, audit);
  }

  /** Returns the same run with another specification and other criteria. */
  public RunInfo with(RunSpec otherSpec, Criteria otherCriteria) {
    return new RunInfo(origin, otherSpec, systemDigest, traits, setup, otherCriteria, audit);
  }

  /** Returns the configuration with which the brokers ran. */
  public Configuration configuration() {
    Map<String, String> settings = new TreeMap<>(spec.cluster().settings());
    settings.putAll(setup.brokerSettings);
    return new Configuration(topology(), flush(), settings);
  }

  @JsonProperty
  public String workload() {
    return spec.load().workload();
  }

  @JsonProperty
  public String system() {
    return spec.system();
  }

  @JsonProperty
  public Topology topology() {
    return spec.cluster().topology();
  }

  @JsonProperty
  public Flush flush() {
    return spec.cluster().flush();
  }

  @JsonProperty
  public String runtime() {
    return spec.cluster().runtime();
  }

  @JsonProperty
  public long seed() {
    return spec.seed();
  }

  /** Returns the user's names of the servers, by host. */
  @JsonProperty
  @JsonInclude(NON_EMPTY)
  public Map<String, String> names() {
    return spec.cluster().names().byHost();
  }

  /** Returns the start of the run in the logs of its nodes. All simulations begin at one time. */
  public Instant logOrigin() {
    return Instant.parse(spec.cluster().simulated() ? "2026-01-01T12:00:00Z" : origin.startedAt());
  }

  /** Returns a sentence for each change of settings. */
  @JsonProperty
  @JsonInclude(NON_EMPTY)
  public List<String> changes() {
    return setup.changes;
  }

  /** Returns the tested guarantee, in a sentence. */
  @JsonProperty("promise")
  public String guarantee() {
    return criteria.guarantee.message();
  }

  /**
   * The command that made a run, and its surroundings.
   *
   * @param command word by word
   * @param startedAt wall-clock time, ISO 8601
   * @param machine processors, memory, kernel and the like, by name
   */
  public record Origin(
      List<String> command,
      String ordealVersion,
      String javaVersion,
      String startedAt,
      Map<String, String> machine,
      @JsonInclude(NON_NULL) @Nullable JobLink job) {

    /** The key in {@link #machine} for the name of the Toxiproxy server between the nodes. */
    public static final String TOXIPROXY = "toxiproxy";

    /** The key in {@link #machine} for the JDK and the JVM options of the brokers. */
    public static final String BROKER_JVM = "brokerJvm";

    /** The key in {@link #machine} for the working directory, at which relative paths begin. */
    public static final String DIRECTORY = "directory";

    /** The key in {@link #machine} for the digest of the build of Ordeal that simulated the run. */
    public static final String SIMULATOR = "simulator";

    /** Returns the same origin with the digest of the build of Ordeal that simulates. */
    public Origin withSimulator(String digest) {
      return withFact(SIMULATOR, digest);
    }

    /** Returns the same origin with the name of the Toxiproxy server between the nodes. */
    public Origin withToxiproxy(String name) {
      return withFact(TOXIPROXY, name);
    }

    /** Returns the same origin with the JDK and the JVM options of the brokers. */
    public Origin withBrokerJvm(String description) {
      return withFact(BROKER_JVM, description);
    }

    private Origin withFact(String key, String value) {
      Map<String, String> facts = new TreeMap<>(machine);
      facts.put(key, value);
      return new Origin(command, ordealVersion, javaVersion, startedAt, facts, job);
    }

    /** Returns the same origin with another job, or none. */
    public Origin forJob(@Nullable JobLink other) {
      return new Origin(command, ordealVersion, javaVersion, startedAt, machine, other);
    }

    public Origin {
      command = List.copyOf(command);
      machine = Map.copyOf(machine);
    }

    /** Returns the origin of a run of this process. */
    public static Origin here(List<String> command, Instant startedAt) {
      Map<String, String> machine = new TreeMap<>();
      machine.put(DIRECTORY, Path.of("").toAbsolutePath().toString());
      machine.put("process", Long.toString(ProcessHandle.current().pid()));
      machine.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
      machine.put(
          "system",
          String.join(
              " ",
              System.getProperty("os.name"),
              System.getProperty("os.version"),
              System.getProperty("os.arch")));
      if (ManagementFactory.getOperatingSystemMXBean()
          instanceof com.sun.management.OperatingSystemMXBean os) {
        machine.put("memoryMiB", Long.toString(os.getTotalMemorySize() >> 20));
      }
      String version = Origin.class.getPackage().getImplementationVersion();
      return new Origin(
          command,
          Objects.requireNonNullElse(version, "development"),
          Runtime.version().toString(),
          startedAt.toString(),
          machine,
          null);
    }
  }

  /**
   * Facts of the cluster that the specification leaves open. No verdict rests on them.
   *
   * @param brokerSettings all but names, addresses and paths
   * @param unknownProperties a sentence for each key that no release of Apache RocketMQ knows
   * @param changes all that differs from the user's files or from Apache's defaults
   * @param upgrade what the fault {@code upgrade} changes to; null without that fault
   * @param disks null where the stores are not on fault disks
   * @param carriedPerSecond operations a second in the warm-up; null where they were not measured.
   *     They are a result only if the run {@linkplain RunInfo#reachedSteadyState reached a steady
   *     state}
   * @param warmUp null if the load began on cold JVMs, or nothing was recorded of its warm-up
   */
  @JsonInclude(NON_NULL)
  public record Setup(
      Map<String, String> brokerSettings,
      List<String> unknownProperties,
      @JsonInclude(NON_EMPTY) List<String> changes,
      @Nullable Upgrade upgrade,
      @Nullable DiskTiming disks,
      @Nullable Long carriedPerSecond,
      @Nullable WarmUpFigures warmUp) {

    /** Makes the setup of a cluster that has had no warm-up. */
    public Setup(
        Map<String, String> brokerSettings,
        List<String> unknownProperties,
        List<String> changes,
        @Nullable Upgrade upgrade,
        @Nullable DiskTiming disks,
        @Nullable Long carriedPerSecond) {
      this(brokerSettings, unknownProperties, changes, upgrade, disks, carriedPerSecond, null);
    }

    public Setup {
      changes = changes == null ? List.of() : List.copyOf(changes);
    }

    /** Makes the setup of a cluster of which only settings are known. */
    public static Setup of(Map<String, String> brokerSettings) {
      return new Setup(brokerSettings, List.of(), List.of(), null, null, null);
    }
  }

  /**
   * The closed load before the recorded one.
   *
   * @param perSecond operations a second in its last third; without a steady state, a warmer
   *     cluster may carry more
   */
  public record WarmUpFigures(long millis, long perSecond) {}

  /** Name and SHA-256 of the system that brokers are upgraded to. */
  public record Upgrade(String system, String digest) {}

  /** The way in which fault disks write back what is not synced, and whether they are remote. */
  public record DiskTiming(
      String metadata, long dataAgeMillis, long metadataAgeMillis, boolean linked) {}

  /**
   * The conditions of a pass.
   *
   * @param guarantee under the faults of the run, as its requirement has changed it
   * @param checks names of the checks that must hold
   * @param minSamples number of sends in a phase below which nothing can be said of the phase
   * @param features those of the workload that were on; each must have been exercised
   */
  public record Criteria(
      @JsonProperty("promise") Guarantee guarantee,
      List<String> checks,
      @JsonProperty("floor") long minSamples,
      @JsonInclude(NON_EMPTY) List<String> features) {

    /** The value of {@code minSamples} for new runs. */
    public static final long MIN_SAMPLES = 20;

    public Criteria {
      checks = List.copyOf(checks);
      features = features == null ? List.of() : List.copyOf(features);
    }

    /** Returns the criteria with {@link #MIN_SAMPLES}. */
    public static Criteria of(Guarantee guarantee, List<String> checks) {
      return new Criteria(guarantee, checks, MIN_SAMPLES, List.of());
    }
  }

  /**
   * The specification that a campaign was asked to run, which may take several clusters.
   *
   * @param digest of that specification
   * @param continuation whether this cluster took only the rounds that an earlier one had left
   */
  public record JobLink(String digest, boolean continuation) {}
}
