package org.ordeal.live.manual;

import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.MessageCounts;
import org.ordeal.runner.nemesis.FaultStatus;
import org.ordeal.verdict.program.ProgramResult;

/**
 * State of a cluster at one moment, as the live page gets it in JSON. Immutable. Times are in
 * milliseconds since the cluster was launched.
 *
 * @param system what runs
 * @param configuration topology and flush mode, in words
 * @param now the moment
 * @param nameServer where clients outside find the cluster; empty where none can
 * @param nodes every node, brokers first
 * @param links pairs of nodes of which at least one dials the other
 * @param leaders who led which group when, oldest first
 * @param faults every fault so far that is remembered, oldest first
 * @param messages what became of the messages of this page; null where it sends none
 */
public record ClusterState(
    String system,
    String configuration,
    long now,
    String nameServer,
    List<NodeView> nodes,
    List<NodeLink> links,
    List<LeaderPeriod> leaders,
    List<FaultStatus> faults,
    @Nullable Messages messages) {

  public ClusterState {
    nodes = List.copyOf(nodes);
    links = List.copyOf(links);
    leaders = List.copyOf(leaders);
    faults = List.copyOf(faults);
  }

  /**
   * One node.
   *
   * @param kind {@code broker}, {@code nameserver} or {@code client}
   * @param state {@code running}, {@code paused} or {@code gone}
   * @param role what a broker says of itself: {@code leader}, {@code follower} or {@code down};
   *     empty for other nodes
   * @param term the term that it names; null where it names none
   * @param address where it listens; empty where it serves nobody
   */
  public record NodeView(
      String name,
      String kind,
      String group,
      String state,
      String role,
      @Nullable Long term,
      String address) {}

  /**
   * Links between two nodes, both directions together.
   *
   * @param harm the toxics on them, such as {@code timeout} or {@code latency}; empty for none
   */
  public record NodeLink(String from, String to, String harm) {}

  /**
   * A time in which one node led a group.
   *
   * @param to its end; null while it lasts
   */
  public record LeaderPeriod(
      String group, String node, @Nullable Long term, long from, @Nullable Long to) {}

  /**
   * Outcomes of the messages that the page sent.
   *
   * @param perSecond rate of its steady traffic
   * @param outages times without an acknowledgement, oldest first
   * @param acknowledged sends with {@code SEND_OK}
   * @param refused sends that certainly stored nothing
   * @param unknown sends with an unknown outcome
   * @param lastRead what the last read found; null before the first
   */
  public record Messages(
      int perSecond,
      List<Outage> outages,
      long acknowledged,
      long refused,
      long unknown,
      @Nullable ReadBack lastRead) {}

  /**
   * A time in which the steady traffic got no acknowledgement.
   *
   * @param to its end; null while it lasts
   */
  public record Outage(long from, @Nullable Long to) {}

  /**
   * Result of reading every queue to its end.
   *
   * @param at when
   * @param counts of the messages that were sent before the read
   * @param trouble why the outcome for some messages is not known; null if it is known of all
   * @param program of the user's own clients; null if none was seen
   */
  public record ReadBack(
      long at, MessageCounts counts, @Nullable String trouble, @Nullable ProgramResult program) {

    ReadBack with(ProgramResult own) {
      return new ReadBack(at, counts, trouble, own);
    }

    /** Describes the result for the user. */
    String describe() {
      StringJoiner text = new StringJoiner(" ");
      long acknowledged = counts.acknowledged();
      long lost = counts.lost() + counts.unreadable();
      if (lost > 0) {
        text.add("%,d of %,d acknowledged messages are lost.".formatted(lost, acknowledged));
      }
      if (trouble != null) {
        text.add(trouble);
      } else if (counts.served() == acknowledged) {
        text.add("All %,d acknowledged messages are there.".formatted(acknowledged));
      }
      if (counts.recovered() > 0) {
        text.add("Stored without an acknowledgement: %,d.".formatted(counts.recovered()));
      }
      if (counts.duplicated() > 0) {
        text.add("Stored more than once: %,d.".formatted(counts.duplicated()));
      }
      return text.toString();
    }
  }
}
