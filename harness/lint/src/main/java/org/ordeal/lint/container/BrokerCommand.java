package org.ordeal.lint.container;

import java.util.List;
import java.util.stream.Stream;

/** Finds mistakes in the arguments of {@code mqbroker}. */
final class BrokerCommand {
  private BrokerCommand() {}

  /** Parses arguments as {@code BrokerStartup} does, and returns a {@link BrokerLaunch#problem}. */
  static String problem(ImageName image, String arguments) {
    // A fork may have further options, and a command substitution has its own.
    if (!image.isApaches() || arguments.contains("$(") || arguments.contains("`")) {
      return "";
    }
    List<String> args =
        CommandArgs.of(arguments).stream().filter(w -> !PropertyValues.isPlaceholder(w)).toList();
    for (String word : args) {
      if (word.startsWith("-") && !isOption(word.split("=", 2)[0], image)) {
        return "has the option %s, which this mqbroker does not know: it ends at once"
            .formatted(word.split("=", 2)[0]);
      }
    }
    return args.stream()
        .filter(word -> word.matches("\\w+=.*"))
        // Many tutorials have this one, which is the default anyway.
        .filter(word -> !word.equals("autoCreateTopicEnable=true"))
        .findFirst()
        .map(word -> word.split("=", 2)[0])
        .map("sets %s, but mqbroker takes settings only from its file"::formatted)
        .orElse("");
  }

  /** Apache Commons CLI also accepts the beginning of a long option. */
  private static boolean isOption(String word, ImageName image) {
    if (word.equals("--enable-proxy")) {
      return !image.version().startsWith("4.");
    }
    return word.matches("-([cnpmh]|bc).*")
        || Stream.of(
                "--configFile",
                "--namesrvAddr",
                "--printConfigItem",
                "--printImportantConfig",
                "--help",
                "--brokerConfigPath",
                "--proxyConfigPath",
                "--proxyMode")
            .anyMatch(option -> option.startsWith(word));
  }
}
