package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.ReferenceProvider;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.conformance.Transcript.StepResult;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.reports.ConformanceReport.Difference;

/**
 * The suite against the reference broker, once. The same answers are then judged again with one of
 * them changed: each change must be seen. The output of mqadmin and the leases, which take long,
 * are compared by {@code ConformanceChaosIT}.
 */
@SuppressWarnings("NullAway.Init") // set before all
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConformanceSuiteChaosIT {

  private static final int NOT_SUPPORTED = 3;

  private final List<Transcript> transcripts = new ArrayList<>();
  private AnswerComparison judge;
  private Transcript untimely;

  /** These areas take three minutes, and the area {@code sequences} restarts brokers too. */
  private static boolean isLeftForTheNight(String area) {
    return area.matches("restarts|retention")
        && !"full".equals(System.getProperty("ordeal.scenarios"));
  }

  @BeforeAll
  void run(@TempDir Path directory) throws Exception {
    assumeThat(ReferenceProvider.home().resolve("reference-broker/target/lib"))
        .as("the reference broker must be packaged: mvn package -pl reference-broker")
        .isDirectory();
    ConformanceSuite suite =
        ConformanceSuite.of(
            ConformanceSuite.areaNames().stream()
                .filter(area -> !area.matches("mqadmin|leases") && !isLeftForTheNight(area))
                .toList());
    try (RunningCluster cluster =
        Targets.launch(Systems.resolve("reference", line -> {}), Map.of(), directory, line -> {})) {
      Target target = Targets.of(cluster);
      judge = AnswerComparison.of(suite.areas(), target.system(), target.switches());
      Step slow = Step.read(Map.of("clusterInfo", Map.of(), "notBefore", 3_600_000));
      Step instant = Step.read(Map.of("clusterInfo", Map.of(), "within", 0));
      suite
          .retries(target, _ -> {})
          .run(
              List.of(new ConformanceCase("none", "slow", "", List.of(), List.of(slow, instant))),
              decided -> untimely = decided.transcript());
      suite
          .retries(target, _ -> {})
          .run(suite.cases(), decided -> transcripts.add(decided.transcript()));
    }
  }

  @Test
  void shouldAnswerLikeApacheOrAsChosen() {
    assertThat(transcripts).hasSizeGreaterThan(400);
    List<String> different =
        transcripts.stream()
            .map(judge::judge)
            .filter(result -> !result.passed())
            .map(
                result ->
                    "%s: %s %s %s"
                        .formatted(
                            result.id(),
                            result.comparison().outcome().word(),
                            result.comparison().note(),
                            result.comparison().differences().stream()
                                .map(Difference::text)
                                .toList()))
            .toList();
    assertThat(different).isEmpty();
  }

  @Test
  void shouldSeeThatAnAnswerCameTooEarly() {
    assertThat(untimely.answers().steps().getFirst()).containsEntry("awaited", "too early");
  }

  @Test
  void shouldSeeThatAnAnswerCameTooLate() {
    assertThat(untimely.answers().steps().getLast()).containsEntry("awaited", "too late");
  }

  /** A waiver that outlives its difference would let the fixed bug come back. */
  @Test
  void shouldKeepNoWaiveThatIsNotNeeded() {
    Map<String, RecordedAnswers> areas = new HashMap<>();
    List<String> chosen = new ArrayList<>();
    for (Transcript transcript : transcripts) {
      ConformanceCase each = transcript.conformanceCase();
      if (areas
          .computeIfAbsent(each.area(), RecordedAnswers::of)
          .of(each)
          .containsKey(AnswerComparison.REFERENCE)) {
        assertThat(judge.judge(transcript).comparison().outcome())
            .as(each.id())
            .isEqualTo(CaseStatus.CHOSEN);
        chosen.add(each.id());
      }
    }
    for (String pattern : AnswerComparison.chosenDifferences().keySet()) {
      if (isLeftForTheNight(pattern.split("/")[0])) {
        continue;
      }
      assertThat(chosen.removeIf(id -> CaseFiles.reason(Map.of(pattern, ""), id).isPresent()))
          .as("a case is left for %s", pattern)
          .isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "send",
        "pull",
        "offset",
        "commit",
        "topic",
        "heartbeat",
        "endTransaction",
        "sendBack",
        "route",
        "lock",
        "pop",
        "recall"
      })
  void shouldSeeThatAHandlerIsMissing(String call) {
    assertThat(changed(call, answer -> answered(answer, NOT_SUPPORTED, new byte[0])))
        .as("a case fails without a handler for %s", call)
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pull",
        "showTopic",
        "showGroup",
        "route",
        "members",
        "consumeStats",
        "topicStats",
        "viewMessage",
        "subscription",
        "pop"
      })
  void shouldSeeThatAByteOfABodyIsChanged(String call) {
    assertThat(
            changed(
                call,
                answer -> {
                  byte[] body = answer.body().clone();
                  if (body.length > 0) {
                    // The last letter of JSON and of a message's properties stands in a value.
                    int at = lastLetter(body);
                    body[at] = (byte) (body[at] == 'x' ? 'y' : 'x');
                  }
                  return answered(answer, answer.code(), body);
                }))
        .as("a case fails with another byte in an answer to %s", call)
        .isTrue();
  }

  private static int lastLetter(byte[] body) {
    int at = body.length - 1;
    while (at > 0 && !Character.isLetterOrDigit(body[at])) {
      at--;
    }
    return at;
  }

  private static WireCommand answered(WireCommand answer, int code, byte[] body) {
    return new WireCommand(
        code,
        answer.opaque(),
        answer.flag(),
        answer.binary(),
        answer.remark(),
        answer.fields(),
        body,
        "");
  }

  /** Returns whether a case that passed differs once all answers to a request are changed. */
  private boolean changed(String call, UnaryOperator<WireCommand> change) {
    return transcripts.stream()
        .filter(one -> one.entries().stream().anyMatch(entry -> entry.step().call().equals(call)))
        .filter(transcript -> judge.judge(transcript).comparison().outcome() == CaseStatus.SAME)
        .map(transcript -> with(transcript, call, change))
        .anyMatch(transcript -> !judge.judge(transcript).passed());
  }

  private static Transcript with(
      Transcript transcript, String call, UnaryOperator<WireCommand> change) {
    List<StepResult> entries =
        transcript.entries().stream()
            .map(
                entry ->
                    entry.step().call().equals(call)
                        ? new StepResult(
                            entry.step(),
                            new Observation(
                                entry.observation().outcome(),
                                entry.observation().command().map(change).orElse(null)),
                            entry.kind(),
                            entry.about(),
                            entry.timing())
                        : entry)
            .toList();
    return new Transcript(
        transcript.conformanceCase(),
        transcript.names(),
        entries,
        transcript.problem(),
        transcript.seconds(),
        Restart.STOP);
  }
}
