package org.ordeal.findings;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.ImageEvidence;
import org.ordeal.history.format.TextFiles;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.verdict.guarantee.FaultImpact;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The one list of known defects. Thread-safe. */
public final class KnownDefects {

  /** Prefix by which {@code ordeal run --spec} names the run of a defect. */
  public static final String SCHEME = "defect:";

  private static final List<KnownDefect> ALL =
      Stream.of("findings.yaml", "track-record.yaml", "repaired.yaml")
          .flatMap(KnownDefects::read)
          .toList();

  private KnownDefects() {}

  /** Reads one part of the list, in which each {@code run} may omit some defaults. */
  private static Stream<KnownDefect> read(String file) {
    JsonNode entries =
        Documents.tree(new Yaml().load(TextFiles.resource(KnownDefects.class, file)));
    for (JsonNode owner : entries.findParents("run")) {
      ((ObjectNode) owner)
          .set("run", SpecFile.withDefaults((ObjectNode) owner.get("run"), SpecFile.defaults()));
    }
    return Stream.of(Documents.strict(file, entries, KnownDefect[].class));
  }

  /**
   * Returns the run that shows a defect.
   *
   * @throws UsageException if there is no such id, or no single run shows it
   */
  public static RunSpec run(String id) {
    KnownDefect defect = UsageException.named("defect", id, ALL, KnownDefect::id);
    if (defect.analysis().run() == null) {
      String other = defect.command() == null ? "ordeal help findings " + id : defect.command();
      throw new UsageException("No single run shows %s. Use: %s".formatted(id, other));
    }
    return defect.analysis().run();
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
