package org.ordeal.checks.knossos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.history.OperationType.FAIL;
import static org.ordeal.history.OperationType.INFO;
import static org.ordeal.history.OperationType.INVOKE;
import static org.ordeal.history.OperationType.OK;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.linearizability.LinearizabilityCheck;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.typed.History;

class ReducedLogTest {

  private final List<Operation> lines = new ArrayList<>();

  private void add(String f, Object argument, OperationType outcome, Object result) {
    int at = lines.size();
    lines.add(new Operation(at, at, at, INVOKE, f, argument, "q", "n0", null));
    lines.add(new Operation(at + 1, at + 1, at, outcome, f, result, "q", "n0", null));
  }

  private void read(long offset, @Nullable String message) {
    add("read", Arrays.asList(offset, null), OK, Arrays.asList(offset, message));
  }

  private CheckResult reduced() throws IOException {
    return new LinearizabilityCheck("log")
        .check(ReducedLog.of(History.of(lines.iterator())), CheckBudget.standard());
  }

  @Test
  void shouldKeepOnlyThoseUnclearSendsWhoseMessagesWereRead() throws IOException {
    add("send", "never stored", INFO, "never stored");
    add("send", "late", INFO, "late");
    add("send", "a", OK, List.of(0L, "a"));
    read(1, null);
    read(1, "late");

    assertThat(reduced().verdict()).isEqualTo(Verdict.PASS);
    assertThat(reduced().operations()).isEqualTo(4);
  }

  @Test
  void shouldKeepAStaleRead() throws IOException {
    add("send", "a", INFO, "a");
    read(0, "a");
    read(0, null);

    assertThat(reduced().verdict()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotExplainAMessageByARefusedSend() throws IOException {
    add("send", "a", FAIL, "a");
    read(0, "a");

    assertThat(reduced().verdict()).isEqualTo(Verdict.FAIL);
  }
}
