package org.ordeal.lint.container;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a command into words by its quotes. Nothing is expanded. */
public final class CommandArgs {

  private static final String QUOTED = "\"[^\"]*+\"|'[^']*+'";
  private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|[^\\s\"']++)++");
  private static final Pattern STATEMENT = Pattern.compile("(?:" + QUOTED + "|[^;&|\\n\"']++)*+");

  private CommandArgs() {}

  public static List<String> of(String command) {
    return WORD.matcher(command.replace("\\\n", " "))
        .results()
        .map(word -> Pattern.compile(QUOTED).matcher(word.group()).replaceAll(CommandArgs::unquote))
        .toList();
  }

  /** Returns the words of the first statement of a script; none if it runs in the background. */
  static List<String> ofFirstStatement(String script) {
    String text = script.replace("\\\n", " ").strip();
    Matcher first = STATEMENT.matcher(text);
    return first.lookingAt() && !text.substring(first.end()).matches("(?s)&(?!&).*")
        ? of(first.group())
        : List.of();
  }

  private static String unquote(MatchResult quoted) {
    return Matcher.quoteReplacement(quoted.group().substring(1, quoted.group().length() - 1));
  }
}
