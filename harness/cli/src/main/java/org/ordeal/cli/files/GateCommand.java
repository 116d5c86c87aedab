package org.ordeal.cli.files;

import static org.ordeal.campaigns.gate.Gate.counted;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.ordeal.campaigns.gate.Gate;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal gate}. */
@Command(
    name = "gate",
    description = {
      "Compares stored runs with a release policy.",
      "Exit code: 0 the policy is met; 1 it is not, and the output names the lines and the runs; 64"
          + " the policy or a run is missing or corrupt."
    },
    footer = "  ordeal gate store --policy harness/policies/release.yaml")
public final class GateCommand extends Subcommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "RUN",
      description = "Run directories, or directories that contain them.")
  List<Path> runs = List.of();

  @Option(
      names = "--policy",
      required = true,
      paramLabel = "FILE",
      description = "The policy, as YAML.")
  Path policy = Path.of("policy.yaml");

  @Option(
      names = "--baseline",
      paramLabel = "RUN",
      description = "Runs of an earlier release, for p99Factor.")
  List<Path> baseline = List.of();

  @Option(
      names = "--build",
      paramLabel = "BUILD",
      description =
          "The build to judge: a system such as rocketmq:5.5.0, or the beginning of its digest."
              + " Default: that of the newest run.")
  List<String> builds = List.of();

  @Option(names = "--json", description = "Print the decision as one JSON object.")
  boolean json;

  @Override
  public Integer call() throws JsonProcessingException {
    Gate.Decision decision = new Gate().decide(policy, runs, baseline, builds);
    PrintWriter out = out();
    if (json) {
      out.println(new ObjectMapper().writeValueAsString(decision));
    } else {
      decision.judged().forEach(build -> out.println("Judged: " + build.words()));
      decision.leftOut().forEach(build -> out.println("Left out: " + build.words()));
      decision.comparedWith().forEach(build -> out.println("Compared with: " + build.words()));
      decision.findings().forEach(finding -> out.println(line(finding)));
      out.println(decision.coverage().sentence());
      out.println(conclusion(decision));
    }
    out.flush();
    return (decision.open() ? ExitCode.PASS : ExitCode.BROKEN).number();
  }

  private String line(Gate.Finding finding) {
    return "%-5s %s: %s%s%s"
        .formatted(
            finding.known() != null ? "known" : finding.held() ? "ok" : "FAIL",
            finding.line() > 0 ? policy + ":" + finding.line() : policy,
            finding.sentence(),
            finding.known() == null ? "" : " Known: " + finding.known(),
            finding.run() == null ? "" : " [" + finding.run() + "]");
  }

  private static String conclusion(Gate.Decision decision) {
    long known = decision.findings().stream().filter(f -> f.known() != null).count();
    long refused = decision.findings().stream().filter(f -> !f.held()).count();
    return "The gate is %s: %s, %s%s%s."
        .formatted(
            decision.open() ? "open" : "closed",
            decision.policy(),
            counted(decision.runs(), "run"),
            known == 0 ? "" : ", " + counted(known, "known failure"),
            refused == 0 ? "" : ", " + counted(refused, "unmet demand"));
  }
}
