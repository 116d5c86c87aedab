package org.ordeal.cli.help;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of help texts: commands in groups, and common options before the others. */
public final class Usage {

  /** The meaning of each exit code; {@code %n} ends a line. */
  public static final String EXIT_CODES =
      "0 pass, 1 a guarantee was violated, 2 unknown, 64 wrong usage,%n70 internal error, 75 the environment lacks something.";

  /** Headings of the list of commands, by the command that begins each group. */
  private static final Map<String, String> GROUPS =
      Map.of(
          "matrix", "Decide on a release",
          "show", "Look at results",
          "cluster", "Work on this machine");

  /** The options that most calls need, in the order in which help shows them. */
  private static final List<String> COMMON =
      List.of(
          ("--namesrv --during --init --run --policy --baseline --fix --spec --system --like --topology"
                  + " --flush --faults --time --seeds --seed --budget --store")
              .split(" "));

  /** Most options that need no second list. */
  private static final int FEW = 8;

  private Usage() {}

  /** Applies the layout to {@code ordeal} and all its commands. */
  public static void layOut(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    usage.abbreviateSynopsis(true).sortOptions(false).longOptionsMaxWidth(24);
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, Usage::options);
    if (command.getParent() == null) {
      usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
      usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Usage::commands);
    }
    command.getSubcommands().values().forEach(Usage::layOut);
  }

  /** Returns the options that help shows, the common ones first. */
  static List<OptionSpec> sorted(List<OptionSpec> options) {
    return options.stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
        .sorted(Comparator.comparingInt(Usage::rank).thenComparing(OptionSpec::longestName))
        .toList();
  }

  private static int rank(OptionSpec option) {
    int rank = COMMON.indexOf(option.longestName());
    return rank < 0 ? COMMON.size() : rank;
  }

  private static String options(Help help) {
    List<OptionSpec> all = sorted(help.commandSpec().options());
    int common = (int) all.stream().filter(option -> rank(option) < COMMON.size()).count();
    CommandSpec command = help.commandSpec();
    if (command.findOption("--rounds") != null && command.commandLine().isUsageHelpRequested()) {
      // The rest are shorthands for fields of the file; with their texts, help would need three
      // screens.
      List<String> more = all.stream().skip(common).map(OptionSpec::longestName).toList();
      return section(help, "Common options", all.subList(0, common))
          + "%nMore options, explained by 'ordeal help %s':%n%s%n"
              .formatted(command.name(), row(command, 3, "", String.join(" ", more)));
    }
    return all.size() <= FEW || common == 0
        ? section(help, "Options", all)
        : section(help, "Common options", all.subList(0, common))
            + section(help, "More options", all.subList(common, all.size()));
  }

  private static String section(Help help, String title, List<OptionSpec> options) {
    return options.isEmpty()
        ? ""
        : "%n%s:%n%s".formatted(title, help.optionListExcludingGroups(options));
  }

  private static String commands(Help help) {
    List<String> lines = new ArrayList<>(List.of("Test a broker or a cluster:"));
    help.subcommands()
        .forEach(
            (name, command) -> {
              if (GROUPS.containsKey(name)) {
                lines.addAll(List.of("", GROUPS.get(name) + ":"));
              }
              String[] about = command.commandSpec().usageMessage().description();
              lines.add(row(help.commandSpec(), 15, name, about.length == 0 ? "" : about[0]));
            });
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }

  /** Returns a name and a text beside it, which is wrapped to the width of the terminal. */
  static String row(CommandSpec command, int indent, String name, String text) {
    int width = command.usageMessage().width();
    // Not picocli's table, which also breaks a line within rocketmq:5.5.0.
    String margin = System.lineSeparator() + " ".repeat(indent);
    String head = "  " + name;
    return (head.length() < indent ? head + " ".repeat(indent - head.length()) : head + margin)
        + text.replaceAll(
            "\\G(?=.{%d})(.{1,%d}|\\S+) ".formatted(width - indent + 1, width - indent),
            "$1" + margin);
  }
}
