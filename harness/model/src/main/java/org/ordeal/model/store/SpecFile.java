package org.ordeal.model.store;

import java.nio.file.Path;
import java.util.List;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@link RunSpec} as a JSON file, described by {@code docs/schemas/spec.schema.json}. Ordeal
 * writes every field; a person may omit any. No file that Ordeal writes has a secret. Thread-safe.
 */
public final class SpecFile {
  /** Name of the file in a run directory. */
  public static final String NAME = "spec.json";

  private SpecFile() {}

  /** Returns the run that {@code ordeal run --seed 1} makes without further options. */
  public static RunSpec defaults() {
    RunSpec plain = RunSpec.of("application");
    return plain.withFaults(
        new FaultSpec(
            List.of(FaultRequest.MIXED), null, plain.faults().recovery(), Pace.PLANNED, List.of()));
  }

  /**
   * Reads a file; without a seed it has the seed 1.
   *
   * @throws UsageException where it is missing, or naming the field that is wrong
   */
  public static RunSpec read(Path file) {
    return parse(file.toString(), Documents.read(file, ObjectNode.class), defaults());
  }

  /**
   * Converts a specification that may omit fields. With a schedule or a script, the defaults
   * change: no faults are generated, the pace is eager, and the seed is the schedule's. A flush
   * mode that the document states must be tested, unless it has a {@code mustTest} of its own.
   *
   * @param source names the document in messages
   * @param defaults gives the fields that are absent or null
   * @throws UsageException naming the field that is wrong
   */
  public static RunSpec parse(String source, ObjectNode document, RunSpec defaults) {

    RunSpec spec = Documents.strict(source, withDefaults(document, defaults), RunSpec.class);
    boolean statesFlush =
        document.path("cluster").hasNonNull("flush") && !document.hasNonNull("mustTest");
    return (statesFlush ? spec.withStatedFlush() : spec).withSystem(systemName(spec.system()));
  }

  /** Returns the full name of a system; a bare version means that release of Apache RocketMQ. */
  public static String systemName(String given) {
    return given.replaceFirst("^\\d+\\.[.\\d]+$", "rocketmq:$0");
  }

  /**
   * Returns the name under which a workload's runs are stored: {@code linearizability} is {@code
   * log}.
   */
  public static String workloadName(String given) {
    return given.equals("linearizability") ? "log" : given;
  }

  /** Returns a document with the fields that it omits; see {@link #parse}. */
  public static ObjectNode withDefaults(ObjectNode document, RunSpec defaults) {
    ObjectNode all = (ObjectNode) Documents.tree(defaults);
    if (document.at("/faults/schedule").isObject() || document.at("/faults/script").isObject()) {
      all.withObject("/faults").put("pace", "eager").putArray("requests");
      all.put("seed", document.at("/faults/schedule/seed").asLong(defaults.seed()));
    }
    merge(all, document);
    all.remove("$schema");
    if (all.at("/load/workload").isString()) {
      all.withObject("/load").put("workload", workloadName(all.at("/load/workload").asString("")));
    }
    return all;
  }

  /** Merges objects field by field; any other value, a list too, replaces the default. */
  private static void merge(ObjectNode target, ObjectNode changes) {
    changes.forEachEntry(
        (name, value) -> {
          if (target.get(name) instanceof ObjectNode inner && value instanceof ObjectNode changed) {
            merge(inner, changed);
          } else if (!value.isNull()) {
            target.set(name, value);
          }
        });
  }

  /**
   * Writes a file atomically, with {@link Secrets#HIDDEN} for the value of each secret property.
   *
   * @throws org.ordeal.model.failure.EnvironmentException where it cannot be written
   */
  public static void write(Path file, RunSpec spec) {
    Documents.save(file, withoutSecrets(spec));
  }

  /**
   * Returns the SHA-256 of a specification, in hexadecimal. It covers neither the values of secrets
   * nor the name of the system: one build has many names, and is identified by a digest of its own.
   */
  public static String digest(RunSpec spec) {
    ObjectNode tested = (ObjectNode) Documents.tree(withoutSecrets(spec).withSystem(""));
    return Documents.digest(tested.without("mustTest")); // It changes nothing that a run does.
  }

  /** Returns a specification that may be stored or printed. */
  public static RunSpec withoutSecrets(RunSpec spec) {
    ProgramSpec program = spec.load().program();
    return spec.withProgram(program == null ? null : program.hidden())
        .withCluster(spec.cluster().withProperties(Secrets.hidden(spec.cluster().properties())));
  }
}
