package org.ordeal.verdict.findings;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.run.RunSpec;

/**
 * A bug of Apache RocketMQ that others have published, and the run or the conformance case that
 * shows it. Immutable.
 *
 * @param name project and number of the issue, such as {@code rocketmq-2706}
 * @param summary what the broker does, as a sentence
 * @param run finds the anomaly, on whichever system; null if a case shows the bug
 * @param answer null if a run shows the bug
 * @param anomaly its name; {@code wrong answer} for a case
 * @param affected a system that has the bug
 * @param fixed a system that has not; null where no release is known
 * @param note condition or limit that the reader has to know; may be empty
 */
public record KnownBug(
    String name,
    String summary,
    @Nullable RunSpec run,
    @JsonProperty("case") @Nullable WrongAnswer answer,
    String anomaly,
    @JsonProperty("broken") String affected,
    @JsonProperty("sound") @Nullable String fixed,
    String note) {

  public KnownBug {
    if ((run == null) == (answer == null)) {
      throw new IllegalArgumentException(name + " needs either a run or a case.");
    }
    run = run == null ? null : run.withSystem(affected);
    anomaly = run == null ? "wrong answer" : anomaly;
    note = Objects.requireNonNullElse(note, "");
  }

  /**
   * A conformance case that is not answered as by the newest release.
   *
   * @param id area and name of the case
   * @param properties of the broker
   */
  public record WrongAnswer(String id, Map<String, String> properties) {
    public WrongAnswer {
      properties = properties == null ? Map.of() : Map.copyOf(properties);
    }

    /** Returns the arguments of {@code ordeal} that run the case. */
    public List<String> command() {
      List<String> words = new ArrayList<>(List.of("conformance", "--case=" + id));
      new TreeMap<>(properties).entrySet().forEach(one -> words.add("--property=" + one));
      return words;
    }
  }

  /** Returns the run or the case in one line. */
  public String describe() {
    return answer == null
        ? Objects.requireNonNull(run).describe()
        : "conformance case "
            + answer.id
            + (answer.properties.isEmpty() ? "" : " with " + new TreeMap<>(answer.properties));
  }

  /** Returns the address of the issue. */
  public String issue() {
    int dash = name.lastIndexOf('-');
    String project = name.substring(0, dash);
    return "https://github.com/%s/%s/issues/%s"
        .formatted(
            project.equals("dledger") ? "openmessaging" : "apache",
            project,
            name.substring(dash + 1));
  }
}
