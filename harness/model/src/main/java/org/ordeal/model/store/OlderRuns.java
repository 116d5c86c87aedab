package org.ordeal.model.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;

/**
 * Converts the runs of earlier versions, which stored names and a map of options where runs now
 * store facts. The tables here say what the names meant then: never add to them.
 */
public final class OlderRuns {

  private static final String DISK_CANARY = "disk-canary";

  /** The checks of each workload, beside {@code availability}. */
  private static final Map<String, String> CHECKS =
      Map.ofEntries(
          Map.entry("batch", "batches durability"),
          Map.entry("cas-register", "linearizable-cas-register displacement"),
          Map.entry("churn", "existence durability"),
          Map.entry("delay", "delay"),
          Map.entry("durability", "durability"),
          Map.entry("log", "log linearizable-log"),
          Map.entry("orderly", "ordered-delivery durability"),
          Map.entry("pop", "pops durability"),
          Map.entry("queue", "durability consumption"),
          Map.entry("register", "linearizable-register"),
          Map.entry("replica-reads", "read-availability durability"),
          Map.entry("timers", "delay"),
          Map.entry("transactions", "transactions"));

  private OlderRuns() {}

  /**
   * Converts a {@code run.json} that has no specification.
   *
   * @param checked names of the checks in the run's results, for the workload of a plug-in
   * @throws IllegalArgumentException where it lacks something that every version stored
   */
  static RunInfo info(JsonNode run, Supplier<Set<String>> checked) {
    JsonNode options = run.required("options");
    RunSpec spec = spec(run, options);
    // Runs that do not say which faults may cost messages: all may.
    Promise promise =
        new Promise(
            options.required("promiseKeeps").asBoolean(),
            spec.requirement() == Requirement.NONE,
            options
                .path("mayLoseTo")
                .valueStream()
                .map(JsonNode::asInt)
                .collect(Collectors.toSet()),
            run.required("promise").asText());
    String known = CHECKS.get(spec.load().workload());
    List<String> checks =
        options.has("checks")
            ? texts(options.get("checks"))
            : known != null
                ? List.of((known + " availability").split(" "))
                : checked.get().stream().filter(name -> !name.equals(DISK_CANARY)).toList();
    return new RunInfo(
        Documents.convert(run, RunInfo.Origin.class),
        spec,
        run.required("systemDigest").asText(),
        traits(spec.system()),
        new RunInfo.Setup(
            textsByName(options.path("brokerSettings")),
            texts(options.path("unknownProperties")),
            null,
            null,
            options.has("carriedPerSecond") ? options.get("carriedPerSecond").asLong() : null),
        // The doubts about a floor that was missed are among those that the run stored.
        new RunInfo.Criteria(promise, checks, 1),
        options.has("topic") ? audit(options) : null);
  }

  private static RunSpec spec(JsonNode run, JsonNode options) {
    return new RunSpec(
        run.required("system").asText(),
        new RunSpec.Cluster(
            Documents.convert(run.required("topology"), Topology.class),
            Documents.convert(run.required("flush"), Flush.class),
            number(options, "nodes"),
            options.path("groups").asInt(1),
            options.path("nameservers").asInt(3),
            run.required("runtime").asText(),
            textsByName(options.path("properties"))),
        new RunSpec.Load(
            run.required("workload").asText(),
            Duration.ofMillis(options.path("timeMillis").asLong()),
            number(options, "rate"),
            number(options, "clients"),
            Documents.convert(options, LoadShape.class)),
        new RunSpec.Faults(
            FaultRequest.parse(texts(options.path("faults"))),
            null,
            Duration.ofMillis(options.path("recoveryMillis").asLong(60_000))),
        options.has("require")
            ? Documents.convert(options.get("require"), Requirement.class)
            : Requirement.DOCUMENTED,
        run.path("seed").asLong());
  }

  /** Returns the traits by which a run that stored only the name of its system was judged. */
  public static SystemTraits traits(String system) {
    return system.equals("reference") || system.startsWith("mutant:")
        ? SystemTraits.reference("Ordeal's own broker (%s), not Apache RocketMQ".formatted(system))
        : SystemTraits.apache(system, "");
  }

  private static AuditInfo audit(JsonNode options) {
    long hours = options.path("fileReservedTime").asLong(72);
    Map<String, AuditInfo.Group> groups = new TreeMap<>();
    for (Map.Entry<String, JsonNode> group : options.path("brokers").properties()) {
      long reserved = options.path("fileReservedTimeByGroup").path(group.getKey()).asLong(hours);
      groups.put(group.getKey(), new AuditInfo.Group(texts(group.getValue()), reserved));
    }
    String topic = options.get("topic").asText();
    return new AuditInfo(
        options.path("cluster").asText(),
        texts(options.path("nameservers")),
        topic,
        options.path("group").asText("ordeal-audit"),
        groups,
        options.has("atRiskBeforeNanos") ? options.get("atRiskBeforeNanos").asLong() : null,
        options.has("ledger")
            ? new AuditInfo.Resumed(
                options.get("ledger").asText(), options.path("sentTopic").asText(topic))
            : null);
  }

  /**
   * Takes the evidence out of the results of a run that has no {@code evidence.json}. A doubt that
   * a check alone raised, such as a budget that was used up, is no evidence.
   */
  static RunEvidence evidence(Results results) {
    List<Doubt> doubts = results.doubts().stream().filter(d -> !d.kind().derived()).toList();
    if (results.verdict() == Verdict.UNKNOWN && results.doubts().isEmpty()) {
      doubts =
          List.of(
              new Doubt(
                  Doubt.Kind.HARNESS,
                  "The run was unknown when it was made, by a version that did not store its doubts one by one: "
                      + results.reason()));
    }
    CheckResult canary = results.checks().get(DISK_CANARY);
    return new RunEvidence(
        results.faults(),
        new RunEvidence.Nodes(results.unrecovered(), List.of(), List.of()),
        0,
        canary == null ? List.of() : List.of(canary),
        doubts,
        results.notes());
  }

  /**
   * Takes back that a fault took where an earlier audit had only a line of the user's log of it.
   */
  static RunEvidence withoutUnseen(RunEvidence all) {
    List<FaultRecord> faults = all.faults().stream().map(OlderRuns::unlessUnseen).toList();
    return new RunEvidence(
        faults,
        all.nodes(),
        all.acknowledged(),
        all.proofs(),
        all.doubts(),
        all.notes(),
        all.rounds(),
        all.queues());
  }

  private static FaultRecord unlessUnseen(FaultRecord fault) {
    List<String> seen = fault.evidence().stream().map(FaultRecord.Evidence::observation).toList();
    return new FaultRecord(
        fault.fault(),
        fault.traits(),
        fault.target(),
        fault.nodes(),
        fault.attributes(),
        fault.startNanos(),
        fault.endNanos(),
        fault.took() && !seen.equals(List.of("told by the log of faults")),
        fault.evidence());
  }

  private static @Nullable Integer number(JsonNode options, String name) {
    return options.path(name).isNumber() ? options.get(name).asInt() : null;
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  private static Map<String, String> textsByName(JsonNode object) {
    return object
        .propertyStream()
        .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().asText()));
  }
}
