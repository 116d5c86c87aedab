package org.ordeal.model.configuration;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configuration file of one of the user's servers. Immutable.
 *
 * @param name the user's name of the server
 * @param group the {@code brokerName} of a broker; empty to let Ordeal choose one
 * @param properties as the server's release reads them
 * @param identity see {@link PlannedBroker}; empty to let the topology decide
 * @param ignored the keys of the file that have no effect on this release
 */
public record NodeFile(
    String name,
    String group,
    Map<String, String> properties,
    @JsonInclude(NON_EMPTY) Map<String, String> identity,
    @JsonInclude(NON_EMPTY) List<String> ignored) {

  /** Replaces characters that are unsafe in paths and in the keys of a history. */
  public NodeFile {
    group = group.replaceAll("[^\\w.-]|(?<=_)_", "-");
    properties = Collections.unmodifiableMap(new TreeMap<>(properties));
    identity = Collections.unmodifiableMap(new TreeMap<>(requireNonNullElse(identity, Map.of())));
    ignored = List.copyOf(requireNonNullElse(ignored, List.of()));
  }

  public NodeFile with(Map<String, String> other) {
    return new NodeFile(name, group, other, identity, ignored);
  }
}
