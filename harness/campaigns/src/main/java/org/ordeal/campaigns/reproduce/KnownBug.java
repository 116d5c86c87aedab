package org.ordeal.campaigns.reproduce;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.HarnessSetting;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.run.Invocation;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * A published bug of Apache RocketMQ, and the way to show it. {@code known-bugs.yaml} has all.
 *
 * @param name project and number of the issue, such as {@code rocketmq-2706}
 * @param summary what the broker does, as a sentence
 * @param broken a system that has the bug
 * @param sound a system that has not; null where no release is known
 * @param note condition or limit that the reader has to know; may be empty
 */
public record KnownBug(
    String name,
    String summary,
    Symptom symptom,
    String broken,
    @Nullable String sound,
    String note) {

  private static final String FILE = "known-bugs.yaml";

  /** The way in which a bug shows. */
  public sealed interface Symptom {}

  /** A run, on whichever system, finds the anomaly of this name. */
  public record FailedRun(RunSpec spec, String anomaly) implements Symptom {}

  /**
   * A conformance case is not answered as by the newest release.
   *
   * @param id area and name of the case
   * @param properties of the broker
   */
  public record WrongAnswer(String id, Map<String, String> properties) implements Symptom {
    public WrongAnswer {
      properties = properties == null ? Map.of() : Map.copyOf(properties);
    }
  }

  /** Returns all known bugs, in the order of the file. */
  public static List<KnownBug> all() {
    try (InputStream text = KnownBug.class.getResourceAsStream(FILE)) {
      Object yaml = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
      JsonNode bugs = JsonMapper.builder().build().valueToTree(yaml);
      return bugs.valueStream().map(KnownBug::of).toList();
    } catch (IOException unreadable) {
      throw new IllegalStateException(FILE + " cannot be read.", unreadable);
    }
  }

  /** Keeps the seed from drawing a store: each bug was reported for one. */
  private static RunSpec withUsualStore(RunSpec spec) {
    Map<String, String> properties = new HashMap<>(spec.cluster().properties());
    HarnessSetting files = HarnessSetting.COMMIT_LOG_FILES;
    properties.putIfAbsent(files.key(), files.value());
    return spec.withCluster(spec.cluster().withProperties(properties));
  }

  private static KnownBug of(JsonNode bug) {
    Symptom symptom =
        bug.has("run")
            ? new FailedRun(
                withUsualStore(
                    SpecFile.parse(FILE, (ObjectNode) bug.get("run"), RunSpec.of("durability"))),
                bug.get("anomaly").asText())
            : Documents.strict(FILE, bug.get("case"), WrongAnswer.class);
    return new KnownBug(
        bug.get("name").asText(),
        bug.get("summary").asText(),
        symptom,
        bug.get("broken").asText(),
        bug.path("sound").textValue(),
        bug.path("note").asText());
  }

  /** Returns the name of the anomaly that shows the bug, or {@code wrong answer}. */
  public String anomaly() {
    return symptom instanceof FailedRun run ? run.anomaly() : "wrong answer";
  }

  /** Returns the command that shows the bug once, for a shell. */
  public String command() {
    List<String> words = new ArrayList<>();
    switch (symptom) {
      case FailedRun run ->
          words.addAll(Invocation.of(run.spec().withSystem(broken), Path.of("")).command());
      case WrongAnswer answer -> {
        words.addAll(List.of("ordeal", "conformance", "--system", broken, "--case", answer.id()));
        answer
            .properties()
            .forEach((key, value) -> words.addAll(List.of("--property", key + "=" + value)));
      }
    }
    return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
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
