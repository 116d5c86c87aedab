package org.ordeal.history.text;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A sentence in the reason of a verdict that even the shortest answer must have. */
public enum Caveat {
  LOGGED_DEFECT("The log of %s shows a known defect: %s (%s)."),
  UNWAIVED_SHARE(
      "Consumers were owed %d deliveries: %d were waived or not tested, and %d were checked for duplicates.");

  private final String format;

  Caveat(String format) {
    this.format = format;
  }

  /** Returns the sentence, with a value for each of its placeholders. */
  public String with(Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /** Returns such sentences in a reason, which may be that of a stored run. */
  public List<String> in(String reason) {
    String regex = Pattern.quote(format).replace("%s", "\\E.+?\\Q").replace("%d", "\\E\\d+\\Q");
    return Pattern.compile(regex).matcher(reason).results().map(MatchResult::group).toList();
  }
}
