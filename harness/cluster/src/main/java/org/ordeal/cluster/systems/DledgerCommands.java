package org.ordeal.cluster.systems;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.text.StableJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Commands to a DLedger group: requests of {@code DLedgerRequestCode}, which travel as JSON in the
 * body of a remoting command.
 *
 * @param addresses where the harness dials each broker's DLedger port
 */
record DledgerCommands(ClusterSpec spec, Function<PlannedNode, WireEndpoint> addresses)
    implements GroupCommands {

  private static final int VOTE = 51_001;
  private static final int LEADERSHIP_TRANSFER = 51_005;
  private static final int SUCCESS = 200;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final ObjectMapper JSON = StableJson.mapper().build();

  @Override
  public void transferLeadership(PlannedNode leader, PlannedNode successor) throws FaultException {
    // The metadata has no term. The refusal of a vote for a stranger has it, and changes nothing.
    JsonNode known = call(leader, VOTE, request(leader).put("leaderId", "nobody"));
    call(
        leader,
        LEADERSHIP_TRANSFER,
        request(leader)
            .put("term", known.path("term").asLong(0))
            .put("transferId", spec.raftId(leader))
            .put("transfereeId", spec.raftId(successor)));
  }

  private ObjectNode request(PlannedNode to) {
    return JSON.createObjectNode().put("group", to.group()).put("remoteId", spec.raftId(to));
  }

  private JsonNode call(PlannedNode to, int code, ObjectNode request) throws FaultException {
    try {
      WireCommand answer =
          WireConnection.call(
              addresses.apply(to), code, Map.of(), JSON.writeValueAsBytes(request), TIMEOUT);
      JsonNode body = answer.json();
      if (body.path("code").asInt(0) != SUCCESS) {
        throw new FaultException(
            "%s refused DLedger's request %d %s: code %s."
                .formatted(to.name(), code, request, body.path("code")));
      }
      return body;
    } catch (IOException e) {
      throw new FaultException(
          "%s did not answer DLedger's request %d %s: %s.".formatted(to.name(), code, request, e),
          e);
    }
  }
}
