package org.ordeal.campaigns.matrix;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.model.configuration.Secrets;

/**
 * Settings of the clusters of a matrix. Runs with different ones are never summed up.
 *
 * @param hardened whether brokers acknowledge only what two of them have
 * @param properties further properties of brokers, NameServers and controllers
 * @param like the files that the only row is like, also in its size; empty for the usual clusters
 */
public record MatrixSettings(boolean hardened, Map<String, String> properties, List<Path> like) {

  public MatrixSettings {
    properties = Collections.unmodifiableMap(new TreeMap<>(properties));
    like = List.copyOf(like);
  }

  /** Returns a name such as {@code default} or {@code hardened, controllerType=jRaft}. */
  public String label() {
    return Secrets.hidden(properties).entrySet().stream()
        .map(property -> ", " + property)
        .collect(joining("", hardened ? "hardened" : "default", ""));
  }
}
