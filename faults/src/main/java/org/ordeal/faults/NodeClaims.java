package org.ordeal.faults;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Claims on nodes by several faults: of two that both took a node down, healing the first leaves it
 * down. Thread-safe.
 */
public final class NodeClaims {

  /** The condition of a node whose process a fault has ended. */
  public static final String DOWN = "down";

  /** Reader of the files of a node that is still {@link #DOWN}, as a fault has left them. */
  public interface FileInspector {

    /**
     * @param injection id of the order that lets go of the node
     * @param dropped see {@link #dropped}
     */
    void inspect(String node, String injection, Map<String, Long> dropped);
  }

  private final Map<String, Set<String>> holders = new HashMap<>();
  private final Map<String, Map<String, Long>> dropped = new ConcurrentHashMap<>();
  private volatile FileInspector inspector = (node, injection, files) -> {};

  /** Sets who is called each time that an injection lets go of a node that it held down. */
  public void beforeStart(FileInspector next) {
    inspector = next;
  }

  /** Notes the first byte that a power cut has dropped, by path within a node's disk. */
  public void dropped(String node, Map<String, Long> files) {
    dropped.merge(node, files, (earlier, later) -> later.isEmpty() ? earlier : later);
  }

  /** Returns whether a fault holds a node {@link #DOWN}. */
  public synchronized boolean isDown(String node) {
    return holders.containsKey(key(node, DOWN));
  }

  /**
   * Claims a node: it stays in a condition until all claims are released.
   *
   * @param node name of the node
   * @param condition what it shall stay, such as {@code down} or {@code paused}
   * @param injection id of the injection's order
   */
  public synchronized void claim(String node, String condition, String injection) {
    holders.computeIfAbsent(key(node, condition), any -> new HashSet<>()).add(injection);
  }

  /**
   * Claims nodes for a condition that only one injection at a time can keep up, such as a share of
   * a processor: the end of either would end both.
   *
   * @throws FaultException if another holds one of the nodes so; then none is held
   */
  public synchronized void claimAlone(List<String> nodes, String condition, String injection)
      throws FaultException {
    for (String node : nodes) {
      if (holders.containsKey(key(node, condition))) {
        throw new FaultException("%s is %s by another fault already.".formatted(node, condition));
      }
    }
    nodes.forEach(node -> claim(node, condition, injection));
  }

  /**
   * Releases this fault's claim on the node.
   *
   * @return true if no claim is left
   */
  public boolean release(String node, String condition, String injection) {
    if (condition.equals(DOWN) && isDown(node)) {
      inspector.inspect(node, injection, dropped.getOrDefault(node, Map.of()));
    }
    boolean free = forget(node, condition, injection);
    if (!isDown(node)) {
      dropped.remove(node);
    }
    return free;
  }

  private synchronized boolean forget(String node, String condition, String injection) {
    Set<String> others = holders.getOrDefault(key(node, condition), new HashSet<>());
    others.remove(injection);
    if (others.isEmpty()) {
      holders.remove(key(node, condition));
    }
    return others.isEmpty();
  }

  private static String key(String node, String condition) {
    return condition + " " + node;
  }
}
