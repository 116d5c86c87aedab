package org.ordeal.cli.help;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Selection;
import org.ordeal.findings.KnownDefect;
import org.ordeal.findings.KnownDefects;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.anomaly.DamageKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.workloads.Workloads;

/** A kind of name that commands take or print. Each thing describes itself, plug-ins too. */
enum HelpTopic {
  WORKLOADS,
  FAULTS,
  TARGETS,
  SYSTEMS,
  TOPOLOGIES,
  RUNTIMES,
  CHECKS,
  ANOMALIES,
  DAMAGES,
  CHANGES,
  FINDINGS;

  /**
   * One name of a topic.
   *
   * @param description a clause or a sentence
   * @param lists by their titles, such as the targets of a fault; empty ones are left out
   * @param terms sentences by the word that each explains, such as the attributes of a fault
   */
  record Item(
      String name, String description, Map<String, List<String>> lists, Map<String, String> terms) {

    Item(String name, String description) {
      this(name, asSentence(description), new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    private Item saying(String title, @Nullable String text) {
      return text == null ? this : with(title, List.of(text.replace("\n\n", " ")));
    }

    private Item with(String title, List<?> values) {
      if (!values.isEmpty()) {
        lists.put(title, values.stream().map(String::valueOf).toList());
      }
      return this;
    }
  }

  /** Returns its names, in the order in which help shows them. */
  List<Item> items() {
    Stream<Item> items =
        switch (this) {
          case WORKLOADS ->
              Workloads.all().stream()
                  .map(
                      w ->
                          new Item(w.name(), w.description())
                              .with("Checks", w.checks())
                              .with("Features", w.features()));
          case FAULTS ->
              Stream.concat(
                  FaultRegistry.all().stream().map(HelpTopic::fault),
                  Stream.of(CompoundFault.values()).map(HelpTopic::compound));
          case TARGETS ->
              Selection.options().stream()
                  .map(o -> new Item(o.target().toString(), o.description()));
          case SYSTEMS ->
              Systems.providers().stream()
                  .map(p -> new Item(p.usage(), p.description()).with("Known", p.known()));
          case TOPOLOGIES ->
              Arrays.stream(Topology.values()).map(t -> new Item(t.label(), t.description()));
          case RUNTIMES -> Runtimes.all().stream().map(r -> new Item(r.name(), r.description()));
          case CHECKS ->
              HistoryChecks.byName().entrySet().stream()
                  .map(
                      c ->
                          new Item(c.getKey(), c.getValue().description())
                              .with("Anomalies", reportedBy(c.getKey())));
          case ANOMALIES -> Arrays.stream(AnomalyKind.values()).map(HelpTopic::anomaly);
          case DAMAGES ->
              Arrays.stream(DamageKind.values()).map(kind -> new Item(kind.label(), kind.meaning));
          case CHANGES -> Arrays.stream(HarnessSetting.values()).map(HelpTopic::change);
          case FINDINGS -> KnownDefects.all().stream().map(HelpTopic::defectItem);
        };
    return items.toList();
  }

  private static Item fault(Fault fault) {
    Item item = new Item(fault.name(), fault.description()).with("Targets", fault.targets());
    fault.options().stream()
        .filter(
            option ->
                Selection.options().stream()
                    .noneMatch(usual -> usual.description().equals(option.description())))
        .forEach(option -> item.terms.put(":" + option.target(), asSentence(option.description())));
    List<String> defaults = new ArrayList<>();
    for (Attribute attribute : fault.attributes()) {
      defaults.add(attribute.name() + "=" + attribute.defaultValue());
      String choices =
          attribute.choices().isEmpty()
              ? ""
              : " One of: %s.".formatted(String.join(", ", attribute.choices()));
      item.terms.put("@" + defaults.getLast(), asSentence(attribute.description()) + choices);
    }
    return item.with("Attributes", defaults)
        .with("Needs", fault.needs().stream().map(FaultRequirement::describe).sorted().toList());
  }

  private static Item compound(CompoundFault compound) {
    List<ScriptStep> steps = compound.steps(true);
    return new Item(compound.label(), compound.description())
        .with("Steps", steps.stream().map(ScriptStep::fault).toList())
        .with(
            "Preconditions",
            steps.stream()
                .flatMap(step -> step.preconditions().stream())
                .map(Precondition::label)
                .toList());
  }

  private static Item change(HarnessSetting row) {
    String name = row.name().toLowerCase(Locale.ROOT).replace('_', '-');
    if (row.need() == HarnessSetting.Need.LEFT_OUT) {
      return new Item(
          name, "Servers do not get %s: %s".formatted(row.key().replace("|", ", "), row.reason()));
    }
    String settings =
        row.settings().entrySet().stream().map(String::valueOf).collect(joining(", "));
    return new Item(
        name,
        "Each %s gets %s: %s (%s)"
            .formatted(
                row.kind().describe(),
                settings,
                row.reason(),
                row.need().name().toLowerCase(Locale.ROOT)));
  }

  private static Item anomaly(AnomalyKind kind) {
    String waiver =
        kind.causes().isEmpty()
            ? ""
            : " A fault can waive it where the configuration guarantees nothing.";
    return new Item(kind.id(), kind.meaning() + waiver)
        .with(
            "Checks", HistoryChecks.byName().keySet().stream().filter(kind::isReportedBy).toList());
  }

  private static Item defectItem(KnownDefect defect) {
    return new Item(defect.id(), defect.title())
        .saying("Releases", defect.releases() + ". " + defect.releases().evidence())
        .saying("Needs", defect.assessment().needs())
        .saying("Breaks", defect.assessment().guarantee())
        .saying("Upstream", defect.assessment().describeStatus())
        .saying("What to do", defect.remedy().text())
        .saying("Shown by", defect.command())
        .saying("Effect", defect.analysis().effect())
        .saying("Cause", defect.analysis().cause())
        .saying("Seen", defect.analysis().seen())
        .saying("Repair", defect.analysis().repair());
  }

  private static List<String> reportedBy(String check) {
    return Arrays.stream(AnomalyKind.values())
        .filter(anomaly -> anomaly.isReportedBy(check))
        .map(AnomalyKind::id)
        .toList();
  }

  private static String asSentence(String clause) {
    return clause.isEmpty()
        ? ""
        : Character.toUpperCase(clause.charAt(0))
            + clause.substring(1)
            + (clause.endsWith(".") ? "" : ".");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
