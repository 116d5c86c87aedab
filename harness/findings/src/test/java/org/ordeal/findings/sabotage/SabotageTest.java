package org.ordeal.findings.sabotage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.findings.KnownDefects;
import org.ordeal.findings.Recognizer;
import org.ordeal.history.Results;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stored real runs pass, and none passes once it is damaged. {@code record.sh}, beside the runs,
 * makes them anew. Set {@code ordeal.seed} for other damage.
 */
@Tag("generated")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SabotageTest {
  private static final boolean EXHAUSTIVE = Boolean.getBoolean("ordeal.exhaustive");

  /** Damaged runs for each sabotage. */
  private static final int CASES = EXHAUSTIVE ? 30 : 2;

  /** The first so many of them are also tried against the signatures of the known defects. */
  private static final int SIGNATURE_CASES = Integer.getInteger("ordeal.signatureCases", 2);

  /** Sabotages that the signature of a defect does not always tell from that defect. */
  private static final Map<Sabotage, Set<String>> IMITATED =
      Map.of(
          Sabotage.DROP_ON_ONE_REPLICA,
          Set.of("other-queues"),
          Sabotage.DROP_TAIL_ON_ONE_REPLICA,
          Set.of("other-queues"),
          Sabotage.RETURN_NO_VALUE,
          Set.of("group-offsets"),
          Sabotage.RETURN_AN_OLDER_VALUE,
          Set.of("group-offsets"),
          Sabotage.FORGET_A_NAME,
          Set.of("vanished-topic"),
          Sabotage.BRING_A_NAME_BACK,
          Set.of("vanished-topic", "deleted-group"));

  private static final ObjectMapper JSON = StableJson.mapper().build();

  /**
   * A stored run.
   *
   * @param taken the oracle's objections to it: what its fault really took
   */
  private record Run(Path path, List<Line> history, Set<String> taken) {
    boolean hasEverything() {
      return toString().equals("application");
    }

    @Override
    public String toString() {
      return path.getFileName().toString();
    }
  }

  private final List<Run> runs = new ArrayList<>();
  private final IdentityHashMap<Line, String> texts = new IdentityHashMap<>();
  private int judged;

  @BeforeAll
  void readTheRuns() throws IOException {
    Path corpus = Path.of(System.getProperty("ordeal.home"), "harness/verdict/src/test/runs");
    try (Stream<Path> paths = Files.list(corpus)) {
      for (Path path : paths.filter(Files::isDirectory).sorted().toList()) {
        try (InputStream in =
            new GZIPInputStream(Files.newInputStream(path.resolve("history.jsonl.gz")))) {
          List<Line> history = JSON.readerFor(Line.class).<Line>readValues(in).readAll();
          for (Line line : history) {
            texts.put(line, JSON.writeValueAsString(line));
          }
          runs.add(new Run(path, history, Oracle.objections(history, history)));
        }
      }
    }
  }

  @AfterAll
  void reportTheNumber() {
    System.out.println(judged + " sabotaged runs were judged.");
  }

  @Test
  void shouldPassTheUndamagedRuns(@TempDir Path directory) throws IOException {
    for (Run run : runs) {
      Results results = judge(run, run.history, directory);
      assertThat(results.verdict()).as("%s: %s", run, results.reason()).isEqualTo(Verdict.PASS);
      boolean lossy = run.toString().startsWith("waived-");
      assertThat(run.taken).as("%s", run).allMatch(what -> lossy && what.startsWith("gone"));
      long lost =
          run.taken.stream()
              .filter(what -> what.startsWith("gone [acknowledged"))
              .map(what -> what.split(", ", -1)[1])
              .distinct()
              .count();
      assertThat(results.messages().lost()).as("%s", run).isEqualTo(lost);
      assertThat(lost > 0).as("%s has lost messages", run).isEqualTo(lossy);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotPassADamagedRun(Sabotage sabotage, @TempDir Path directory) throws IOException {
    Random random = new Random(Long.getLong("ordeal.seed", 1) * 31 + sabotage.name().hashCode());
    List<Run> order = new ArrayList<>(runs);
    order.removeIf(Run::hasEverything);
    Collections.shuffle(order, random);
    Set<String> passed = new TreeSet<>();
    Set<String> named = new TreeSet<>();
    Set<List<Object>> seen = new HashSet<>();
    for (int attempt = 0; seen.size() < CASES && attempt < 40 * order.size(); attempt++) {
      Run run = order.get(attempt % order.size());
      Victim victim = new Victim(run.history, random);
      try {
        sabotage.damage(victim);
      } catch (NoSuchElementException doesNotApply) {
        continue;
      }
      List<Object> identity = List.of(run.path, victim.lines.hashCode());
      if (seen.contains(identity) || victim.lines.equals(run.history)) {
        continue;
      }
      Set<String> harm = Oracle.objections(victim.lines, run.history);
      harm.removeAll(run.taken);
      if (harm.isEmpty()) {
        continue;
      }
      seen.add(identity);
      Results results = judge(run, victim.lines, directory);
      assertThat(results.reason()).as("%s", run).doesNotContain("cannot be read");
      defects(run, results).stream()
          .filter(_ -> seen.size() <= SIGNATURE_CASES)
          .filter(id -> !IMITATED.getOrDefault(sabotage, Set.of()).contains(id))
          .forEach(id -> named.add(run + ": " + id + ": " + results.reason()));
      if (results.verdict() == Verdict.PASS) {
        passed.add(run + ": " + harm.iterator().next());
      }
    }
    judged += seen.size();
    assertThat(seen).as("attempts that did harm").isNotEmpty();
    assertThat(passed).as("damaged runs that passed").isEmpty();
    assertThat(named).as("damaged runs that count as known defects").isEmpty();
  }

  /**
   * Tries every signature, of any release and topology. Returns the defects of a run in which no
   * failure is new, so that a gate may accept it.
   */
  private static List<String> defects(Run run, Results results) {
    if (!results.inconclusive().isEmpty() || results.messages().undecided() > 0) {
      return List.of();
    }
    var nodes = new RunEvidence.Nodes(List.of(), List.of(), List.of(), Map.of(), Map.of());
    List<Failure> failures =
        new Recognizer(
                new RunDirectory(run.path).info(),
                KnownDefects.all(),
                results.faults(),
                results.proven(),
                nodes,
                new FaultTimeline())
            .label(results)
            .failures();
    List<String> ids =
        failures.stream()
            .flatMap(one -> Stream.ofNullable(one.known()))
            .map(DefectMatch::id)
            .toList();
    return ids.size() == failures.size() ? ids : List.of();
  }

  /** Each check must still find its own part in a history of all features. */
  @ParameterizedTest
  @EnumSource(
      names = {
        "DROP_EVERYWHERE",
        "DELIVER_EARLY",
        "DELIVER_ROLLED_BACK",
        "NEVER_POP",
        "NEVER_CONSUME"
      })
  void shouldNotPassADamagedRunOfEverything(Sabotage sabotage, @TempDir Path directory)
      throws IOException {
    Run run = runs.stream().filter(Run::hasEverything).findAny().orElseThrow();
    Victim harmed =
        IntStream.range(0, 200)
            .mapToObj(seed -> new Victim(run.history, new Random(seed * 7919L)))
            .filter(
                victim -> {
                  try {
                    sabotage.damage(victim);
                  } catch (NoSuchElementException doesNotApply) {
                    return false;
                  }
                  return !Oracle.objections(victim.lines, run.history).isEmpty();
                })
            .findFirst()
            .orElseThrow();
    Results results = judge(run, harmed.lines, directory);
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.FAIL);
  }

  private static long refusals(List<Line> history) {
    return history.stream().filter(line -> line.is("send", "fail")).count();
  }

  /** Judges a run with another history. The clients do not count a send that is refused now. */
  private Results judge(Run run, List<Line> history, Path scratch) throws IOException {
    Path copy = Files.createTempDirectory(scratch, "run");
    Files.copy(run.path.resolve("run.json"), copy.resolve("run.json"));
    ObjectNode evidence = (ObjectNode) JSON.readTree(run.path.resolve("evidence.json").toFile());
    long refused = Math.max(0, refusals(history) - refusals(run.history));
    evidence.put("acknowledged", Math.max(0, evidence.get("acknowledged").asLong() - refused));
    JSON.writeValue(copy.resolve("evidence.json").toFile(), evidence);
    try (Writer out = Files.newBufferedWriter(copy.resolve("history.jsonl"))) {
      int index = 0;
      for (Line line : history) {
        String text = texts.containsKey(line) ? texts.get(line) : JSON.writeValueAsString(line);
        out.append("{\"index\":" + index++ + ",").append(text, 1, text.length()).append('\n');
      }
    }
    return Judge.of(new RunDirectory(copy)).judge(CheckBudget.standard());
  }
}
