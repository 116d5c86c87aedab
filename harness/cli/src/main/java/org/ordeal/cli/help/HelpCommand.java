package org.ordeal.cli.help;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.help.HelpTopic.Item;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal help}: a command's usage, the names of a topic, or all about one name. */
@Command(
    name = "help",
    description = "Explains a command, or lists faults, workloads and more.",
    footer = {"  ordeal help run", "  ordeal help faults", "  ordeal help faults power-loss"})
public final class HelpCommand extends Subcommand {

  @Parameters(
      paramLabel = "TOPIC",
      description =
          "A command, or workloads, faults, targets, systems, topologies, runtimes, checks,"
              + " anomalies, damages, changes or findings. Add a name for its details.")
  private List<String> args = List.of();

  @Option(names = "--json", description = "Print a topic as one JSON object.")
  private boolean json;

  @Override
  public Integer call() {
    List<String> topics = Stream.of(HelpTopic.values()).map(HelpTopic::toString).toList();
    if (!args.isEmpty() && topics.contains(args.getFirst())) {
      print(
          UsageException.parse("topic", HelpTopic.class, args.getFirst()),
          args.subList(1, args.size()));
      return 0;
    }
    refuse("needs a topic, such as faults", "--json");
    CommandLine command = spec.root().commandLine();
    for (String word : args) {
      CommandLine next = command.getSubcommands().get(word);
      if (next == null) {
        List<String> known = new ArrayList<>(command.getSubcommands().keySet());
        known.addAll(topics);
        throw UsageException.unknownName("command or topic", word, known);
      }
      command = next;
    }
    command.usage(out());
    return 0;
  }

  private void print(HelpTopic topic, List<String> names) {
    List<Item> all = topic.items();
    List<Item> items =
        names.isEmpty()
            ? all
            : names.stream()
                .map(name -> topic == HelpTopic.WORKLOADS ? SpecFile.workloadName(name) : name)
                .map(name -> UsageException.named("entry of " + topic, name, all, Item::name))
                .toList();
    if (json) {
      out()
          .println(
              Documents.text(
                  Map.of(topic.toString(), items.stream().map(HelpCommand::document).toList())));
      return;
    }
    for (Item item : items) {
      row(item.name(), item.description());
      if (!names.isEmpty() || topic == HelpTopic.SYSTEMS) {
        item.lists().forEach((title, values) -> row("", title + ": " + String.join(", ", values)));
        item.terms().forEach((term, text) -> row("  " + term, text));
      }
    }
    if (names.isEmpty() && topic != HelpTopic.SYSTEMS && !all.getFirst().lists().isEmpty()) {
      out().printf("%nDetails: ordeal help %s NAME%n", topic);
    }
  }

  private void row(String name, String text) {
    out().println(Usage.row(spec, 26, name, text));
  }

  private static Map<String, Object> document(Item item) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", item.name());
    document.put("description", item.description());
    item.lists().forEach((title, values) -> document.put(title.toLowerCase(Locale.ROOT), values));
    return document;
  }
}
