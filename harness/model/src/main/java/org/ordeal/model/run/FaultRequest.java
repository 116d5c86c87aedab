package org.ordeal.model.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultTarget;
import org.ordeal.model.failure.UsageException;

/**
 * One fault as the user asked for it.
 *
 * @param fault name, such as {@code kill}
 * @param target what to hit, or null where that is left to the plan
 * @param attributes settings, such as {@code keep} to {@code 0.5}; the fault reads and checks them
 */
public record FaultRequest(
    String fault, @Nullable FaultTarget target, Map<String, Object> attributes) {

  /** Stands for faults that the planner chooses. */
  public static final FaultRequest MIXED = new FaultRequest("mixed", null);

  public FaultRequest {
    attributes = attributes == null ? Map.of() : Map.copyOf(attributes); // optional in files
  }

  /** Creates a request with the fault's default settings. */
  public FaultRequest(String fault, @Nullable FaultTarget target) {
    this(fault, target, Map.of());
  }

  /** Reads the short form in a file, such as {@code "kill:leader"}. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static FaultRequest fromJson(String text) {
    return parse(List.of(text)).stream()
        .findFirst()
        .orElseThrow(() -> new UsageException("For a run without faults, write an empty list."));
  }

  /**
   * Reads {@code name[:target][@attribute=value]...} words, such as {@code
   * power-loss:all@keep=0.5@torn=0.2}; {@code none} stands for no fault.
   *
   * @throws UsageException for an empty word, an unknown target, or {@code none} beside a fault
   */
  public static List<FaultRequest> parse(List<String> args) {
    List<FaultRequest> requests =
        args.stream()
            .filter(word -> !word.strip().equals("none"))
            .map(word -> parse(word, List.of()).request())
            .toList();
    if (!requests.isEmpty() && requests.size() < args.size()) {
      throw new UsageException(
          "--faults none means that nothing is injected, so it cannot stand beside "
              + requests.getFirst().fault()
              + ".");
    }
    return requests;
  }

  /**
   * A request and the nodes that it names.
   *
   * @param nodes empty if the target selects them
   */
  public record AimedRequest(FaultRequest request, List<String> nodes) {}

  /**
   * Reads one fault for a running cluster. Nodes may stand for the target or beside it, as in
   * {@code latency:n0,n1@latency_ms=500}.
   *
   * @param known the names of the cluster's nodes
   * @throws UsageException for an empty word, an unknown target or node, or a second target
   */
  public static AimedRequest parse(String word, List<String> known) {
    List<String> parts = List.of(word.strip().split("@", -1));
    String[] head = parts.getFirst().split(":", 2);
    List<String> aims = head.length == 1 ? List.of() : List.of(head[1].split(",", -1));
    List<String> labels = aims.stream().filter(aim -> !known.contains(aim)).toList();
    if (head[0].isEmpty() || labels.contains("") || labels.size() > 1) {
      throw new UsageException(
          "'%s' is not a fault: write name or name:target, such as kill:leader.".formatted(word));
    }
    FaultTarget target = labels.isEmpty() ? null : target(head[0], labels.getFirst(), known);
    return new AimedRequest(
        new FaultRequest(head[0], target, attributes(word, parts.subList(1, parts.size()))),
        aims.stream().filter(known::contains).toList());
  }

  private static FaultTarget target(String fault, String label, List<String> nodes) {
    List<String> known = new ArrayList<>(nodes);
    EnumSet.complementOf(EnumSet.of(FaultTarget.OBSERVED, FaultTarget.TOLD))
        .forEach(target -> known.add(target.toString()));
    return FaultTarget.named(label)
        .orElseThrow(() -> UsageException.unknownName("target of " + fault, label, known));
  }

  /**
   * Returns the target, or else the first of those that are offered.
   *
   * @throws UsageException if the target is not offered
   */
  public FaultTarget targetAmong(List<FaultTarget> offered) {
    return target == null
        ? offered.getFirst()
        : UsageException.named("target of " + fault, target.toString(), offered, Object::toString);
  }

  private static Map<String, Object> attributes(String word, List<String> settings) {
    Map<String, Object> attributes = new TreeMap<>();
    for (String setting : settings) {
      int equals = setting.indexOf('=');
      if (equals < 1
          || attributes.put(setting.substring(0, equals), setting.substring(equals + 1)) != null) {
        throw new UsageException(
            "'%s' does not set an attribute in '%s', or sets it twice: write fault:target@attribute=value, such as power-loss:all@keep=0.5"
                .formatted(setting, word));
      }
    }
    return attributes;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(target == null ? fault : fault + ":" + target);
    new TreeMap<>(attributes)
        .forEach((name, value) -> text.append('@').append(name).append('=').append(value));
    return text.toString();
  }
}
