package org.ordeal.reports.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.Operation;
import org.ordeal.history.typed.History;

class HistorySummaryTest {
  @ParameterizedTest
  @CsvSource({
    "FOLLOWER LEADER NO_ANSWER LEADER NO_ANSWER LEADER, 1",
    "FOLLOWER LEADER DOWN LEADER, 1",
    "FOLLOWER:4 LEADER:5 NO_ANSWER LEADER:5, 1",
    "FOLLOWER:4 LEADER:5 NO_ANSWER LEADER:6, 2",
    "FOLLOWER LEADER DOWN FOLLOWER NO_ANSWER LEADER, 2"
  })
  void shouldSeeAnElectionOnlyIfTheRoleOrTheTermChanged(String reports, int elections) {
    List<Operation> events = new ArrayList<>();
    for (String report : reports.split(" ", -1)) {
      String[] parts = report.split(":", -1);
      OptionalLong term =
          parts.length > 1 ? OptionalLong.of(Long.parseLong(parts[1])) : OptionalLong.empty();
      events.add(
          new RoleChanged("n0", "g0", BrokerRole.valueOf(parts[0]), term)
              .at(events.size(), events.size()));
    }

    HistorySummary summary =
        HistorySummary.read(
            Path.of("history.jsonl"),
            History.of(events.iterator()),
            List.of(),
            List.of(),
            List.of(),
            Set.of());

    assertThat(summary.roles())
        .hasSameSizeAs(events)
        .filteredOn(HistorySummary.RoleSpan::elected)
        .hasSize(elections);
  }
}
