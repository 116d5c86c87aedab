package org.ordeal.campaigns.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.campaigns.Trials;
import org.ordeal.history.FaultProof.Hit;
import org.ordeal.history.FaultProof.Role;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Note;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;

/**
 * The shipped pipelines can open their gates. The matrix of each is read from its file, and the
 * planner gives the promise of each cell. The results are made up: a sound build with bad luck, in
 * which a fault hits the leader only if it must, and all faults of a cell share one cluster.
 */
class PipelinesTest {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "docs/ci/Jenkinsfile,         docs/tutorials/gate.md",
    "docs/ci/ordeal.yml,          docs/tutorials/gate.md",
    "Jenkinsfile,                 harness/policies/release.yaml",
    ".github/workflows/chaos.yml, harness/policies/release.yaml"
  })
  void shouldOpenForASoundBuild(String pipeline, String policy) throws IOException {
    assertThat(unmet(read(pipeline), read(policy))).isEmpty();
  }

  @Test
  void shouldStayClosedIfTheMatrixLacksWhatThePolicyAsksFor() throws IOException {
    String pipeline = read("docs/ci/ordeal.yml");

    assertThat(unmet(pipeline.replace("--hardened", ""), read("docs/tutorials/gate.md")))
        .anyMatch(sentence -> sentence.contains("no promise was at stake"));
    assertThat(unmet(pipeline.replace("kill:leader", "kill:one"), read("docs/tutorials/gate.md")))
        .anyMatch(sentence -> sentence.contains("the fault hit no leader"));
  }

  @Test
  void shouldStayClosedWithoutTheApplicationUnderMixedFaults() throws IOException {
    assertThat(
            unmet(
                read("Jenkinsfile").replace("--faults mixed", ""),
                read("harness/policies/release.yaml")))
        .isNotEmpty()
        .allMatch(sentence -> sentence.contains("under mixed"));
  }

  private static String read(String file) throws IOException {
    return Files.readString(HOME.resolve(file));
  }

  private static String find(String text, String pattern, String otherwise) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    return matcher.find() ? matcher.group(1) : otherwise;
  }

  private List<String> unmet(String pipeline, String page) throws IOException {
    Path store = Files.createTempDirectory(directory, "store");
    String policy = find(page, "(?s)```yaml\n(.*?)```", page);
    String system = find(pipeline, "(dist:distribution[\\w/]*)", "reference");
    int seeds = Integer.parseInt(find(pipeline, "(?:--seeds |SEEDS.*?')(\\d+)", "3"));
    for (String topology :
        find(pipeline, "ordeal matrix.*--topology (\\S+)", "single,dledger").split(",", -1)) {
      for (String flush :
          find(pipeline, "ordeal matrix.*--flush (\\S+)", "sync,async").split(",", -1)) {
        for (String column : find(pipeline, "(kill:[\\w:,+@=-]+)", "").split(",", -1)) {
          FaultRequest fault = FaultRequest.parse(List.of(column.split("\\+", -1))).getFirst();
          Topology kind = UsageException.parse("topology", Topology.class, topology);
          if (column.contains("+") || !policy.contains("[" + fault.fault() + "]")) {
            continue; // the columns that the policy names must suffice
          }
          if (kind == Topology.SINGLE && fault.fault().equals("partition")) {
            continue;
          }
          RunSpec.Cluster cluster =
              RunSpec.Cluster.of(kind, UsageException.parse("flush", Flush.class, flush))
                  .withProperties(pipeline.contains("--hardened") ? kind.hardened() : Map.of());
          RunSpec spec =
              RunSpec.of("durability")
                  .withSystem(system)
                  .withCluster(cluster)
                  .withFaults(List.of(fault), Duration.ofSeconds(15));
          soundRun(spec, fault, seeds).writeTo(store);
        }
      }
    }
    if (pipeline.contains("run application") && pipeline.contains("--faults mixed")) {
      FaultRequest kill = new FaultRequest("kill", FaultTarget.LEADER);
      RunSpec spec = RunSpec.of("durability").withFaults(List.of(kill), Duration.ofSeconds(15));
      for (int shard = 1; shard <= 4; shard++) {
        soundRun(spec, kill, 3).mixed().seed(shard).writeTo(store);
      }
    }
    Path file = Files.writeString(store.resolve("policy.yaml"), policy);
    return FakeRun.GATE.decide(file, List.of(store), List.of(), List.of()).findings().stream()
        .filter(finding -> !finding.held())
        .map(Gate.Finding::sentence)
        .toList();
  }

  private static FakeRun soundRun(RunSpec spec, FaultRequest fault, int times) {
    Topology topology = spec.cluster().topology();
    int size = topology.defaultNodes();
    FaultTarget target = fault.target() == null ? FaultTarget.ONE : fault.target();
    int hit = target == FaultTarget.ALL ? size : target == FaultTarget.MAJORITY ? size / 2 + 1 : 1;
    int first = target.aimsAtLeader() ? 0 : size - hit;
    boolean keeps = Trials.plan(spec).promise().keeps();
    FakeRun run =
        new FakeRun()
            .system(spec.system(), "aa11", "2026-12-01T00:00:00Z")
            .cluster(topology.label(), spec.cluster().flush().toString())
            .seed(target.toString().hashCode())
            .require("documented", keeps)
            .faults(Collections.nCopies(times, fault.fault()).toArray(String[]::new))
            .hitting(
                target,
                IntStream.range(first, first + hit)
                    .mapToObj(n -> new Hit("n" + n, "g0", n == 0 ? Role.LEADER : Role.FOLLOWER))
                    .toArray(Hit[]::new));
    if (!topology.elects()) {
      run.replacingNobody();
    } else if (!target.aimsAtLeader()) {
      run.replacingNobody().note(Note.Kind.NO_FAIL_OVER);
    }
    return keeps ? run : run.verdict(Verdict.PASS, 5).takenBy(fault.fault(), 5);
  }
}
