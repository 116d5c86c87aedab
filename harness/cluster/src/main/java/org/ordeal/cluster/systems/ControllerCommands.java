package org.ordeal.cluster.systems;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.wire.RoleObserver;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;

/**
 * The command {@code mqadmin electMaster}. The controller refuses a broker that is not in sync.
 *
 * @param addresses where the harness dials each broker and each controller
 */
record ControllerCommands(ClusterSpec spec, Function<PlannedNode, WireEndpoint> addresses)
    implements GroupCommands {
  private static final int ELECT_MASTER = 1002;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Override
  public void transferLeadership(PlannedNode leader, PlannedNode successor) throws FaultException {
    Properties slave = RoleObserver.settings(addresses.apply(successor), NodeKind.BROKER, TIMEOUT);
    // With the id -1, the controller would choose for itself.
    if (Long.parseLong(slave.getProperty("brokerId", "-1")) <= 0) {
      throw new FaultException(successor.name() + " is not a slave yet.");
    }
    Map<String, String> fields = new HashMap<>(Map.of("designateElect", "true"));
    fields.put("clusterName", slave.getProperty("brokerClusterName"));
    fields.put("brokerName", successor.group());
    fields.put("brokerId", slave.getProperty("brokerId"));
    WireEndpoint controller =
        spec.controllers().stream()
            .map(addresses)
            .filter(one -> RoleObserver.leadsControllers(one, TIMEOUT))
            .findFirst()
            .orElseThrow(() -> new FaultException("No controller leads."));
    try {
      WireCommand answer = WireConnection.call(controller, ELECT_MASTER, fields, TIMEOUT);
      if (!answer.succeeded()) {
        throw new IOException(answer.remark());
      }
    } catch (IOException e) {
      throw new FaultException(
          "The controller did not elect %s: %s.".formatted(successor.name(), e.getMessage()), e);
    }
  }
}
