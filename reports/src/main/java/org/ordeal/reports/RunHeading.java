package org.ordeal.reports;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.ordeal.history.settings.NodeNames;

/**
 * The words at the top level of {@code run.json}, which are the same in every version. Reports show
 * them, and decide nothing by them.
 *
 * @param startedAt wall-clock time, ISO 8601
 * @param details the rest of the document; plain data
 */
record RunHeading(
    List<String> command,
    String ordealVersion,
    String javaVersion,
    String workload,
    String system,
    String systemDigest,
    String topology,
    String flush,
    String runtime,
    long seed,
    @JsonProperty("promise") String guarantee,
    String startedAt,
    Map<String, String> machine,
    Map<String, String> names,
    List<String> changes,
    @JsonAnySetter @JsonAnyGetter Map<String, Object> details) {

  RunHeading {
    command = List.copyOf(command);
    machine = Map.copyOf(machine);
    names = names == null ? Map.of() : names;
    changes = changes == null ? List.of() : changes;
  }

  /** Returns a sentence with the user's names of brokers. */
  public String named(String text) {
    return new NodeNames(names).in(text);
  }
}
