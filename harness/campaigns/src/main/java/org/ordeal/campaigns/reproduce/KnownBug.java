package org.ordeal.campaigns.reproduce;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * A published bug of Apache RocketMQ, and the command that shows it. {@code known-bugs.yaml} has
 * all.
 *
 * @param name project and number of the issue, such as {@code rocketmq-2706}
 * @param summary what the broker does, as a sentence
 * @param command words of {@code ordeal} without the system: a {@code run}, or {@code conformance}
 *     with one case
 * @param anomaly name of the anomaly that a run finds, or {@value #ANSWER}
 * @param broken a system that has the bug
 * @param sound a system that has not; null where no release is known
 * @param note condition or limit that the reader has to know; may be empty
 */
public record KnownBug(
    String name,
    String summary,
    String command,
    String anomaly,
    String broken,
    @Nullable String sound,
    String note) {

  /** Stands for an anomaly where a conformance case is not answered as by the newest release. */
  public static final String ANSWER = "wrong answer";

  private static final String FILE = "known-bugs.yaml";

  public KnownBug {
    note = note == null ? "" : note;
  }

  /** Returns all, in the order of the file. */
  public static List<KnownBug> all() {
    try (InputStream text = KnownBug.class.getResourceAsStream(FILE)) {
      Object bugs = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
      return JsonMapper.builder().build().convertValue(bugs, new TypeReference<>() {});
    } catch (IOException unreadable) {
      throw new IllegalStateException(FILE + " cannot be read.", unreadable);
    }
  }

  /** Returns the systems to compare, the broken one first. */
  public List<String> systems() {
    return sound == null ? List.of(broken) : List.of(broken, sound);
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
