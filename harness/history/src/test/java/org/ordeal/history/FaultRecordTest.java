package org.ordeal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.text.StableJson;
import tools.jackson.databind.ObjectMapper;

/** Tests the stored form of a fault's traits and target, and the names of nodes. */
class FaultRecordTest {

  private final ObjectMapper json = StableJson.mapper().build();

  private static String stored(String fault, String target) {
    return """
        {"fault": "%s", "target": "%s", "nodes": [], "attributes": {}, "startNanos": 1,
         "took": true, "evidence": []}"""
        .formatted(fault, target);
  }

  @Test
  void shouldReadWhatItWrites() throws IOException {
    FaultTraits traits = FaultTraits.of(Trait.DROPS_UNSYNCED, Trait.ENDS_PROCESS).worded("{nodes}");
    FaultRecord record =
        new FaultRecord(
            "x",
            traits,
            FaultTarget.NEW_LEADER,
            List.of(),
            Map.of(),
            1,
            2L,
            true,
            List.of(),
            Map.of());
    String text = json.writeValueAsString(record);

    assertThat(text).contains("[\"ends-process\",\"drops-unsynced\"]", "\"target\":\"new-leader\"");
    assertThat(json.readValue(text, FaultRecord.class)).isEqualTo(record);
  }

  @Test
  void shouldNotGuessTheTraitsOfARecordThatHasNone() {
    assertThatThrownBy(() -> json.readValue(stored("power-loss", "all"), FaultRecord.class))
        .hasMessageContaining("has no traits");
  }

  @Test
  void shouldNotTakeAFaultWithoutEffectsForHarmless() {
    assertThat(FaultTraits.of()).isEqualTo(FaultTraits.UNKNOWN);
    assertThat(FaultTraits.UNKNOWN.takes(LossCause.DAMAGED)).isTrue();
    assertThat(FaultTraits.UNKNOWN.destroys()).isFalse();
  }

  @Test
  void shouldTellTheKindOfANodeByItsWholeName() {
    for (NodeKind kind : NodeKind.values()) {
      assertThat(NodeKind.values())
          .filteredOn(each -> each.names(kind.node(12)))
          .containsExactly(kind);
      assertThat(kind.number(kind.node(12))).isEqualTo(12);
    }
    assertThat(List.of("ctl-broker", "ns0.example.org:10911", "n0"))
        .noneMatch(NodeKind::isNoBroker);
  }
}
