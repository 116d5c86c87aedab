package org.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.store.Documents;
import tools.jackson.databind.JsonNode;

/** Schedule files that have rounds of steps. */
class ScheduleFileTest {

  @TempDir private Path directory;

  @Test
  void shouldStartStepsByEachOtherAndRoundsByTheRecovery() throws IOException {
    Timetable timetable =
        plan(
            3,
            """
        {'rounds': [
          [{'fault': 'partition:master', 'durationMillis': '1000+long'},
           {'fault': 'kill:one', 'nodes': ['$0'], 'delayMillis': 'long/2', 'durationMillis': 5}],
          [{'fault': '{kill|pause}:one', 'nodes': ['$0'], 'durationMillis': 700},
           {'fault': 'restart:one', 'nodes': ['$1'], 'after': 'healed', 'delayMillis': 9000}]]}
        """);
    List<Entry> steps = timetable.schedule().faults();

    assertThat(timetable.starts()).containsExactly(0, 2);
    assertThat(steps.get(1).when())
        .isEqualTo(
            new Trigger(Event.ACTIVE, 0, null, 0, (steps.get(0).durationMillis() - 1000) / 2));
    assertThat(steps.get(2).when()).matches(when -> when.followsRecovery() && when.number() == 0);
    assertThat(steps.get(2).fault()).isIn("kill", "pause");
    assertThat(steps.get(2).nodes())
        .isEqualTo(steps.get(1).nodes())
        .isNotEqualTo(steps.get(3).nodes());
    assertThat(steps.get(3).when()).isEqualTo(new Trigger(Event.HEALED, 2, null, 0, 9000));
  }

  @Test
  void shouldPlanAStepFromTheEndOfThePreviousStepWhileALongerOneLasts() throws IOException {
    String text =
        """
        {'rounds': [[{'fault': 'partition:leader', 'durationMillis': 30000},
                     {'fault': 'pause:follower', 'durationMillis': 1000},
                     {'fault': 'kill:follower', 'after': 'healed', 'durationMillis': 1000}]]}
        """;
    List<Entry> steps = plan(3, text).schedule().faults();

    assertThat(steps.get(2).atMillis()).isEqualTo(steps.get(1).endMillis());
  }

  @ParameterizedTest
  @CsvSource({"1, 2000", "3, 10000"})
  void shouldHoldAStepForAFailOverOnlyIfThereCanBeOne(int brokers, long millis) throws IOException {
    String text =
"""
{"rounds": [[{"fault": "kill:leader", "durationMillis": 2000, "until": "fail-over"}]]}
""";

    assertThat(plan(brokers, text).schedule().faults())
        .extracting(Entry::durationMillis)
        .containsExactly(millis);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          []                                             ; a step in every round
          [{}]                                           ; needs a fault
          [{'fault': 'none'}]                            ; needs a fault and a target
          [{'fault': 'kill'}]                            ; needs a fault and a target
          [{'fault': 'partition:one'}]                   ; needs a durationMillis
          [{'fault': 'kil:one'}]                         ; Did you mean kill
          [{'fault': 'kill:one', 'duration': 1}]         ; duration
          [{'fault': 'kill:one', 'durationMillis': -1}]  ; not the time of a step
          [{'fault': 'kill:one', 'delayMillis': '1/0'}]  ; not the time of a step
          [{'fault': 'kill:one', 'nodes': ['$3']}]       ; this cluster has only
          [{'fault': 'kill:one', 'after': 'load-started'}] ; in-force or healed
          """)
  void shouldRefuseAWrongRound(String round, String message) {
    assertThatThrownBy(() -> plan(3, "{'rounds': [" + round + "]}"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message);
  }

  /** Mixed faults leave out a pattern that is refused, so a misspelt one would go unnoticed. */
  @Test
  void shouldTakeEveryPatternAsAFileOfAUser() throws IOException {
    for (String name : ScheduleFile.resource("mixed.txt").lines().toList()) {
      assertThat(plan(3, ScheduleFile.resource(name + ".json")).rounds()).isNotEmpty();
    }
    assertThatThrownBy(() -> plan(2, ScheduleFile.resource("patterns/emptied-voter.json")))
        .isInstanceOf(ImpossibleException.class);
  }

  private Timetable plan(int brokers, String text) throws IOException {
    Path file = Files.writeString(directory.resolve("rounds.json"), text.replace('\'', '"'));
    FaultSpec faults =
        ScheduleFile.faults(
            file.toString(),
            Documents.read(file, JsonNode.class),
            Duration.ofMinutes(1),
            Pace.EAGER);
    return Planner.of(brokers)
        .plan(Planner.RUN.withSystem("rocketmq:5.5.1").withFaults(faults), Planner.SAFE);
  }
}
