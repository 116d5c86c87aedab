package org.ordeal.reports.html;

import java.util.List;

/**
 * A line of the first screen of a page.
 *
 * @param anchor the id of the part of the page that says more; empty for none
 */
public record KeyFact(String label, String text, String anchor) {

  /** Characters of about four lines on a phone. */
  private static final int SHORT = 170;

  /** A first item is shown alone up to this length. */
  private static final int LONGEST = 300;

  /** Returns a fact of as many whole items as are short together, and the number of the others. */
  public static KeyFact of(String label, List<String> items, String anchor) {
    int shown = shown(items);
    String text = String.join("; ", items.subList(0, shown).stream().map(KeyFact::bare).toList());
    int others = items.size() - shown;
    if (others > 0) {
      text = shown == 0 ? "see the list below" : "%s; and %d more below".formatted(text, others);
    }
    return new KeyFact(label, text, anchor);
  }

  /** Returns whether {@link #of} shows every item. */
  public static boolean showsAll(List<String> items) {
    return shown(items) == items.size();
  }

  private static int shown(List<String> items) {
    int shown = 0;
    int length = 0;
    for (String item : items) {
      length += item.length() + "; ".length();
      if (length > (shown == 0 ? LONGEST : SHORT)) {
        break;
      }
      shown++;
    }
    return shown;
  }

  private static String bare(String sentence) {
    return sentence.replaceFirst("\\.$", "");
  }
}
