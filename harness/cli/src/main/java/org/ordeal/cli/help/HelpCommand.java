package org.ordeal.cli.help;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ordeal.campaigns.reproduce.KnownBug;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.Systems;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultRegistry;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.workloads.Workloads;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal help}: a command's usage, or the names that commands take. */
@Command(
    name = "help",
    description = "Explains a command, or lists faults, workloads, systems and more.",
    footer = {"  ordeal help run", "  ordeal help faults"})
public final class HelpCommand extends Subcommand {

  private static final List<String> KINDS =
      List.of("workloads", "faults", "systems", "topologies", "runtimes", "checks", "bugs");

  @Parameters(
      paramLabel = "TOPIC",
      description = "A command, or workloads, faults, systems, topologies, runtimes, checks, bugs.")
  private List<String> words = List.of();

  @Option(names = "--json", description = "Print one JSON object: kind -> names.")
  private boolean json;

  /**
   * A name that a command takes.
   *
   * @param description a clause or a sentence
   * @param details lists by their titles: targets and attributes of a fault, versions of a system
   */
  private record Item(String name, String description, Map<String, List<String>> details) {

    Item(String name, String description) {
      this(name, description, Map.of());
    }

    String text() {
      StringBuilder text =
          new StringBuilder("  %-28s %s".formatted(name, description))
              .append(description.endsWith(".") ? "" : ".");
      details.forEach(
          (title, values) -> {
            if (!values.isEmpty()) {
              text.append("%n%31s%s: %s".formatted("", title, String.join(", ", values)));
            }
          });
      return text.toString();
    }

    Map<String, Object> document() {
      Map<String, Object> document = new LinkedHashMap<>();
      document.put("name", name);
      document.put("description", description);
      details.forEach((title, values) -> document.put(title.toLowerCase(Locale.ROOT), values));
      return document;
    }
  }

  @Override
  public Integer call() {
    CommandLine command = spec.root().commandLine();
    if (!words.isEmpty() && KINDS.contains(words.getFirst())) {
      List<Item> items = items(words.getFirst());
      if (json) {
        out()
            .println(
                Documents.text(
                    Map.of(words.getFirst(), items.stream().map(Item::document).toList())));
      } else {
        items.forEach(item -> out().println(item.text()));
      }
      return 0;
    }
    for (String word : words) {
      CommandLine next = command.getSubcommands().get(word);
      if (next == null) {
        List<String> known = new ArrayList<>(command.getSubcommands().keySet());
        known.addAll(KINDS);
        throw UsageException.unknownName("command or topic", word, known);
      }
      command = next;
    }
    command.usage(out());
    return 0;
  }

  private static Item fault(Fault fault) {
    Map<String, List<String>> details = new LinkedHashMap<>();
    details.put("Targets", fault.targets().stream().map(FaultTarget::toString).toList());
    details.put(
        "Attributes",
        fault.attributes().stream()
            .map(attribute -> attribute.name() + "=" + attribute.defaultValue())
            .toList());
    return new Item(fault.name(), fault.description(), details);
  }

  private static Item bug(KnownBug bug) {
    Map<String, List<String>> details = new LinkedHashMap<>();
    details.put("Broken", List.of(bug.broken()));
    details.put("Sound", bug.sound() == null ? List.of("none known") : List.of(bug.sound()));
    details.put("Command", List.of(bug.command()));
    return new Item(bug.name(), bug.summary(), details);
  }

  private static List<Item> items(String kind) {
    return switch (kind) {
      case "workloads" ->
          Workloads.all().stream().map(w -> new Item(w.name(), w.description())).toList();
      case "faults" -> FaultRegistry.all().stream().map(HelpCommand::fault).toList();
      case "systems" ->
          Systems.providers().stream()
              .map(
                  p ->
                      p.known().size() < 2
                          ? new Item(p.usage(), p.description())
                          : new Item(p.usage(), p.description(), Map.of("Known", p.known())))
              .toList();
      case "topologies" ->
          Arrays.stream(Topology.values()).map(t -> new Item(t.label(), t.description())).toList();
      case "runtimes" ->
          Runtimes.all().stream().map(r -> new Item(r.name(), r.description())).toList();
      case "bugs" -> KnownBug.all().stream().map(HelpCommand::bug).toList();
      case "checks" -> HistoryChecks.byName().entrySet().stream().map(HelpCommand::check).toList();
      default -> throw UsageException.unknownName("list", kind, KINDS);
    };
  }

  private static Item check(Map.Entry<String, HistoryCheck> check) {
    List<String> anomalies =
        Arrays.stream(AnomalyKind.values())
            .filter(anomaly -> anomaly.isReportedBy(check.getKey()))
            .map(AnomalyKind::id)
            .toList();
    return new Item(check.getKey(), check.getValue().description(), Map.of("anomalies", anomalies));
  }
}
