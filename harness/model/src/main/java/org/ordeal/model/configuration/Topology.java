package org.ordeal.model.configuration;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.history.NodeKind;
import org.ordeal.history.text.Labeled;

/** Way in which the brokers of a group copy messages to each other. */
public enum Topology implements Labeled {
  /** One broker a group, no copies. */
  SINGLE("one broker per group, no replication"),
  /**
   * A Raft group: a majority has a message before it is acknowledged, and a new leader is elected.
   */
  DLEDGER("a Raft group: a majority acknowledges, and elects a new leader"),
  /** A master and slaves that follow it at their own pace. */
  ASYNC_MASTER("a master with slaves that replicate asynchronously"),
  /** A master that waits for a slave before it acknowledges; nobody takes over. */
  SYNC_MASTER("a master that waits for a slave before it acknowledges; no automatic fail-over"),
  /** A master and slaves, and controllers that elect the master. */
  CONTROLLER("a master with slaves, and a controller that elects the master");

  private final String description;

  Topology(String description) {
    this.description = description;
  }

  /** Returns a description of one clause. */
  public String description() {
    return description;
  }

  /** Returns whether a group elects its master, so that another broker can take over. */
  public boolean elects() {
    return this == DLEDGER || this == CONTROLLER;
  }

  /** Returns whether a group has slaves, and a master that never changes. */
  public boolean hasFixedMaster() {
    return this == ASYNC_MASTER || this == SYNC_MASTER;
  }

  /**
   * Lists the brokers of a cluster. A broker that has a file is what the file says; this topology
   * generates the others.
   *
   * @param files by host
   */
  public List<PlannedBroker> brokers(int groups, int size, Map<String, NodeFile> files) {
    List<PlannedBroker> brokers = new ArrayList<>();
    String group = "";
    for (int i = 0; i < groups * size; i++) {
      String host = NodeKind.BROKER.node(i);
      NodeFile file = files.get(host);
      group =
          file != null && !file.group().isEmpty()
              ? file.group()
              : i % size == 0 ? "g" + i / size : group;
      Map<String, String> own = file == null ? Map.of() : file.identity();
      brokers.add(new PlannedBroker(host, group, own.isEmpty() ? identity(host, i % size) : own));
    }
    return List.copyOf(brokers);
  }

  private Map<String, String> identity(String host, int id) {
    String role = id > 0 ? "SLAVE" : this == SYNC_MASTER ? "SYNC_MASTER" : "ASYNC_MASTER";
    return switch (this) {
      case DLEDGER -> Map.of("enableDLegerCommitLog", "true", "dLegerSelfId", host);
      case CONTROLLER -> Map.of("enableControllerMode", "true");
      case SINGLE, ASYNC_MASTER, SYNC_MASTER -> Map.of("brokerRole", role, "brokerId", "" + id);
    };
  }

  /** Returns the default number of brokers in a group. */
  public int defaultNodes() {
    return switch (this) {
      case SINGLE -> 1;
      case DLEDGER, CONTROLLER -> 3;
      case ASYNC_MASTER, SYNC_MASTER -> 2;
    };
  }

  /**
   * Returns the broker properties that {@code --hardened} stands for. With Apache's defaults the
   * master of such a group acknowledges what no other broker has; with these, two have it.
   */
  public Map<String, String> hardened() {
    return switch (this) {
      case SYNC_MASTER -> Map.of("inSyncReplicas", "2");
      case CONTROLLER -> Map.of("allAckInSyncStateSet", "true", "minInSyncReplicas", "2");
      case SINGLE, DLEDGER, ASYNC_MASTER -> Map.of();
    };
  }

  @JsonCreator
  static Topology read(String text) {
    return Values.topology(text);
  }

  @Override
  public String toString() {
    return label();
  }
}
