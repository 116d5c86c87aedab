package org.ordeal.verdict.evidence;

import java.util.List;
import java.util.Locale;
import org.ordeal.history.FaultRecord;

/** Sentences about faults, for people who read a verdict. Times are seconds since the start. */
final class FaultWords {

  private FaultWords() {}

  /** Returns a sentence that says what a fault did to which nodes, and when. */
  static String sentence(FaultRecord fault) {
    String nodes = names(fault.nodes());
    boolean one = fault.nodes().size() == 1;
    return switch (fault.fault()) {
      case "power-loss" ->
          "The power of %s was cut at %s.".formatted(nodes, seconds(cutNanos(fault)));
      case "kill" -> "%s %s killed at %s.".formatted(nodes, one ? "was" : "were", at(fault));
      case "restart" -> "%s %s restarted at %s.".formatted(nodes, one ? "was" : "were", at(fault));
      case "rolling-restart" ->
          "%s %s restarted one after another %s."
              .formatted(nodes, one ? "was" : "were", during(fault));
      case "upgrade" ->
          "%s ran %s instead of %s own version %s."
              .formatted(nodes, fault.attributes().get("to"), one ? "its" : "their", during(fault));
      case "pause" -> "%s %s frozen %s.".formatted(nodes, one ? "was" : "were", during(fault));
      case "partition" ->
          "A partition (%s) separated %s from other nodes %s."
              .formatted(fault.target(), nodes, during(fault));
      case "blackhole", "reset" ->
          "The connections of %s were cut %s.".formatted(nodes, during(fault));
      case "latency", "bandwidth" ->
          "The network of %s was slow %s.".formatted(nodes, during(fault));
      case "disk-error" ->
          "%s of the disk of %s failed %s.".formatted(operations(fault), nodes, during(fault));
      case "disk-full" -> "The disk of %s was full %s.".formatted(nodes, during(fault));
      case "disk-stall" -> "The disk of %s did not answer %s.".formatted(nodes, during(fault));
      case "disk-slow", "slow-fsync", "disk-link" ->
          "The disk of %s was disturbed (%s) %s.".formatted(nodes, fault.fault(), during(fault));
      case "bit-flip", "truncate" ->
          "Files of %s were damaged (%s) at %s.".formatted(nodes, fault.fault(), at(fault));
      case "stale-restore" ->
          "The files of %s were rolled back to an older state at %s.".formatted(nodes, at(fault));
      case "clock" ->
          "The clock of %s was set apart from the others' %s.".formatted(nodes, during(fault));
      case "throttle" -> "%s got little processor time %s.".formatted(nodes, during(fault));
      case "transfer" -> "The leadership was handed to %s at %s.".formatted(nodes, at(fault));
      case "membership" -> "%s was taken out of its group %s.".formatted(nodes, during(fault));
      case "disk-loss" -> "The disk of %s was lost at %s.".formatted(nodes, at(fault));
      case "outage" -> "%s did not answer %s.".formatted(nodes, during(fault));
      case "fail-over" -> "%s ceased to lead at %s.".formatted(nodes, at(fault));
      default -> "The fault %s hit %s %s.".formatted(fault.fault(), nodes, during(fault));
    };
  }

  /** Returns a clause that says in which state a fault kept its nodes: "n2 was frozen". */
  static String state(FaultRecord fault) {
    String be = fault.nodes().size() == 1 ? "was" : "were";
    String state =
        switch (fault.fault()) {
          case "pause" -> be + " frozen";
          case "kill", "restart", "rolling-restart" -> be + " down";
          case "partition", "blackhole", "reset" -> be + " cut off";
          default -> be + " under " + fault.fault();
        };
    return names(fault.nodes()) + " " + state;
  }

  private static String operations(FaultRecord fault) {
    return switch (String.valueOf(fault.attributes().get("operation"))) {
      case "write" -> "Writes";
      case "read" -> "Reads";
      default -> "Syncs";
    };
  }

  /**
   * Returns when the nodes of a power loss were dead. Their last acknowledgements are younger than
   * the start of the fault, which first holds up the syncs.
   */
  private static long cutNanos(FaultRecord fault) {
    return fault.evidence().stream()
        .mapToLong(FaultRecord.Evidence::timeNanos)
        .filter(nanos -> nanos > fault.startNanos())
        .min()
        .orElse(fault.startNanos());
  }

  private static String at(FaultRecord fault) {
    return seconds(fault.startNanos());
  }

  private static String during(FaultRecord fault) {
    Long end = fault.endNanos();
    return end == null
        ? "from %s on".formatted(at(fault))
        : "from %s to %s".formatted(number(fault.startNanos()), seconds(end));
  }

  /** Returns names as part of a sentence. */
  static String names(List<String> names) {
    return switch (names.size()) {
      case 0 -> "the cluster";
      case 1 -> names.getFirst();
      default -> String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    };
  }

  static String seconds(long nanos) {
    return number(nanos) + " s";
  }

  static String number(long nanos) {
    return String.format(Locale.ROOT, "%.1f", nanos / 1e9);
  }
}
