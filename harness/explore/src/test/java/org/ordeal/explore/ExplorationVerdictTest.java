package org.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.results.ExplorationPage;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationResults.Effort;
import org.ordeal.explore.results.ExplorationResults.ExploredBroker;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Confirmation;
import org.ordeal.explore.results.FailureGroup.Story;
import org.ordeal.explore.results.Timeline;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.store.Documents;

class ExplorationVerdictTest {

  private static final Effort ENOUGH = effort(500, 3, 50_000);
  private static final String HOSTILE = "<img src=x>";

  private static final List<InconclusiveReason> INTERRUPTED =
      List.of(new InconclusiveReason(InconclusiveReason.Kind.HARNESS, "Interrupted."));

  private static ExploredBroker broker(String system, Map<String, String> properties) {
    Configuration single = Configuration.of(Topology.SINGLE, properties);
    return new ExploredBroker(
        new ExplorationSpec(
            system, single, MetadataMode.EXT4, Requirement.DOCUMENTED, Duration.ZERO, 1),
        "d",
        "now");
  }

  private static Effort effort(long images, long byProcess, long served) {
    Obligations met =
        new Obligations(
            List.of(new Obligations.Count(Category.SEND, ObligationState.SATISFIED, "", served)));
    return new Effort(images, byProcess, 1000, List.of(), met, Map.of());
  }

  private static FailureGroup group(AnomalyKind kind, boolean waived, Confirmation standing) {
    Timeline timeline = new Timeline(0, 1, 0, List.of(new Timeline.Lane(HOSTILE, List.of())));
    Story story = new Story(HOSTILE, List.of(HOSTILE), timeline);
    return new FailureGroup(
        new ImageAnomaly(kind, waived, HOSTILE, -1, AnomalyDetails.NONE),
        standing,
        List.of(),
        1,
        true,
        story,
        "",
        null);
  }

  private static Verdict verdict(Effort effort, FailureGroup... groups) {
    return ExplorationResults.of(
            broker("reference", Map.of()), effort, List.of(groups), List.of(), List.of())
        .verdict();
  }

  @Test
  void shouldFailOnlyByABrokenGuaranteeThatAProcessConfirmed() {
    assertThat(verdict(ENOUGH, group(AnomalyKind.LOST, false, Confirmation.CONFIRMED)))
        .isEqualTo(Verdict.FAIL);
    assertThat(verdict(ENOUGH, group(AnomalyKind.LOST, true, Confirmation.CONFIRMED)))
        .isEqualTo(Verdict.PASS);
    assertThat(verdict(ENOUGH, group(AnomalyKind.LOST, false, Confirmation.NOT_CONFIRMED)))
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNeverPassWithoutEvidence() {
    assertThat(
            List.of(
                verdict(effort(5, 3, 50_000)),
                verdict(effort(500, 0, 50_000)),
                verdict(effort(500, 3, 0)),
                verdict(ENOUGH, group(AnomalyKind.LOST, false, Confirmation.PROPOSED)),
                verdict(ENOUGH, group(AnomalyKind.STORED_ELSEWHERE, false, Confirmation.CONFIRMED)),
                ExplorationResults.of(
                        broker("reference", Map.of()), ENOUGH, List.of(), INTERRUPTED, List.of())
                    .verdict()))
        .containsOnly(Verdict.UNKNOWN);
  }

  @Test
  void shouldReadItsResultsBackAndEscapeThemOnThePage(@TempDir Path directory) throws Exception {
    ExplorationSpec spec =
        new ExplorationSpec(
            HOSTILE,
            Configuration.of(Topology.SINGLE, Map.of()),
            MetadataMode.EXT4,
            Requirement.DOCUMENTED,
            Duration.ofSeconds(1),
            1);
    List<FailureGroup> groups =
        List.of(
            FailureGroup.withoutCrash(new ImageAnomaly(AnomalyKind.NOT_DURABLE, HOSTILE), null),
            group(AnomalyKind.LOST, false, Confirmation.CONFIRMED));
    ExplorationResults results =
        new ExplorationResults(
            Verdict.FAIL,
            HOSTILE,
            new ExploredBroker(spec, "d", "now"),
            ENOUGH,
            groups,
            INTERRUPTED,
            List.of(HOSTILE));
    Documents.write(directory.resolve(ExplorationResults.FILE), results);
    assertThat(ExplorationResults.read(directory)).isEqualTo(results);

    Path page = directory.resolve("report.html");
    ExplorationPage.write(page, results, _ -> HOSTILE);
    assertThat(Files.readString(page)).contains("&lt;img").doesNotContain("<img");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FAIL | rocketmq:5.5.1 | a=b | NOT_FOUND_BY_KEY
          PASS | rocketmq:5.5.1 | messageIndexEnable=false | NOT_FOUND_BY_KEY
          PASS | exec:broker | a=b | NOT_FOUND_BY_KEY
          FAIL | dist:gone | a=b | EARLY_DELIVERY
          PASS | rocketmq:4.9.7 | a=b | EARLY_DELIVERY
          FAIL | rocketmq:5.5.1 | a=b | UNCOMMITTED_VISIBLE
          FAIL | reference | a=b | HALF
          PASS | rocketmq:5.5.1 | rejectTransactionMessage=true | HALF
          PASS | rocketmq:5.5.1 | timerWheelEnable=false | TIMER
          """)
  void shouldFailABrokerThatLacksAnOwedFeature(
      Verdict verdict, String system, String setting, String lacking) {
    ExploredBroker broker =
        broker(system, Map.of(setting.split("=", 2)[0], setting.split("=", 2)[1]));
    List<FailureGroup> missing =
        broker
            .spec()
            .missingFeatures(
                kind -> kind.name().equals(lacking), type -> type.name().equals(lacking));

    ExplorationResults results =
        ExplorationResults.of(broker, ENOUGH, missing, List.of(), List.of());

    assertThat(results.verdict()).isEqualTo(verdict);
    assertThat(results.groups()).allMatch(group -> group.fails() && group.known() == null);
  }

  @Test
  void shouldSayWhatItHardlyTested() {
    var halves =
        new Obligations(
            List.of(
                new Obligations.Count(Category.HALF_MESSAGE, ObligationState.SATISFIED, "", 12),
                new Obligations.Count(Category.HALF_MESSAGE, ObligationState.UNTESTED, "", 1600)));

    assertThat(ENOUGH.hardlyTested()).isEmpty();
    assertThat(new Effort(1, 1, 1, List.of(), halves, Map.of()).hardlyTested())
        .singleElement()
        .asString()
        .contains("1612 half messages", "12 were tested");
  }
}
