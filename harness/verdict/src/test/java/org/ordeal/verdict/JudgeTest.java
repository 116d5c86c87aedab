package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.HistoryWriter;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;

/** Judges edited copies of stored runs; {@link CorpusTest} has the verdicts of the originals. */
class JudgeTest {

  @TempDir private Path scratch;

  /** A real run of 5.5.1, which repeats deliveries, delays and a commit from before a kill. */
  @ParameterizedTest
  @CsvSource({
    "run.json, documented, documented, PASS",
    "run.json, '\"documented\"', '\"keeps\"', FAIL",
    "evidence.json, '\"took\": true', '\"took\": false', UNKNOWN"
  })
  void shouldWaiveLostLocksOnlyAsDocumentedAndByAFaultThatTookEffect(
      String file, String text, String edited, Verdict verdict) throws IOException {
    Path run = copy("sound-apache");
    Files.writeString(run.resolve(file), Files.readString(run.resolve(file)).replace(text, edited));

    Results results = judge(run, CheckBudget.standard());

    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    if (verdict == Verdict.PASS) {
      assertThat(results.deliveries().all().repeats()).isPositive();
    } else if (verdict == Verdict.FAIL) {
      assertThat(results.violations()).contains("double-ownership");
    }
  }

  /** These histories have no readings of logs. They get some, which lack the master's last few. */
  @ParameterizedTest
  @CsvSource({
    "amnesia-at-kill, 2, FAIL",
    "flip-in-config, 0, FAIL",
    "power-losses-together, 4, PASS",
    "fail-over-under-latency, 2, PASS"
  })
  void shouldDecideALossOnlyOnceTheLogsWereRead(String name, int lacking, Verdict verdict)
      throws IOException {
    RunDirectory run = new RunDirectory(copy(name));
    assertThat(judge(run.path(), CheckBudget.standard()).verdict()).isEqualTo(Verdict.UNKNOWN);

    List<Operation> history = new ArrayList<>();
    try (OperationStream stored = HistorySource.of(run.history()).open()) {
      stored.forEachRemaining(history::add);
    }
    Files.delete(run.history());
    List<String> byMaster = new ArrayList<>();
    try (HistoryWriter writer = HistoryWriter.create(run.file("history.jsonl"))) {
      long index = 0;
      for (Operation o : history) {
        if (o.f().equals("send") && "n0".equals(o.node()) && o.value() instanceof List<?> pair) {
          byMaster.add(String.valueOf(pair.getLast()));
        } else if (o.value() instanceof Map<?, ?> fault && "healed".equals(fault.get("stage"))) {
          MessageSet held = MessageSet.of(byMaster.subList(0, byMaster.size() - lacking));
          for (String node : List.of("n0", "n1")) {
            writer.write(
                new LogRead(node, true, held, new MessageSet(), null).at(index++, o.time()));
          }
        }
        writer.write(
            new Operation(
                index++,
                o.time(),
                o.process(),
                o.type(),
                o.f(),
                o.value(),
                o.key(),
                o.node(),
                o.error()));
      }
    }

    Results results = judge(run.path(), CheckBudget.standard());
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
  }

