package org.ordeal.verdict.evidence;

import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.text.Plurals;

/** Sentences about faults, for people who read a verdict. Times are seconds since the start. */
public final class FaultText {

  private static final String GENERAL = "The fault {fault} hit {nodes} {during}.";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

  private FaultText() {}

  /** Returns a sentence that says what a fault did to which nodes, and when. */
  public static String message(FaultRecord fault) {
    return message(fault, fault.nodes());
  }

  /** Returns the same sentence with other words for the nodes. */
  static String message(FaultRecord fault, List<String> nodes) {
    String wording = Objects.requireNonNullElse(fault.traits().wording(), GENERAL);
    String cut = "separated {nodes} from other nodes";
    for (Evidence seen : fault.seen(FaultRecord.Fact.CUT)) {
      cut = seen.observation();
      for (int i = 0; i < nodes.size(); i++) {
        String name = "\\b" + Pattern.quote(fault.nodes().get(i)) + "\\b";
        cut = cut.replaceFirst(name, Matcher.quoteReplacement(nodes.get(i)));
      }
    }
    return fill(wording.replace("{cut}", cut).replace("{nodes}", names(nodes)), fault);
  }

  private static String fill(String template, FaultRecord fault) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), fault)));
  }

  private static String value(String placeholder, FaultRecord fault) {
    boolean one = fault.nodes().size() == 1;
    return switch (placeholder) {
      case "nodes" -> names(fault.nodes());
      case "was" -> one ? "was" : "were";
      case "its" -> one ? "its" : "their";
      case "at" -> "at " + seconds(fault.effectNanos());
      case "during" -> during(fault);
      case "fault" -> fault.fault();
      case "target" -> fault.target().toString();
      default -> String.valueOf(fault.attributes().get(placeholder));
    };
  }

  /** Returns a clause that says in which state a fault kept its nodes: "n2 was frozen". */
  static String state(FaultRecord fault) {
    if (fault.traits().has(CUTS_NETWORK)) {
      return fill("{nodes} {was} cut off", fault);
    }
    if (fault.traits().has(SILENCES) && !fault.traits().has(ENDS_PROCESS)) {
      return fill("{nodes} {was} frozen", fault);
    }
    return fill(
        fault.traits().has(ENDS_PROCESS) ? "{nodes} {was} down" : "{nodes} {was} under {fault}",
        fault);
  }

  private static String during(FaultRecord fault) {
    long end = fault.healingNanos(); // The nodes may take much longer to return.
    return end == Long.MAX_VALUE
        ? "from %s on".formatted(seconds(fault.startNanos()))
        : "from %s to %s".formatted(number(fault.startNanos()), seconds(end));
  }

  /** Returns names as part of a sentence. */
  static String names(List<String> names) {
    return Plurals.listed(names, "and", "the cluster");
  }

  static String seconds(long nanos) {
    return number(nanos) + " s";
  }

  static String number(long nanos) {
    return String.format(Locale.ROOT, "%.1f", nanos / 1e9);
  }
}
