package org.ordeal.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.conformance.Brokers.SharedStep;

/** The files of cases, without a broker: whatever they name is there. */
class CaseFilesTest {
  /** Steps that do not use a request template. */
  private static final Set<String> CALLS =
      Set.of(
          "answer",
          "request",
          "disconnect",
          "frame",
          "mqadmin",
          "restart",
          "expire",
          "race",
          "sequence");

  private static final InetSocketAddress NOWHERE = InetSocketAddress.createUnresolved("none", 1);

  private final List<ConformanceCase> cases = ConformanceSuite.of(List.of()).cases();

  @Test
  void shouldHaveHundredsOfCasesWithNamesOfTheirOwn() {
    Set<String> ids = new HashSet<>();
    assertThat(cases).hasSizeGreaterThan(400).allMatch(each -> ids.add(each.id()));
  }

  @Test
  void shouldUseOnlyRequestsAndValuesThatThereAre() {

    for (ConformanceCase each : cases) {
      PassNames names =
          new PassNames(new Target("", NOWHERE, NOWHERE, "none:1", "b", "c", null), "abcdef", 0);
      RequestWriter writer = new RequestWriter(names);
      for (Step step : Stream.concat(each.given().stream(), each.steps().stream()).toList()) {
        names.begin(0);
        names.set("round", "0");
        if (!CALLS.contains(step.call())) {
          assertThat(
                  writer.request(RequestTemplates.named(step.call()), step.arguments(), 1).frame())
              .as("request %s of %s", step.call(), each.id())
              .isNotEmpty();
        }
        names.remember(step.options().label(), Map.of());
      }
    }
  }

  /** A misspelt name would leave the request whole, and the case would test nothing. */
  @Test
  void shouldRemoveOnlyFieldsThatARequestHas() {
    for (ConformanceCase each : cases) {
      for (Step step : each.steps()) {
        for (var argument : step.arguments().entrySet()) {
          if (argument.getValue() instanceof CaseFiles.Absent) {
            var template = RequestTemplates.named(step.call());
            assertThat(RequestWriter.given(template, Map.ofEntries(argument)))
                .as(each.id())
                .hasSizeLessThan(template.fields().size());
          }
        }
      }
    }
  }

  @Test
  void shouldHaveAReasonForEachDifferenceAndNoOther() {
    Map<String, String> chosen = AnswerComparison.chosenDifferences();
    Set<String> used = new HashSet<>();
    for (ConformanceCase each : cases) {
      if (RecordedAnswers.of(each.area()).of(each).containsKey(AnswerComparison.REFERENCE)) {
        assertThat(CaseFiles.reason(chosen, each.id())).as(each.id()).isPresent();
        CaseFiles.reason(chosen, each.id()).ifPresent(used::add);
      }
    }
    assertThat(chosen.values()).allMatch(used::contains);
  }

  @Test
  void shouldTakeTheSameEventsInAllCasesOfACluster() {
    for (String name : ConformanceSuite.areaNames()) {
      CaseFiles.Area area = CaseFiles.area(name);
      List<SharedStep> events =
          area.restarts().isEmpty() ? List.of() : area.cases().getLast().events();

      assertThat(area.cases())
          .allSatisfy(each -> assertThat(each.events()).as(each.id()).isIn(events, List.of()));
      assertThat(area.properties().isEmpty() || !area.restarts().isEmpty()).as(name).isTrue();
    }
  }

  @Test
  void shouldDrawSequencesOnlyForReleasesThatTheModelDescribes() {
    ConformanceSuite suite = ConformanceSuite.of(List.of("sequences"));

    assertThat(suite.possibleFor("rocketmq:5.1.0", true).cases()).isEmpty();
    assertThat(List.of("rocketmq:5.5.0", "reference", "exec:./mine"))
        .allSatisfy(system -> assertThat(suite.possibleFor(system, true).cases()).isNotEmpty());
  }

  @Test
  void shouldLeaveOutWhatCannotBeDoneToABroker() {
    ConformanceSuite suite = ConformanceSuite.of(List.of("reply", "restarts", "retention"));

    assertThat(suite.possibleFor("", false).cases())
        .extracting(ConformanceCase::area)
        .containsOnly("reply");
    assertThat(suite.possibleFor("exec:./mine", true).cases())
        .extracting(ConformanceCase::area)
        .containsOnly("reply", "restarts");
    assertThat(suite.possibleFor("rocketmq:5.5.1", true).cases()).isEqualTo(suite.cases());
  }

  @Test
  void shouldNotBookOurNameServerToAnotherBroker() {
    ConformanceSuite suite =
        ConformanceSuite.of(List.of("nameserver", "errors", "topics", "dialects"));

    assertThat(suite.answeredBy("exec:./mine nameserver=x").cases())
        .extracting(ConformanceCase::id)
        .contains("topics/route-at-once", "dialects/go-send")
        .doesNotContain("dialects/go-route")
        .noneMatch(id -> id.contains("nameserver"));
    assertThat(suite.answeredBy("exec:build=. nameserver=./ns ./mine").cases())
        .isEqualTo(suite.cases());
    assertThat(suite.answeredBy("reference").cases()).isEqualTo(suite.cases());
  }

  @Test
  void shouldWriteTheHeaderOfEachClient() {
    assertThat(firstFrame("sending/first")).contains("\"JAVA\"", "serializeTypeCurrentRPC");
    assertThat(firstFrame("dialects/go-send"))
        .contains("\"GO\"", "\"queueId\":\"0\"")
        .doesNotContain("serializeType");
    assertThat(firstFrame("dialects/cpp-send"))
        .contains("\"CPP\"", "\"queueId\":0")
        .doesNotContain("serializeType", "$topic");
  }

  private static String firstFrame(String id) {
    Step step = ConformanceSuite.ofCases(List.of(id)).cases().getFirst().steps().getFirst();
    PassNames names =
        new PassNames(new Target("", NOWHERE, NOWHERE, "none:1", "b", "c", null), "abcdef", 0);
    names.begin(0);
    return new String(
        new RequestWriter(names)
            .request(RequestTemplates.named(step.call()), step.arguments(), 1)
            .frame(),
        StandardCharsets.ISO_8859_1);
  }
}
