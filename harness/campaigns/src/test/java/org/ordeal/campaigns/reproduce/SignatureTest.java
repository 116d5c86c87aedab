package org.ordeal.campaigns.reproduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;

class SignatureTest {

  @Test
  void shouldLookForTheWorstAnomaly() {
    Signature lost = Signature.of(failed(List.of("n0"), AnomalyKind.DUPLICATE, AnomalyKind.LOST));

    assertThat(lost.worst()).isEqualTo("lost");
    assertThat(lost.in(failed(List.of(), AnomalyKind.LOST))).isEqualTo(Result.FAILED);
    assertThat(lost.in(failed(List.of(), AnomalyKind.DUPLICATE))).isEqualTo(Result.HELD);
    assertThat(lost.in(results(Verdict.PASS, List.of()))).isEqualTo(Result.HELD);
    assertThat(lost.in(results(Verdict.UNKNOWN, List.of()))).isEqualTo(Result.INCONCLUSIVE);
  }

  @Test
  void shouldLookForNodesThatDoNotComeBack() {
    assertThat(Signature.of(failed(List.of("n0"))).worst()).isEqualTo("unrecovered");
  }

  @Test
  void shouldNameTheCheckWhereItNamesNoAnomaly() {
    assertThat(Signature.of(failed(List.of())).worst()).isEqualTo("durability");
    assertThatThrownBy(() -> Signature.of(results(Verdict.PASS, List.of())))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static Results failed(List<String> unrecovered, AnomalyKind... anomalies) {
    return results(Verdict.FAIL, unrecovered, anomalies);
  }

  private static Results results(
      Verdict verdict, List<String> unrecovered, AnomalyKind... anomalies) {
    return new Results(
        verdict,
        verdict.exitCode(),
        "",
        MessageCounts.of(Map.of()),
        Obligations.NONE,
        List.of(),
        unrecovered,
        List.of(),
        Map.of(
            "durability",
            new CheckResult("durability", verdict, "", 1, 0, Map.of(), List.of(), Map.of())),
        List.of(),
        List.of(
            new Failure(
                "",
                Arrays.stream(anomalies).collect(Collectors.toMap(Function.identity(), _ -> 1L)))),
        List.of(),
        List.of(),
        AckTable.NONE,
        MessageExposure.NONE,
        DeliveryFigures.NONE,
        List.of());
  }
}