  @Test
  void shouldFailAnyWorkloadWhoseDrainSawAMessageSkippedByTag() throws IOException {
    Path run = healthy();
    Path history = run.resolve("history.jsonl");
    Files.writeString(
        history,
        Files.readString(history)
            .replace("[4,\"m4\"]]", "[4,\"m4\"]], \"error\": \"skipped by tag: 3\""));

    assertThat(judge(run, CheckBudget.standard()).reason()).contains("m3", "consumer of its tag");
    assertThat(Judge.of(new RunDirectory(run)).judgeOrRefuse(CheckBudget.standard()).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldCountSecondCopiesOfCommittedMessages() throws IOException {
    Results results = judge(copy("every-commit-twice"), CheckBudget.standard());
    assertThat(results.messages().duplicated()).isGreaterThan(50);
    assertThat(results.obligations().opened()).isEqualTo(results.messages().acknowledged());
  }

  @Test
  void shouldKeepADoubtThatNoCheckCanClear() throws IOException {
    Path run = healthy();
    assertThat(judge(run, CheckBudget.standard()).verdict()).isEqualTo(Verdict.PASS);
    InconclusiveReason full =
        new InconclusiveReason(InconclusiveReason.Kind.HARNESS, "The machine's disk was full.");
    new RunDirectory(run).write(RunEvidence.of(List.of(), List.of(full)));
    Results judgement = judge(run, CheckBudget.standard());
    assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judgement.reason()).contains("The machine's disk was full.");
  }

  @Test
  void shouldNotPassAHistoryThatLacksTheDrainOfAReplica() throws IOException {
    Path run = healthy();
    Path history = run.resolve("history.jsonl");
    List<String> lines = new ArrayList<>(Files.readAllLines(history));
    lines.add(
        "{\"index\": %d, \"time\": 99000000, \"process\": \"nemesis\", \"type\": \"info\", \"f\": \"role\", \"value\": {\"group\": \"g0\", \"node\": \"n1\", \"role\": \"follower\", \"term\": 1}, \"node\": \"n1\"}"
            .formatted(lines.size()));
    Files.write(history, lines);

    Results judgement = judge(run, CheckBudget.standard());
    assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judgement.reason()).contains("no final read of n1");

    new RunDirectory(run).write(evidence(5, List.of("n1")));
    assertThat(judge(run, CheckBudget.standard()).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldTakeEvidenceAndNotEarlierResults() throws IOException {
    Path run = healthy();
    Files.delete(run.resolve("evidence.json"));
    Documents.write(run.resolve("results.json"), judge(run, CheckBudget.standard()));
    new RunDirectory(run).write(evidence(5, List.of()));
    assertThat(judge(run, CheckBudget.standard()).verdict()).isEqualTo(Verdict.PASS);

    new RunDirectory(run).write(evidence(6, List.of()));
    Results results = judge(run, CheckBudget.standard());
    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason())
        .contains("has 5 acknowledged sends, and the clients had counted 6");
  }

  @Test
  void shouldNotPassARunWithoutEvidenceOrHistory() throws IOException {
    Path run = healthy();
    Files.move(run.resolve("history.jsonl"), run.resolve("aside"));
    assertThat(judge(run, CheckBudget.standard()).verdict()).isEqualTo(Verdict.UNKNOWN);

    Files.move(run.resolve("aside"), run.resolve("history.jsonl"));
    Files.delete(run.resolve("evidence.json"));
    assertThat(judge(run, CheckBudget.standard()).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldDoubtOrRefuseACorruptHistory() throws IOException {
    Path run = healthy();
    Path history = run.resolve("history.jsonl");
    Files.writeString(history, "nonsense\n" + Files.readString(history));

    assertThat(judge(run, CheckBudget.standard()).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThatThrownBy(() -> Judge.of(new RunDirectory(run)).judgeOrRefuse(CheckBudget.standard()))
        .isInstanceOf(HistoryFormatException.class);
  }

  private static RunEvidence evidence(long acknowledged, List<String> withoutMessages) {
    RunEvidence.Nodes nodes =
        new RunEvidence.Nodes(List.of(), List.of(), withoutMessages, Map.of(), Map.of());
    return new RunEvidence(
        List.of(), nodes, acknowledged, List.of(), List.of(), List.of(), List.of(), List.of());
  }

  private static Results judge(Path run, CheckBudget budget) {
    return Judge.of(RunDirectory.existing(run)).judge(budget);
  }

  /** Makes a run of which every guarantee held: sends that a final read returned. */
  private Path healthy() throws IOException {
    Path run = copy("copy-lost-concurrent-quiet");
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      lines.add(line(lines.size(), i, "invoke", "send", "\"m%d\"".formatted(i)));
      lines.add(line(lines.size(), i, "ok", "send", "[%d, \"m%d\"]".formatted(i, i)));
    }
    lines.add(line(lines.size(), 9, "invoke", "drain", "0"));
    lines.add(
        line(
            lines.size(),
            9,
            "ok",
            "drain",
            "[[0,\"m0\"],[1,\"m1\"],[2,\"m2\"],[3,\"m3\"],[4,\"m4\"]]"));
    lines.add(line(lines.size(), 9, "invoke", "drain-end", "null"));
    lines.add(line(lines.size(), 9, "ok", "drain-end", "[0, 5]"));
    Files.write(run.resolve("history.jsonl"), lines);
    new RunDirectory(run).write(evidence(5, List.of()));
    return run;
  }

  private static String line(int index, int process, String type, String f, String value) {
    return "{\"index\": %d, \"time\": %d, \"process\": %d, \"type\": \"%s\", \"f\": \"%s\", \"value\": %s, \"key\": \"q0\", \"node\": \"n0\"}"
        .formatted(index, (index + 1) * 1_000_000L, process, type, f, value);
  }

  private Path copy(String name) throws IOException {
    Path from = Path.of("src/test/resources/org/ordeal/verdict/runs", name);
    Path to = Files.createDirectories(scratch.resolve(name));
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
    return to;
  }
}
