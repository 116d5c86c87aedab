package org.ordeal.suite.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.history.NodeKind;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.trial.RequiredFault;

/** A name in a policy that stands for several faults. A cluster gets those that it can have. */
public enum FaultClass implements Labeled {
  /** One server crashes, freezes, is cut off, or loses its power or its disk. */
  ANY_SINGLE_FAILURE,
  /** One broker or all of them end, with or without their page cache. */
  ANY_CRASH,
  /** The network splits. */
  ANY_PARTITION,
  /** The master's disk stalls, is slow, fails or fills up. */
  ANY_DISK_FAULT,
  /** The changes of state that delayed messages, transactions and consumer groups must survive. */
  ANY_TRANSITION;

  static Optional<FaultClass> named(String word) {
    return Labeled.find(values(), word);
  }

  /**
   * Returns the faults that a word of a policy stands for.
   *
   * @throws UsageException if it is neither a class nor a fault
   */
  static List<RequiredFault> expand(String word, Servers cluster) {
    Optional<FaultClass> known = named(word);
    if (known.isEmpty() && word.startsWith("any-")) {
      throw UsageException.unknownName(
          "class of faults", word, Stream.of(values()).map(FaultClass::label).toList());
    }
    return known.map(one -> one.members(cluster)).orElse(List.of(word)).stream()
        .map(member -> RequiredFault.parse(member, cluster.groupSize() > 1))
        .toList();
  }

  /** Returns the faults of a cluster. Those that may leave it damaged come last. */
  public List<String> members(Servers cluster) {
    boolean replicas = cluster.groupSize() > 1;
    boolean controllers = cluster.topology() == Topology.CONTROLLER;
    boolean raft = cluster.topology() == Topology.DLEDGER;
    boolean elects = cluster.topology().elects() && cluster.groupSize() > (raft ? 2 : 1);
    String cutOff = replicas ? "partition" : "blackhole";
    List<Stream<String>> parts =
        switch (this) {
          case ANY_SINGLE_FAILURE ->
              List.of(
                  Stream.of(cutOff, "kill", "pause", "disk-stall"),
                  only(replicas, "kill:follower", "blackhole:follower"),
                  only(controllers, "kill:controller-leader", "blackhole:controller-leader"),
                  Stream.of("kill:nameserver", "blackhole:nameserver", "power-loss"),
                  only(replicas, "power-loss:follower", "disk-loss:follower"),
                  Stream.of("power-loss@setup=new", "disk-loss"));
          case ANY_CRASH ->
              List.of(
                  Stream.of("kill"),
                  only(replicas, "kill:all"),
                  Stream.of("power-loss"),
                  only(replicas, "power-loss:all"));
          case ANY_PARTITION ->
              List.of(
                  Stream.of(cutOff, "partition:nameservers"),
                  only(replicas, "partition:one-way"),
                  only(cluster.groupSize() > 2, "partition:bridge"),
                  only(controllers, "partition:to-controllers", "partition:from-controllers"));
          case ANY_DISK_FAULT ->
              List.of(Stream.of("disk-stall", "slow-fsync", "disk-nearly-full", "disk-error"));
          case ANY_TRANSITION ->
              List.of(
                  Stream.of("clock-step", "clock-back", "refused-writes"),
                  only(elects, raft ? "cut-off-and-back" : "kill-and-back"),
                  only(
                      raft ? cluster.groupSize() == 3 : replicas,
                      raft ? "same-leader" : "same-master"),
                  only(
                      controllers,
                      replicas && hasOneController(cluster)
                          ? "master-and-controller"
                          : "kill:leaders"),
                  Stream.of("clean-restart", "kill-work-due", "blackout"),
                  // Only the leader's queues are prepared, and after a blackout any member may win.
                  only(raft && cluster.groupSize() == 3, "raft-blackout"));
        };
    return parts.stream().flatMap(part -> part).toList();
  }

  private static Stream<String> only(boolean possible, String... faults) {
    return possible ? Stream.of(faults) : Stream.empty();
  }

  /** A second controller would elect one of the slaves that master-and-controller freezes. */
  private static boolean hasOneController(Servers cluster) {
    long standalone = cluster.files().keySet().stream().filter(NodeKind.CONTROLLER::names).count();
    return (standalone > 0 ? standalone : cluster.nameServers()) == 1;
  }
}
