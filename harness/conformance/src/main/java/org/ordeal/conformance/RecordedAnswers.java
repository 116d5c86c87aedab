package org.ordeal.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.ordeal.history.format.TextFiles;
import org.ordeal.history.text.StableJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;

/**
 * The recorded answers of an area, {@code answers/AREA.json}: for each case and version the
 * expected answers, one line each. Versions that answer alike share an entry ({@code "5.1.0,
 * 5.5.0"}). Where switches change the answers of 5.5, their entry is named {@code "a=1 b=2"}.
 *
 * @param cases name of the case to version to expected answers
 */
public record RecordedAnswers(Map<String, Map<String, Answers>> cases) {

  /** The release that the specification describes, and that the reference broker is held to. */
  static final String SPECIFIED = "5.5.1";

  private static final ObjectMapper JSON = StableJson.mapper().build();
  private static final String BOTH = ", ";

  /** Reads the answers of an area from the class path; empty where there are none yet. */
  public static RecordedAnswers of(String area) {
    String name = "answers/" + area + ".json";
    return CaseFiles.class.getResource(name) == null
        ? new RecordedAnswers(Map.of())
        : parse(TextFiles.resource(CaseFiles.class, name));
  }

  /** Reads the answers of an area from a directory; empty where there are none yet. */
  public static RecordedAnswers read(Path directory, String area) throws IOException {
    Path file = directory.resolve(area + ".json");
    return Files.exists(file) ? parse(Files.readString(file)) : new RecordedAnswers(Map.of());
  }

  private static RecordedAnswers parse(String text) {
    try {
      Map<String, Map<String, List<Map<String, String>>>> stored =
          JSON.readValue(text, new TypeReference<>() {});
      Map<String, Map<String, Answers>> cases = new TreeMap<>();
      for (var each : stored.entrySet()) {
        Map<String, Answers> versions = cases.computeIfAbsent(each.getKey(), _ -> new TreeMap<>());
        for (var alike : each.getValue().entrySet()) {
          for (String version : alike.getKey().split(BOTH, -1)) {
            versions.put(version, new Answers(alike.getValue()));
          }
        }
      }
      return new RecordedAnswers(cases);
    } catch (JacksonException e) {
      throw new IllegalStateException("The recorded answers are no JSON: " + e.getMessage(), e);
    }
  }

  /** Returns the answers of each version to a case; empty where none are recorded. */
  public Map<String, Answers> of(ConformanceCase conformanceCase) {
    return cases.getOrDefault(conformanceCase.name(), Map.of());
  }

  /** Reads the answers of an area, in which those of some switches replace those of 5.5. */
  static RecordedAnswers withSwitches(String area, List<String> switches) {
    RecordedAnswers all = of(area);
    for (Map<String, Answers> versions : all.cases.values()) {
      for (var own : new TreeMap<>(versions).entrySet()) {
        if (switches.containsAll(List.of(own.getKey().split(" ")))) {
          versions.replaceAll((name, usual) -> name.startsWith("5.5.") ? own.getValue() : usual);
        }
      }
    }
    return all;
  }

  Answers specified(ConformanceCase conformanceCase) {
    return of(conformanceCase).getOrDefault(SPECIFIED, new Answers(List.of()));
  }

  /** Writes one answer per line, so that changes are easy to see in a diff. */
  void write(Path directory, String area) throws IOException {
    StringJoiner text = new StringJoiner(",", "{", "\n}\n");
    for (Map.Entry<String, Map<String, Answers>> each : cases.entrySet()) {
      StringJoiner versions = new StringJoiner(",", "{", "}");
      for (Map.Entry<Answers, String> alike : joined(each.getValue()).entrySet()) {
        StringJoiner steps = new StringJoiner(",", "[", "]");
        for (Map<String, String> answer : alike.getKey().steps()) {
          steps.add("\n    " + JSON.writeValueAsString(new TreeMap<>(answer)));
        }
        versions.add("\n  " + JSON.writeValueAsString(alike.getValue()) + ": " + steps);
      }
      text.add("\n" + JSON.writeValueAsString(each.getKey()) + ": " + versions);
    }
    Files.writeString(Files.createDirectories(directory).resolve(area + ".json"), text.toString());
  }

  /** Returns the versions that give each answer, in the order of their newest. */
  private static Map<Answers, String> joined(Map<String, Answers> versions) {
    Map<Answers, String> joined = new LinkedHashMap<>();
    for (Map.Entry<String, Answers> version : new TreeMap<>(versions).entrySet()) {
      String older = joined.remove(version.getValue());
      joined.put(version.getValue(), (older == null ? "" : older + BOTH) + version.getKey());
    }
    return joined;
  }
}
