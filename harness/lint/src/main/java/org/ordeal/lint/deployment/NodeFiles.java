package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.history.NodeKind;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.NodeFile;
import org.ordeal.model.configuration.PlannedBroker;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.configuration.Topology;

/** Assigns the user's files to the nodes of a run: one file, one node. */
record NodeFiles(Release release, List<PropertyLines> files) {

  private static final String ID = "brokerId";
  private static final String RAFT_ID = "dLegerSelfId";
  private static final String CLUSTER = "brokerClusterName";

  /** Adds a broker group, with the member that decides its guarantee first. */
  private void add(GroupFiles group, String cluster, Map<String, NodeFile> nodes) {
    PropertyLines master = group.master().file();
    List<PropertyLines> members = new ArrayList<>(group.files());
    members.addFirst(members.remove(members.indexOf(master)));
    String brokerName = PropertyValues.isPlaceholder(master.group()) ? "" : master.group();
    // A broker whose id is a placeholder gets an unused one.
    boolean raft = group.topology() == Topology.DLEDGER;
    String key = raft ? RAFT_ID : ID;
    Iterator<String> unused =
        Stream.concat(
                group.peers().stream(),
                IntStream.range(1, 200).mapToObj(id -> (raft ? "n" : "") + id))
            .filter(
                id ->
                    id.matches("\\w+")
                        && members.stream().noneMatch(file -> file.text(key).equals(id)))
            .distinct()
            .iterator();
    for (int i = 0; i < members.size(); i++) {
      PropertyLines file = members.get(i);
      Map<String, String> identity = read(file);
      identity
          .keySet()
          .removeIf(
              one ->
                  !List.of(ID, key, "brokerRole").contains(one)
                      && !Assumptions.MODES.contains(one));
      if (raft || !file.mayLead()) {
        identity.computeIfAbsent(key, _ -> unused.next());
      } else if (!group.topology().elects()) {
        identity.putIfAbsent("brokerRole", "ASYNC_MASTER");
      }
      if (!cluster(file).equals(cluster)) {
        identity.put(CLUSTER, PlannedBroker.CLUSTER + "-" + cluster(file));
      }
      String shared =
          (brokerName.isEmpty() ? name(file) : brokerName) + (members.size() == 1 ? "" : "-" + i);
      String name =
          Stream.<Function<PropertyLines, String>>of(NodeFiles::name, NodeFiles::folder)
              .filter(
                  naming ->
                      members.size() > 1
                          && members.stream().map(naming).distinct().count() == members.size())
              .map(naming -> naming.apply(file))
              .filter(own -> nodes.values().stream().noneMatch(other -> other.name().equals(own)))
              .findFirst()
              .orElse(shared);
      nodes.put(NodeKind.BROKER.node(nodes.size()), node(name, brokerName, file, identity));
    }
  }

  private String cluster(PropertyLines file) {
    return read(file).getOrDefault(CLUSTER, "DefaultCluster");
  }

  private static String folder(PropertyLines file) {
    return file.name().replaceFirst(".*?([^/]*)/[^/]*$", "$1/") + name(file);
  }

  private NodeFile node(
      String name, String group, PropertyLines file, Map<String, String> identity) {
    Map<String, String> read = read(file);
    List<String> ignored =
        files.stream()
            .filter(whole -> whole.name().equals(file.name()))
            .flatMap(whole -> whole.entries().stream())
            .filter(line -> line.line() > 0 && !PropertyValues.isPlaceholder(line.value()))
            .map(PropertyLines.Property::key)
            .filter(
                key -> !read.containsKey(key) && !key.equals(Configuration.EMBEDDED_CONTROLLERS))
            .map(OddCharacters::removeFrom)
            .filter(key -> key.matches("\\w.*"))
            .distinct()
            .toList();
    return new NodeFile(name, group, KnownKeys.spelling("", read), identity, ignored);
  }

  /** Returns the brokers of some groups, and all other servers, by node. */
  Map<String, NodeFile> of(List<GroupFiles> groups) {
    Map<String, NodeFile> nodes = new TreeMap<>();
    groups.forEach(group -> add(group, cluster(groups.getFirst().master().file()), nodes));
    Map.of(
            ServerKind.NAMESRV,
            NodeKind.NAMESERVER,
            ServerKind.CONTROLLER,
            NodeKind.CONTROLLER,
            ServerKind.PROXY,
            NodeKind.PROXY)
        .forEach(
            (server, kind) -> {
              // The first decides the guarantee: any controller may lead, and elect uncleanly.
              List<PropertyLines> own =
                  files.stream()
                      .filter(file -> file.kind() == server)
                      .sorted(
                          Comparator.comparing(
                              file -> !file.isTrue(Configuration.EMBEDDED_CONTROLLERS)))
                      .sorted(
                          Comparator.comparing(
                              file -> !file.isTrue(Configuration.UNCLEAN_ELECTION)))
                      .toList();
              for (int i = 0; i < own.size(); i++) {
                nodes.put(kind.node(i), node(name(own.get(i)), "", own.get(i), Map.of()));
              }
            });
    return nodes;
  }

  /** Returns the name of the one container that reads a file, or else of the file. */
  private static String name(PropertyLines file) {
    String name =
        file.pods().size() == 1
            ? file.pods().getFirst().name()
            : file.name().replaceAll(".*[/#]|\\.\\w+$", "");
    return NodeKind.BROKER.names(name) ? "broker-" + name : name;
  }

  /** Returns the lines of a file that have an effect on its server; lint reports the others. */
  private Map<String, String> read(PropertyLines file) {
    Map<String, String> properties = release.withoutUnknownKeys(file).properties();
    properties.remove(Configuration.EMBEDDED_CONTROLLERS); // part of the topology
    properties.entrySet().removeIf(line -> !heeds(file.kind(), line.getKey(), line.getValue()));
    properties.keySet().removeIf(key -> AccessSettings.isExternal(key) && file.at(key).line() > 0);
    if (!new AccessSettings(properties).signsRequests()) {
      properties.remove(AccessSettings.INNER_CREDENTIALS); // Once hidden, they would look complete.
    }
    return properties;
  }

  private boolean heeds(ServerKind kind, String name, String value) {
    KnownKeys.Key key = release.keys().key(kind, name);
    if (key == null) { // A fork may know it, unless it is another server's.
      return Stream.of(ServerKind.values()).noneMatch(other -> release.keys().knows(other, name));
    }
    boolean whole = key.type() == KnownKeys.Type.INT || key.type() == KnownKeys.Type.LONG;
    return whole
        ? value.matches("[+-]?\\d+")
        : Secrets.isSecret(name) || !PropertyValues.isPlaceholder(value);
  }
}
