package org.ordeal.verdict.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.verdict.guarantee.FaultImpact;
import org.yaml.snakeyaml.Yaml;

/** The one list of known defects. Thread-safe. */
public final class KnownDefects {

  /** Prefix by which {@code ordeal run --spec} names the run of a defect or a bug. */
  public static final String SCHEME = "defect:";

  private static final String FILE = "findings.yaml";
  private static final List<Object> DOCUMENTS = documents();
  private static final List<KnownDefect> ALL = read(0, KnownDefect[].class, SpecFile.defaults());

  private KnownDefects() {}

  private static List<Object> documents() {
    String yaml = Documents.resource(KnownDefects.class, FILE);
    return StreamSupport.stream(new Yaml().loadAll(yaml).spliterator(), false).toList();
  }

  /** Converts one document of the file, in which each {@code run} may omit some defaults. */
  private static <T> List<T> read(int document, Class<T[]> type, RunSpec defaults) {
    JsonNode entries = Documents.tree(DOCUMENTS.get(document));
    for (JsonNode owner : entries.findParents("run")) {
      ((ObjectNode) owner)
          .set("run", SpecFile.withDefaults((ObjectNode) owner.get("run"), defaults));
    }
    return List.of(Documents.strict(FILE, entries, type));
  }

  /** Returns the bugs that others have published, in the order of the file. */
  public static List<KnownBug> bugs() {
    RunSpec plain = RunSpec.of("durability");
    // With this property the seed generates no settings of the store: each bug was reported for
    // one.
    HarnessSetting files = HarnessSetting.COMMIT_LOG_FILES;
    return read(
        1,
        KnownBug[].class,
        plain.withCluster(plain.cluster().withProperties(Map.of(files.key(), files.value()))));
  }

  /**
   * Returns the run that shows a defect or a published bug.
   *
   * @throws UsageException if there is no such id, or no single run shows it
   */
  public static RunSpec run(String id) {
    Map<String, RunSpec> runs = new TreeMap<>();
    ALL.forEach(defect -> runs.computeIfAbsent(defect.id(), _ -> defect.analysis().run()));
    for (KnownBug bug : bugs()) {
      if (bug.answer() != null && bug.name().equals(id)) {
        throw new UsageException(
            "%s is a wrong answer, and needs no run. A build has it unless this case is like 5.5.0: ordeal %s --system %s"
                .formatted(id, String.join(" ", bug.answer().command()), bug.affected()));
      }
      runs.computeIfAbsent(bug.name(), _ -> bug.run());
    }
    return Optional.ofNullable(runs.get(id))
        .orElseThrow(() -> UsageException.unknownName("defect with a run", id, runs.keySet()));
  }

  /** Returns all defects, in the order in which their signatures are tried. */
  public static List<KnownDefect> all() {
    return ALL;
  }

  /** Finds a defect by its id. */
  public static Optional<KnownDefect> named(String id) {
    return ALL.stream().filter(defect -> defect.id().equals(id)).findAny();
  }

  /** Returns the defects that a system has in a configuration; none unless it is Apache's. */
  public static List<KnownDefect> of(SystemTraits system, Configuration configuration) {
    return ALL.stream().filter(defect -> defect.affects(system, configuration)).toList();
  }

  /** Returns the defects by which a system may lose messages to a fault, whatever it guarantees. */
  public static List<KnownDefect> losing(
      SystemTraits system, Configuration configuration, FaultImpact fault) {
    return of(system, configuration).stream()
        .filter(defect -> defect.configuration().losesTo().contains(fault))
        .filter(defect -> defect.configuration().survives().get(configuration.topology()) != fault)
        .toList();
  }

  /**
   * Recognises a failing crash image.
   *
   * @param possible the defects of the explored broker
   * @return null for a new failure
   */
  public static @Nullable DefectMatch recognise(
      List<KnownDefect> possible, AnomalyKind kind, AnomalyDetails details, ImageEvidence image) {
    return possible.stream()
        .filter(
            defect ->
                defect.signatures().images().stream()
                    .anyMatch(one -> one.fits(kind, details, image)))
        .findFirst()
        .map(KnownDefect::known)
        .orElse(null);
  }
}
