package org.ordeal.detection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The mutants and controls of a source tree. */
public final class Subjects {
  /** The defaults of a subject's {@code run}: a small cluster, under the load that it carries. */
  private static final RunSpec DEFAULTS =
      RunSpec.of("durability")
          .withCluster(Servers.of(Topology.DLEDGER, Flush.SYNC).withNameServers(1))
          .withClients(1)
          .withFullLoad(true);

  private static final String SUFFIX = ".yaml";

  private Subjects() {}

  static Path sources() {
    return ReferenceProvider.home().resolve("reference-broker/src");
  }

  /** Returns the names of the mutants in order. */
  public static List<String> mutants() {
    return names("mutants");
  }

  /** Returns all mutants and then all controls, in order of their names. */
  public static List<Subject> all() {

    return Stream.of("mutants", "controls")
        .flatMap(kind -> names(kind).stream().map(name -> read(kind, name)))
        .toList();
  }

  /**
   * Finds a mutant or a control by its name.
   *
   * @throws UsageException where there is none
   */
  public static Subject named(String name) {

    List<String> known = Stream.concat(mutants().stream(), names("controls").stream()).toList();
    String id = UsageException.named("mutant", name, known, String::valueOf);
    return read(mutants().contains(id) ? "mutants" : "controls", id);
  }

  private static List<String> names(String kind) {
    Path folder = sources().resolve("test/detection").resolve(kind);
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(SUFFIX))
          .map(file -> file.substring(0, file.length() - SUFFIX.length()))
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      throw new EnvironmentException("%s cannot be read.".formatted(folder), unreadable);
    }
  }

  private static Subject read(String kind, String name) {
    Path file = sources().resolve("test/detection").resolve(kind).resolve(name + SUFFIX);
    JsonNode document = ForkSet.yaml(file);
    if (document instanceof ObjectNode fields) {
      fields.put("id", name);
      if (fields.get("run") instanceof ObjectNode run) {
        fields.set("run", Documents.tree(SpecFile.withDefaults(run, DEFAULTS)));
      }
    }
    return Documents.strict(file.toString(), document, Subject.class);
  }
}
