package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.joining;
import static org.ordeal.lint.container.PropertyValues.isPlaceholder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.guarantee.AckQuorum;

/**
 * The brokers that have one {@code brokerName}.
 *
 * @param files one for each broker
 * @param master the member that may lead and guarantees least
 */
record GroupFiles(List<PropertyLines> files, Master master) {

  /** Reads a group, and adds copies of its last file until it has at least {@code size} brokers. */
  static GroupFiles of(
      List<PropertyLines> given, int size, Release release, Map<String, String> controllers) {
    List<PropertyLines> files = new ArrayList<>(given);
    while (files.size() < size) {
      PropertyLines copy = given.getLast().with(Map.of("dLegerSelfId", "${id}", "brokerIP1", ""));
      boolean elects = PropertyLines.topology(given).elects();
      files.add(elects ? copy : copy.with(Map.of("brokerRole", "SLAVE", "brokerId", "${id}")));
    }
    Topology written = PropertyLines.topology(files);
    boolean waits = release.configuration(files.getFirst(), written).waitsForSlave();
    Topology topology = files.size() > 1 || written.elects() || waits ? written : Topology.SINGLE;
    return files.stream()
        .filter(file -> file.mayLead() || files.stream().noneMatch(PropertyLines::mayLead))
        .map(f -> new Master(f, release.configuration(f, topology), release.traits(), controllers))
        .min(Master.BY_GUARANTEE)
        .map(weakest -> new GroupFiles(files, weakest))
        .orElseThrow();
  }

  /** Returns the number of its files, or of the brokers that they name or wait for if larger. */
  int size() {
    int awaited = files.size() > 1 ? 0 : AckQuorum.of(master.configuration(), 9).inMemory();
    return Math.max(files.size(), topology() == Topology.DLEDGER ? peers().size() : awaited);
  }

  Topology topology() {
    return master.configuration().topology();
  }

  /** Returns the ids in {@code dLegerPeers}; none if they are not known. */
  List<String> peers() {
    return Stream.of(master.file().text("dLegerPeers").split(";"))
        .filter(peer -> topology() == Topology.DLEDGER && peer.contains("-"))
        .map(peer -> peer.replaceFirst("-.*", ""))
        .toList();
  }

  /** Returns whether a run that is judged by another group's guarantee can have this group too. */
  boolean covers(GroupFiles other) {
    return size() == other.size() && master.covers(other.master);
  }

  String names() {
    return files.stream().map(PropertyLines::name).distinct().collect(joining(", "));
  }

  /** Returns a mistake with which no run can start, or which a run's own addresses would hide. */
  Optional<String> mistake(List<GroupFiles> all) {
    String peers = master.file().text("dLegerPeers");
    if (!peers().isEmpty() && !isPlaceholder(peers)) {
      if (all.stream().filter(one -> one.master.file().text("dLegerPeers").equals(peers)).count()
          > 1) {
        return Optional.of("a peer has another brokerName. Give all peers the same");
      }
      List<String> ids = written("dLegerSelfId").toList();
      if (peers().stream().filter(ids::contains).count() != ids.size()
          || Stream.of(peers.split(";")).map(p -> p.replaceFirst(".*?-", "")).distinct().count()
              < size()) {
        return Optional.of(
            "each broker needs its own dLegerSelfId, and its own entry in dLegerPeers");
      }
    }
    return Stream.concat(
            Assumptions.MODES.stream().filter(key -> differ(files.stream(), f -> f.isTrue(key))),
            Stream.of("dLegerGroup", "dLegerPeers", "namesrvAddr", "controllerAddr")
                .filter(this::listsDiffer))
        .findFirst()
        .map("these replicas differ in %s. Give them one value"::formatted)
        .or(this::mistakeInRoles);
  }

  private Optional<String> mistakeInRoles() {
    long masters = files.stream().filter(PropertyLines::mayLead).count();
    if (files.size() > 1 && master.file().group().isEmpty()) {
      return Optional.of("without a brokerName, each host is a group of its own. Set brokerName");
    } else if (masters == 0) {
      return Optional.of(
          "no master has this brokerName, so nothing is copied. Correct brokerName, or add the master's file");
    } else if (masters > 1 && !topology().elects()) {
      return Optional.of(
          "masters with one brokerName replace each other. Give each its own, or set brokerRole=SLAVE and a brokerId above 0 in all but one");
    } else if (topology().hasFixedMaster()
        && written("haMasterAddress").anyMatch(this::isElsewhere)) {
      return Optional.of(
          "haMasterAddress is not the master's brokerIP1 or brokerIP2. Correct it, or remove it");
    }
    return files.stream()
        .filter(file -> !file.mayLead() && !isPlaceholder(file.text("brokerId")))
        .filter(slave -> slave.number("brokerId", 0) <= 0)
        .findFirst()
        .map(_ -> "a slave does not start without a brokerId above 0. Set one");
  }

  private boolean isElsewhere(String address) {
    List<String> own =
        List.of("", master.file().text("brokerIP1"), master.file().text("brokerIP2"));
    return String.join("", own).matches("[\\w.-]+") && !own.contains(address.split(":", 2)[0]);
  }

  /** A loopback address may be another name of a server, and {@code -n} may give a missing list. */
  private boolean listsDiffer(String key) {
    return differ(
        written(key)
            .filter(list -> key.startsWith("dLeger") || !list.matches("|.*(localhost|127\\.0).*")),
        list -> Stream.of(list.split(";")).sorted().toList());
  }

  private Stream<String> written(String key) {
    return files.stream().map(file -> file.text(key)).filter(value -> !isPlaceholder(value));
  }

  private static <T> boolean differ(Stream<T> values, Function<T, Object> meaning) {
    return values.map(meaning).distinct().count() > 1;
  }
}
