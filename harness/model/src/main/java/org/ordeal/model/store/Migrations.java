package org.ordeal.model.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results.FailureEvidence;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the documents of an older {@link RunFormat} to the current format while they are loaded.
 * No other class knows an older name or an absent field. The files stay as they are.
 *
 * <p>Formats 1 and 2 store no number, so each step leaves a document alone that does not need it.
 */
final class Migrations {

  private static final Map<String, Consumer<ObjectNode>> OF_ANY_TRY =
      Map.of(
          "run.json", Migrations::run,
          "evidence.json", Migrations::evidence,
          "results.json", Migrations::results,
          "stores.json", Migrations::stores,
          "exploration.json", Migrations::exploration,
          "conformance.json", Migrations::conformance);

  /** Users write files of these names too. They are stored data only beside a run.json. */
  private static final List<String> PLANS = List.of("spec.json", "schedule.json", "executed.json");

  /** The limitations of format 1 that format 2 has merged. */
  private static final Map<String, String> LIMITATIONS =
      Map.of(
          "POPS_ACROSS_FAULTS", "GROUP_OFFSETS",
          "DELAYS_ACROSS_FAULTS", "GROUP_OFFSETS",
          "SECOND_COMMITS", "GROUP_OFFSETS",
          "READS_ACROSS_FAULTS", "STALE_READS",
          "READS_BEFORE_INDEXING", "STALE_READS");

  private static final Pattern LAST_LOG = Pattern.compile("(?s)^(\\S+) did not serve again (.*)");
  private static final Pattern LOG_POSITION = Pattern.compile("\\(log position (\\d{1,18})\\)");

  private static final Pattern BROKEN_FEATURE =
      Pattern.compile("Not tested, since (it is so even without|the broker refused every)");

  private Migrations() {}

  /** Returns the migration of a file; empty unless the file is a document of an older try. */
  static Optional<Consumer<ObjectNode>> of(Path file) {
    String name = String.valueOf(file.getFileName());
    Optional<Consumer<ObjectNode>> migration =
        PLANS.contains(name) && Files.exists(file.resolveSibling("run.json"))
            ? Optional.of(Migrations::preconditions)
            : Optional.ofNullable(OF_ANY_TRY.get(name));
    return migration.filter(_ -> Files.notExists(file.resolveSibling(RunFormat.FILE)));
  }

  /**
   * Returns whether the evidence of an older run, as it is stored, is of a build that restarted the
   * brokers after the final read. Builds before format 1 did not.
   */
  static boolean hasClosingRestart(JsonNode evidence) {
    return evidence.path("nodes").has("lastLogs");
  }

  /**
   * Converts a line of a program's traffic. Format 1 has no effects, and no line with demands: its
   * tests could make none.
   */
  static void traffic(ObjectNode event) {
    if (event.has("absentNanos") && event.has("digest")) {
      addIfAbsent(event, "effect", Map.of());
    }
  }

  private static void run(ObjectNode run) {
    preconditions(run);
    if (run.at("/traits/unpromised") instanceof ArrayNode names) {
      for (int i = 0; i < names.size(); i++) {
        String name = names.get(i).asString("");
        names.set(i, LIMITATIONS.getOrDefault(name, name));
      }
    }
  }

  private static void evidence(ObjectNode evidence) {
    preconditions(evidence);
    addIfAbsent(evidence, "rounds", List.of());
    if (evidence.get("nodes") instanceof ObjectNode nodes) {
      addIfAbsent(nodes, "traces", Map.of());
      if (!nodes.has("lastLogs")) {
        ObjectNode logs = nodes.putObject("lastLogs");
        nodes
            .path("reasons")
            .valueStream()
            .flatMap(reason -> LAST_LOG.matcher(reason.asString("")).results())
            .forEach(
                log -> logs.put(log.group(1), logs.path(log.group(1)).asString("") + log.group(2)));
      }
    }
  }

