package org.ordeal.history.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;

class JepsenLogTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "INFO  jepsen.util - ", "INFO [2026-11-26] worker 3 - jepsen.util "})
  void shouldReadOperationsBehindAnyPrefix(String prefix) throws IOException {
    List<Operation> operations =
        HistoryReaderTest.read(
            prefix
                + "3\t:invoke\t:cas\t[1 2]\n"
                + prefix
                + "3\t:info\t:cas\t[1 2]\t:timeout\n"
                + prefix
                + ":nemesis\t:info\t:start\tnil\n");

    assertThat(operations)
        .containsExactly(
            new Operation(0, 0, 3, OperationType.INVOKE, "cas", List.of(1L, 2L), null, null, null),
            new Operation(
                1, 0, 3, OperationType.INFO, "cas", List.of(1L, 2L), null, null, ":timeout"),
            new Operation(
                2, 0, Operation.NEMESIS, OperationType.INFO, "start", null, null, null, null));
  }

  /** The value that was written may have been 12. */
  @Test
  void shouldLeaveOutALineWithoutEnd() throws IOException {
    String text = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1";
    try (HistoryReader reader =
        HistoryReader.read(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "cut")) {
      assertThat(reader).toIterable().hasSize(1);
      assertThat(reader.truncated())
          .hasValueSatisfying(told -> assertThat(told).contains("line 2"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Analyzing...", "0\t:done\t:read\t1", "0\t:ok\t:read\t[1"})
  void shouldNameTheLineThatIsNoOperation(String line) {
    assertThatThrownBy(() -> HistoryReaderTest.read("0\t:invoke\t:read\tnil\n" + line + "\n"))
        .isInstanceOf(HistoryFormatException.class)
        .hasMessageContaining("line 2");
  }
}
