package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.text.Labeled;

/**
 * One fault as it happened, and what it proved. Immutable.
 *
 * @param fault name, such as {@code kill}
 * @param number position in {@link Results#faults()}, from 0
 * @param traits what the fault declared that it can do
 * @param nodes the nodes that it hit
 * @param groupSize brokers in the smallest group that it hit; if it hit no broker, in the smallest
 *     of the cluster; 0 where the history tells no roles
 * @param leaderChanged whether another broker took the lead of a group under it
 * @param exposed the obligations that were opened just before or during the fault by the groups
 *     that it hit, and every violated or waived one that is attributed to it
 * @param verdict {@code fail} if a guarantee was violated under this fault; {@code pass} if it was
 *     seen to act and enough of the exposed obligations were satisfied; otherwise {@code unknown}
 * @param message what happened and what held, for people
 * @param hadStake whether it took effect on enough obligations, and in every state of {@link
 *     FaultRecord#preconditions()}. Only then is it a trial, whatever the verdict of its run
 */
public record FaultProof(
    String fault,
    int number,
    FaultTraits traits,
    List<Hit> nodes,
    int groupSize,
    boolean leaderChanged,
    Obligations exposed,
    Verdict verdict,
    @JsonProperty("sentence") String message,
    boolean hadStake) {

  public FaultProof {
    nodes = List.copyOf(nodes);
  }

  /**
   * A node that a fault hit.
   *
   * @param group its broker group; empty for a node that is no broker, or whose role is not known
   * @param role when the fault began
   */
  public record Hit(String node, String group, NodeRole role) {}

  /** The part of a node in its cluster. */
  public enum NodeRole implements Labeled {
    LEADER,
    FOLLOWER,
    /** A broker that did not answer, or whose role the history does not tell. */
    UNKNOWN,
    /** A NameServer, a controller, a proxy or a client. */
    NO_BROKER
  }

  /** Returns whether the fault hit a broker that led its group. */
  public boolean hitLeader() {
    return nodes.stream().anyMatch(hit -> hit.role == NodeRole.LEADER);
  }

  /** Returns whether the fault hit a leader, and another broker took over. */
  public boolean failedOver() {
    // A transfer of leadership names the successor as its node.
    return (hitLeader() || traits.has(FaultTraits.Trait.DEPOSES_LEADER)) && leaderChanged;
  }

  /** Returns the number of messages that the fault took, whether that was waived or not. */
  public long messagesTaken() {
    var messages = exposed.only(count -> count.kind().isMessage());
    return messages.count(ObligationState.VIOLATED) + messages.count(ObligationState.WAIVED);
  }

  /** Returns the same proof at another position. */
  public FaultProof at(int position) {
    return new FaultProof(
        fault,
        position,
        traits,
        nodes,
        groupSize,
        leaderChanged,
        exposed,
        verdict,
        message,
        hadStake);
  }
}