  private static void results(ObjectNode results) {
    preconditions(results);
    obligations(results);
    addIfAbsent(results, "acknowledgements", AckTable.NONE);
    addIfAbsent(results, "exposure", MessageExposure.NONE);
    addIfAbsent(results, "deliveries", DeliveryFigures.NONE);
    addIfAbsent(results, "loggedDefects", List.of());
    addIfAbsent(results, "pending", List.of());
    addIfAbsent(results, "guarantees", List.of(flushMode(results)));
    objects(results.path("failures"))
        .forEach(failure -> addIfAbsent(failure, "evidence", FailureEvidence.NONE));
  }

  /** Returns the one guarantee of which results before format 3 tell whether it was tested. */
  private static GuaranteeStatus flushMode(ObjectNode results) {
    boolean droppedUnsynced =
        objects(results.path("faults")).stream()
            .filter(fault -> fault.path("took").asBoolean(false) && fault.hasNonNull("traits"))
            .map(fault -> Documents.convert(fault.get("traits"), FaultTraits.class))
            .anyMatch(FaultTraits::dropsUnsynced);
    boolean tested = droppedUnsynced || !results.at("/exposure/times").isEmpty();
    String reason = tested ? "" : "no fault disk has recorded this run";
    return new GuaranteeStatus(GuaranteeKind.SYNCED, tested, false, reason);
  }

  /** The place of damage in the commit log was once stored only in the anomaly's sentence. */
  private static void stores(ObjectNode check) {
    for (ObjectNode anomaly : objects(check.path("anomalies"))) {
      if (anomaly.get("details") instanceof ObjectNode details) {
        LOG_POSITION
            .matcher(anomaly.path("summary").asString(""))
            .results()
            .mapToLong(position -> Long.parseLong(position.group(1)))
            .min()
            .ifPresent(position -> addIfAbsent(details, "logPosition", position));
      }
    }
  }

  private static void exploration(ObjectNode exploration) {
    obligations(exploration);
    for (JsonNode note : exploration.path("notes")) {
      // The earliest explorations only noted a broken feature, also if the broker owed it.
      if (BROKEN_FEATURE.matcher(note.asString("")).lookingAt()) {
        exploration.withArrayProperty("doubts").add(note);
        if (exploration.path("verdict").asString("").equals("pass")) {
          exploration.put("verdict", "unknown").set("reason", note);
        }
      }
    }
    if (exploration.get("doubts") instanceof ArrayNode gaps) {
      for (int i = 0; i < gaps.size(); i++) {
        if (gaps.get(i).isString()) {
          var kind = InconclusiveReason.Kind.UNDECIDED_CHECK;
          gaps.set(i, Documents.tree(new InconclusiveReason(kind, gaps.get(i).asString(""))));
        }
      }
    }
  }

  private static void conformance(ObjectNode report) {
    addIfAbsent(report, "build", "");
    addIfAbsent(report, "untested", List.of());
    replace(report, "outcome", "UNSTEADY", "FLAKY");
  }

  /** Format 1 calls the preconditions of a fault "stakes". */
  private static void preconditions(ObjectNode document) {
    for (JsonNode parent : document.findParents("stakes")) {
      if (parent instanceof ObjectNode fault && fault.has("fault")) {
        fault.set("preconditions", fault.remove("stakes"));
      }
    }
  }

  /** Format 1 counts an acknowledged pop apart from the other progress of consumer groups. */
  private static void obligations(ObjectNode document) {
    replace(document, "kind", "pop-acknowledgement", "offset-commit");
  }

  /** Replaces one value of a field, at any depth. */
  private static void replace(JsonNode node, String field, String older, String current) {
    if (node instanceof ObjectNode object && object.path(field).asString("").equals(older)) {
      object.put(field, current);
    }
    node.forEach(child -> replace(child, field, older, current));
  }

  private static void addIfAbsent(ObjectNode object, String field, Object value) {
    if (!object.hasNonNull(field)) {
      object.set(field, Documents.tree(value));
    }
  }

  private static List<ObjectNode> objects(JsonNode array) {
    return array.valueStream().filter(JsonNode::isObject).map(ObjectNode.class::cast).toList();
  }
}
