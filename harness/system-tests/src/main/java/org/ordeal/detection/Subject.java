package org.ordeal.detection;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.run.RunSpec;

/**
 * A mutant, which Ordeal must catch, or a control, in which it must find nothing.
 *
 * @param id name, which is that of its file
 * @param summary what the broker does, as a sentence
 * @param guarantee the guarantee that this breaks; empty for a control
 * @param anomalies names of the anomalies that name the bug, {@code unrecovered} among them, or of
 *     the figures that show it; empty for a control
 * @param from the real bugs that it is drawn from
 * @param code how it differs from the reference broker
 * @param run reveals it, on whichever system and seed; null if a case of conformance does
 */
public record Subject(
    String id,
    String summary,
    @JsonProperty("promise") String guarantee,
    List<String> anomalies,
    List<String> from,
    Code code,
    @Nullable RunSpec run) {

  public Subject {
    guarantee = Objects.requireNonNullElse(guarantee, "");
    anomalies = List.copyOf(Objects.requireNonNullElse(anomalies, List.of()));
    from = List.copyOf(Objects.requireNonNullElse(from, List.of()));
    code = Objects.requireNonNullElse(code, new Code(List.of()));
  }

  /**
   * Difference to the reference broker.
   *
   * @param edits changes of its source
   */
  public record Code(List<Edit> edits) {
    public Code {
      edits = List.copyOf(Objects.requireNonNullElse(edits, List.of()));
    }
  }

  /**
   * Replacement of a text that a source file has in exactly one place.
   *
   * @param file name of one of the broker's source files; directories before the name are ignored
   */
  public record Edit(String file, String find, String replace) {}
}
