package org.ordeal.lint.container;

import java.util.List;
import java.util.stream.Stream;

/** The outcome of the command that starts a broker, as far as it is known. */
public sealed interface BrokerCommand {

  /** No problem is known. */
  record Plausible() implements BrokerCommand {}

  /** The shell does not find {@code mqbroker}. */
  record NotOnPath() implements BrokerCommand {}

  /** There is no command, and the image starts nothing by itself. */
  record Missing() implements BrokerCommand {}

  /** The broker prints its help and ends. */
  record UnknownOption(String option) implements BrokerCommand {}

  /** The broker ignores an argument of the form {@code KEY=VALUE}. */
  record IgnoredSetting(String key) implements BrokerCommand {}

  /** Judges the arguments of {@code mqbroker} as {@code BrokerStartup} parses them. */
  static BrokerCommand of(Image image, String arguments) {
    // A fork may have further options, and a command substitution has its own.
    if (!image.isApaches() || arguments.contains("$(") || arguments.contains("`")) {
      return new Plausible();
    }
    List<String> words =
        CommandWords.of(arguments).stream().filter(w -> !PropertyValues.isPlaceholder(w)).toList();
    for (String word : words) {
      if (word.startsWith("-") && !isOption(word.split("=", 2)[0], image)) {
        return new UnknownOption(word.split("=", 2)[0]);
      }
    }
    return words.stream()
        .filter(word -> word.matches("\\w+=.*"))
        // Many tutorials have this one, which is the default anyway.
        .filter(word -> !word.equals("autoCreateTopicEnable=true"))
        .findFirst()
        .<BrokerCommand>map(word -> new IgnoredSetting(word.split("=", 2)[0]))
        .orElseGet(Plausible::new);
  }

  /** Apache Commons CLI also accepts the beginning of a long option. */
  private static boolean isOption(String word, Image image) {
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
