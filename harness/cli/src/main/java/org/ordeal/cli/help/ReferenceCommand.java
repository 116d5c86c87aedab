package org.ordeal.cli.help;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.help.HelpTopic.Item;
import org.ordeal.model.store.Documents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code ordeal dev reference}: all that {@code help} knows, as pages of the documentation. */
@Command(
    name = "reference",
    description = "Writes the pages on commands, and on the topics of help.",
    footer = "  ordeal dev reference docs/reference")
public final class ReferenceCommand extends Subcommand {

  @Parameters(paramLabel = "DIR", description = "Where the pages go.")
  private Path directory;

  private final List<String> blocks = new ArrayList<>();

  @Override
  public Integer call() {
    blocks.add("Exit codes: " + Usage.EXIT_CODES.replace("%n", " "));
    spec.root().subcommands().values().forEach(command -> add(command.getCommandSpec()));
    write("commands.md", "Commands");

    blocks.add(
        "A fault is written `NAME[:TARGET][@ATTRIBUTE=VALUE]`, as in `power-loss:all@keep=0.5`."
            + " Most faults have these targets; `master` and `slave` may stand for `leader` and `follower`.");
    table("Target", HelpTopic.TARGETS);
    HelpTopic.FAULTS.items().forEach(this::add);
    write("faults.md", "Faults");

    blocks.add(
        "A workload says what the clients do, and which checks must hold: `ordeal run NAME`.");
    HelpTopic.WORKLOADS.items().forEach(this::add);
    write("workloads.md", "Workloads");

    blocks.add("An anomaly is an observation that breaks a guarantee. Reports use these names.");
    HelpTopic.ANOMALIES.items().forEach(this::add);
    write("anomalies.md", "Anomalies");

    blocks.add("`ordeal check` finds these kinds of damage in a broker's store.");
    table("Damage", HelpTopic.DAMAGES);
    write("damages.md", "Damage to stores");

    blocks.add("Ordeal may change these settings. A run has only the changes that it needs.");
    table("Change", HelpTopic.CHANGES);
    write("changes.md", "Changed settings");
    return 0;
  }

  private void add(CommandSpec command) {
    if (command.usageMessage().hidden()) {
      return;
    }
    blocks.add((spec.root().equals(command.parent()) ? "## " : "### ") + command.qualifiedName());
    blocks.add(escaped(String.join("\n\n", command.usageMessage().description())));
    blocks.add(
        "```text\n%s\n```"
            .formatted(
                String.join("\n", command.usageMessage().footer()).replaceAll("(?m)^  ", "")));
    Map<String, String> arguments = new LinkedHashMap<>();
    command
        .positionalParameters()
        .forEach(word -> arguments.put(word.paramLabel(), String.join(" ", word.description())));
    for (OptionSpec option : Usage.sorted(command.options())) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      arguments.put(option.longestName() + value, String.join(" ", option.description()));
    }
    table("Argument", arguments);
    command.subcommands().values().forEach(below -> add(below.getCommandSpec()));
  }

  private void add(Item item) {
    blocks.add("## " + item.name());
    blocks.add(escaped(item.description()));
    item.lists()
        .forEach(
            (title, values) -> {
              if (!title.equals("Attributes")) { // the table has them
                blocks.add("**%s:** %s".formatted(title, escaped(String.join(", ", values))));
              }
            });
    table("Target, or attribute and its default", item.terms());
  }

  private void table(String title, HelpTopic topic) {
    Map<String, String> rows = new LinkedHashMap<>();
    topic.items().forEach(item -> rows.put(item.name(), item.description()));
    table(title, rows);
  }

  private void table(String title, Map<String, String> rows) {
    if (!rows.isEmpty()) {
      StringBuilder table = new StringBuilder("| %s | Meaning |\n|---|---|".formatted(title));
      rows.forEach(
          (word, text) ->
              table.append("\n| `%s` | %s |".formatted(word.replace("|", " or "), escaped(text))));
      blocks.add(table.toString());
    }
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replaceAll("[*|\\[]", "\\\\$0");
  }

  private void write(String name, String title) {
    Documents.saveText(
        directory.resolve(name), "# %s\n\n%s\n".formatted(title, String.join("\n\n", blocks)));
    blocks.clear();
    out().println(directory.resolve(name));
  }
}
