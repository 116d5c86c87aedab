package org.ordeal.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.text.StableJson;
import tools.jackson.databind.ObjectMapper;

/** Constants whose spelling in files differs from their name. */
class StoredLabelsTest {
  private final ObjectMapper json = StableJson.mapper().build();

  @Test
  void shouldWriteAndReadTheStoredSpelling() throws IOException {
    assertStoredAs(ObligationState.SATISFIED, "met");
    assertStoredAs(ObligationState.VIOLATED, "broken");
    assertStoredAs(InconclusiveReason.Kind.INCOMPLETE_READ, "not-drained");
    assertStoredAs(Schedule.Event.ACTIVE, "in-force");
    assertStoredAs(ClusterEvent.Stage.ACTIVE, "in force");
  }

  private void assertStoredAs(Enum<?> constant, String label) throws IOException {
    String stored = json.writeValueAsString(constant);
    Object read = json.readValue(stored, constant.getDeclaringClass());
    assertThat(stored).isEqualTo('"' + label + '"');
    assertThat(read).isEqualTo(constant);
  }
}
