package org.ordeal.model.run;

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
    attributes = Map.copyOf(attributes);
  }

  /** Creates a request with the fault's default settings. */
  public FaultRequest(String fault, @Nullable FaultTarget target) {
    this(fault, target, Map.of());
  }

  /** Returns the same request with one more setting. */
  public FaultRequest with(String attribute, Object value) {
    Map<String, Object> more = new TreeMap<>(attributes);
    more.put(attribute, value);
    return new FaultRequest(fault, target, more);
  }

  /**
   * Reads {@code name[:target][@attribute=value]...} words, such as {@code
   * power-loss:all@keep=0.5@torn=0.2}; {@code none} stands for no fault.
   *
   * @throws UsageException for an empty word, an unknown target, or {@code none} beside a fault
   */
  public static List<FaultRequest> parse(List<String> words) {
    List<FaultRequest> requests = new ArrayList<>();
    boolean none = false;
    for (String word : words) {
      String trimmed = word.strip();
      if (trimmed.equals("none")) {
        none = true;
        continue;
      }
      List<String> parts = List.of(trimmed.split("@", -1));
      String head = parts.getFirst();
      int colon = head.indexOf(':');
      String name = colon < 0 ? head : head.substring(0, colon);
      String target = colon < 0 ? null : head.substring(colon + 1);
      if (name.isEmpty() || (target != null && target.isEmpty())) {
        throw new UsageException(
            "'%s' is not a fault: write name or name:target, such as kill:leader.".formatted(word));
      }
      requests.add(
          new FaultRequest(
              name,
              target == null ? null : target(name, target),
              attributes(word, parts.subList(1, parts.size()))));
    }
    if (none && !requests.isEmpty()) {
      throw new UsageException(
          "--faults none means that nothing is injected, so it cannot stand beside "
              + requests.getFirst().fault()
              + ".");
    }
    return List.copyOf(requests);
  }

  private static FaultTarget target(String fault, String label) {
    return FaultTarget.named(label)
        .orElseThrow(
            () ->
                UsageException.unknownName(
                    "target of " + fault,
                    label,
                    EnumSet.complementOf(EnumSet.of(FaultTarget.OBSERVED, FaultTarget.TOLD))
                        .stream()
                        .map(FaultTarget::toString)
                        .toList()));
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
