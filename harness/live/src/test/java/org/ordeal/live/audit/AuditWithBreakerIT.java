package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.runner.clock.RunClock;

/** Audits whose cluster a real shell command breaks, and which therefore take real time. */
class AuditWithBreakerIT extends AuditFixture {

  AuditWithBreakerIT() {
    super(RunClock.startingNow());
  }

  @ParameterizedTest
  @CsvSource({"0, false", "3, true"})
  void shouldNotBelieveTheLogOfACommandAndSayThatItFailed(int code, boolean doubted)
      throws Exception {
    String command = "date -u +'%FT%T.%3NZ latency' >$ORDEAL_FAULT_LOG; exit " + code;
    Results results = judge(audit(() -> {}, request("empty", command)));
    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.notes()).extracting(Note::kind).containsExactly(NoteKind.UNSEEN_FAULT);
    assertThat(results.reason().contains("ended with exit code"))
        .as(results.reason())
        .isEqualTo(doubted);
  }
}
