package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.availability.AvailabilityCheck;
import org.ordeal.checks.availability.ClientImpact;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Results;

class ClientImpactTest {
  private static final long SECOND = 1_000_000_000L;

  private final LogHistory history = new LogHistory();

  private LogHistory defaultSend(long millis) {
    return history.at(millis).invoke(8, LogOperations.DEFAULT_SEND, null, null);
  }

  private ClientImpact between(long fromSeconds, long untilSeconds) throws IOException {
    return ClientImpact.of(history.source(), fromSeconds * SECOND, untilSeconds * SECOND);
  }

  @Test
  void shouldKeepOnlyTheMostFrequentReasons() {
    history.sent("a", 0);
    for (int i = 0; i < 30; i++) {
      history
          .invoke(9, LogOperations.SEND, "b" + i, null)
          .fail(9, "2 SYSTEM_BUSY: " + (char) Math.min('z', 'a' + i));
    }
    assertThat(history.check(new AvailabilityCheck()).counts())
        .containsEntry(Results.FAILED_SENDS + "SYSTEM_BUSY: z", 5L)
        .containsEntry(Results.FAILED_SENDS + "other", 6L);
  }

  @Test
  void shouldMeasureTheLongestTimeWithoutAnAcknowledgement() throws IOException {
    defaultSend(1_000).ok(8, null);
    defaultSend(2_000).fail(8, "no master");
    history.at(9_000).invoke(9, LogOperations.DEFAULT_SEND, "another client", null).ok(9, null);
    defaultSend(30_500).ok(8, null);
    defaultSend(31_000).ok(8, null);
    defaultSend(45_500).fail(8, "no master");

    assertThat(Objects.requireNonNull(between(0, 40).defaultOutage()))
        .matches(out -> out.nanos() / SECOND == 29 && !out.unended());
    assertThat(Objects.requireNonNull(between(40, 50).defaultOutage()))
        .matches(out -> out.nanos() / SECOND == 14 && out.unended());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      2 SYSTEM_BUSY: [REJECTREQUEST]system busy, start flow control       | [REJECTREQUEST]system busy
      2 SYSTEM_BUSY: [TIMEOUT_CLEAN_QUEUE]broker busy, period: 203ms      | [TIMEOUT_CLEAN_QUEUE]broker busy
      1 SYSTEM_ERROR: [PC_SYNCHRONIZED]broker busy, start flow control    | [PC_SYNCHRONIZED]broker busy
      14 SERVICE_NOT_AVAILABLE: <b>disk full</b>                          | SERVICE_NOT_AVAILABLE: <b>disk full</b>
      206 code: quota of 500 exceeded                                     | code 206: quota of # exceeded
      14 [NOT_STORED] n2 knows no leader                                  | [NOT_STORED] n# knows no leader
      RemotingTimeoutException: wait response on the channel <n0> timeout | RemotingTimeoutException
      MQClientException: The broker[g0] not exist                         | The broker[g0] not exist
          <script>                                                            | other
      """)
  void shouldCountFailedSendsInTheWordsOfTheUsersLogs(String error, String reason) {
    history.sent("a", 0).invoke(9, LogOperations.SEND, "b", null).fail(9, error);
    assertThat(history.check(new AvailabilityCheck()).counts())
        .containsEntry(Results.FAILED_SENDS + reason, 1L);
  }
}
