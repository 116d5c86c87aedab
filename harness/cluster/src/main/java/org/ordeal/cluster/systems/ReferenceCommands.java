package org.ordeal.cluster.systems;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import tools.jackson.databind.JsonNode;

/**
 * Commands to a group of reference brokers, by requests of its own.
 *
 * @param addresses where the harness dials each broker
 */
record ReferenceCommands(ClusterSpec spec, Function<PlannedNode, InetSocketAddress> addresses)
    implements GroupCommands {

  private static final int TRANSFER_LEADERSHIP = 9_001;
  private static final int ADD_MEMBER = 9_002;
  private static final int REMOVE_MEMBER = 9_003;
  private static final int SHOW_GROUP = 9_004;

  /** Timeout of a command: a member that is added must catch up first. */
  private static final Duration TIMEOUT = Duration.ofSeconds(70);

  @Override
  public void transferLeadership(PlannedNode leader, PlannedNode successor) throws FaultException {
    call(leader, TRANSFER_LEADERSHIP, Map.of("member", spec.raftId(successor)));
  }

  @Override
  public boolean changesMembers() {
    return true;
  }

  @Override
  public Map<String, String> members(PlannedNode leader) throws FaultException {
    try {
      Map<String, String> members = new TreeMap<>();
      for (JsonNode member : call(leader, SHOW_GROUP, Map.of()).json().path("members")) {
        // Such as n0-n0:40911.
        String address = member.asString("").replaceFirst(".*?-", "");
        members.put(address.replaceFirst(":.*", ""), address);
      }
      return members;
    } catch (IOException e) {
      throw new FaultException(
          "%s does not say who belongs to its group: %s.".formatted(leader.name(), e.getMessage()),
          e);
    }
  }

  @Override
  public void remove(PlannedNode leader, PlannedNode member) throws FaultException {
    call(leader, REMOVE_MEMBER, Map.of("member", spec.raftId(member)));
  }

  @Override
  public void add(PlannedNode leader, PlannedNode member, String address) throws FaultException {
    call(leader, ADD_MEMBER, Map.of("member", spec.raftId(member), "address", address));
  }

  private WireCommand call(PlannedNode leader, int code, Map<String, String> fields)
      throws FaultException {
    try {
      WireCommand answer =
          WireConnection.call(WireEndpoint.plain(addresses.apply(leader)), code, fields, TIMEOUT);
      if (!answer.succeeded()) {
        throw new FaultException(
            "%s refused request %d %s: %s".formatted(leader.name(), code, fields, answer.remark()));
      }
      return answer;
    } catch (IOException e) {
      throw new FaultException(
          "%s did not answer request %d %s: %s.".formatted(leader.name(), code, fields, e), e);
    }
  }
}
