package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.runner.load.CommitLogTail.LogPlace;

class GroupLogsTest {
  private static final String HALF = "commit-1#4";
  private static final String HALVES = "ordeal0__transaction";
  private static final LogPlace PLACE = new LogPlace(Path.of("log"), 0);

  /** All logs have the message of the former leader n0. Its successor n1 acknowledges two more. */
  @ParameterizedTest
  @CsvSource({"n1, n0 n1 n2, true", "n0, n0 n1 n2, true", "n1, n1 n2, false", "n0, n1 n2, false"})
  void shouldSeeReplicasFollowOnlyIfEachHasAMessageOfThePresentLeader(
      String claimsToLead, String holders, boolean seen) {
    List<Operation> lines =
        List.of(
            new Operation(0, 0, 1, OperationType.INVOKE, "send", "1#1", "q0", null, null),
            new Operation(1, 1, 1, OperationType.OK, "send", List.of(0L, "1#1"), "q0", "n0", null),
            new Operation(2, 2, 1, OperationType.INVOKE, "send", "1#2", "q0", null, null),
            new Operation(3, 3, 1, OperationType.OK, "send", List.of(1L, "1#2"), "q0", "n1", null),
            new Operation(4, 4, 1, OperationType.INVOKE, "send", HALF, HALVES, null, null),
            new Operation(5, 5, 1, OperationType.OK, "send", HALF, HALVES, null, null));
    Map<String, Map<MessageSet.Id, LogPlace>> logs = new HashMap<>();
    for (String node : List.of("n0", "n1", "n2")) {
      String newest = holders.contains(node) ? "1#2" : "1#3";
      logs.put(node, Map.of(MessageSet.Id.of("1#1"), PLACE, MessageSet.Id.of(newest), PLACE));
    }
    List<SendOp> sends = History.of(lines.iterator()).all(SendOp.class).toList();
    List<String> others =
        logs.keySet().stream().filter(node -> !node.equals(claimsToLead)).toList();
    GroupLogs group = new GroupLogs(sends, claimsToLead, others, logs);

    assertThat(group.isReady(Precondition.REPLICAS_FOLLOW, List.of(), group, 0)).isEqualTo(seen);
  }
}
