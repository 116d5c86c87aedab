package org.ordeal.cluster.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.GroupCommands;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;

class TransferCommandsTest {
  private final List<WireCommand> requests = new CopyOnWriteArrayList<>();

  @Test
  void shouldTakeTheTermOfDledgerFromAVoteSinceItsMetadataHasNone() throws Exception {
    transfer(Topology.DLEDGER, 51_001, "{\"code\":200,\"term\":3}");
    assertThat(requests.getLast().json().path("term").asLong()).isEqualTo(3);
  }

  @Test
  void shouldNameTheSuccessorToAControllerByItsId() throws Exception {
    transfer(Topology.CONTROLLER, 26, "brokerClusterName=c\nbrokerId=2");
    assertThat(requests.getLast().fields()).containsEntry("brokerId", "2");
  }

  @Test
  void shouldOrderNoElectionOfABrokerWithoutAnId() {
    assertThatThrownBy(() -> transfer(Topology.CONTROLLER, 26, "brokerId=-1"))
        .isInstanceOf(FaultException.class);
    assertThat(requests).hasSize(1);
  }

  private void transfer(Topology topology, int code, String answer) throws Exception {
    var spec = new ClusterSpec(topology, Flush.SYNC, 1, 3, 1, 0, 1, Map.of(), Map.of(), false);
    try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> serve(server, code, answer));
      var address = WireEndpoint.plain((InetSocketAddress) server.getLocalSocketAddress());
      GroupCommands commands =
          topology == Topology.DLEDGER
              ? new DledgerCommands(spec, _ -> address)
              : new ControllerCommands(spec, _ -> address);
      var brokers = spec.members(NodeKind.BROKER);
      commands.transferLeadership(brokers.get(0), brokers.get(1));
    }
  }

  private void serve(ServerSocket server, int code, String answer) {
    while (true) {
      try (Socket socket = server.accept()) {
        WireCommand request = WireFormat.read(socket.getInputStream());
        requests.add(request);
        String body = request.code() == code ? answer : "{\"code\":200,\"term\":-1}";
        Map<String, Object> header =
            Map.of(
                "code",
                0,
                "flag",
                1,
                "opaque",
                request.opaque(),
                "extFields",
                Map.of("isLeader", "true"));
        socket.getOutputStream().write(WireFormat.frame(header, body.getBytes(UTF_8), false));
      } catch (IOException closed) {
        return;
      }
    }
  }
}
