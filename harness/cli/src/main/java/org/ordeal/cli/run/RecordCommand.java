package org.ordeal.cli.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.cluster.Systems;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordeal dev record}: the answers with which {@code conformance} compares. */
@Command(
    name = "record",
    description = "Records the answers of RocketMQ 5.1.0, 5.5.0 and 5.5.1, or of --system.",
    footer = "  ordeal dev record answers --area sending")
public final class RecordCommand extends ConformanceCommand {

  private static final int PASSES = 3;
  private static final List<String> ORACLES =
      List.of("rocketmq:5.1.0", "rocketmq:5.5.0", "rocketmq:5.5.1");

  @Parameters(paramLabel = "DIR", description = "Where the answers go.")
  private Path directory;

  @Override
  ExitCode execute() throws InterruptedException {
    refuse("cannot be recorded: the answers go into DIR", "--json", "--accept");
    ConformanceSuite suite = suite();
    PrintWriter err = err();
    List<String> problems = new ArrayList<>();
    for (String name : system == null ? ORACLES : List.of(system)) {
      String release = Systems.traits(name).release();
      problems.addAll(
          session(name)
              .on(
                  directory(),
                  target -> {
                    try {
                      return suite
                          .possibleFor(name, nameServer == null)
                          .record(
                              target,
                              release.isEmpty() ? name : release,
                              PASSES,
                              directory,
                              err::println);
                    } catch (IOException e) {
                      throw new EnvironmentException(
                          "The answers could not be written to %s: %s.".formatted(directory, e), e);
                    }
                  }));
    }
    problems.forEach(err::println);
    return problems.isEmpty() ? ExitCode.PASS : ExitCode.INCONCLUSIVE;
  }
}
