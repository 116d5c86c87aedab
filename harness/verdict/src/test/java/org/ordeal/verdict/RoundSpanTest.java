package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.FailureEvidence;

class RoundSpanTest {

  /** The failure has no label, and has shown in each round. */
  @ParameterizedTest
  @CsvSource({
    "NOT_DURABLE, ENDS_PROCESS DROPS_UNSYNCED ENDS_PROCESS, false true false",
    "NOT_DURABLE, DROPS_UNSYNCED SILENCES DROPS_UNSYNCED, true false true",
    "NOT_DURABLE, ENDS_PROCESS SILENCES ENDS_PROCESS, false false true",
    "LOST, ENDS_PROCESS DROPS_UNSYNCED ENDS_PROCESS, true true true"
  })
  void shouldGiveAnEarlyAcknowledgementToTheRoundsThatCanLoseByItOrElseToTheLast(
      AnomalyKind kind, String faults, String owners) {
    List<RoundSpan> rounds = new ArrayList<>();
    for (String trait : faults.split(" ", -1)) {
      long start = 10L * rounds.size();
      var fault =
          new FaultRecord(
              "fault",
              FaultTraits.of(Trait.valueOf(trait)),
              FaultTarget.LEADER,
              List.of(),
              Map.of(),
              start,
              null,
              true,
              List.of(),
              Map.of());
      rounds.add(new RoundSpan(start, start + 9, rounds.size(), List.of(fault)));
    }
    var evidence = new FailureEvidence(List.of(0L, 10L, 20L), List.of(), null, List.of(), null);
    var failure = new Failure("", Map.of(kind, 1L), List.of(), null, null, null, null, evidence);

    assertThat(
            rounds.stream()
                .map(round -> String.valueOf(round.has(failure, rounds)))
                .collect(Collectors.joining(" ")))
        .isEqualTo(owners);
  }
}
