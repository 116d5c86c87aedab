package org.ordeal.cli.live;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.run.Runs;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.Audits;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ordeal audit resume}: the messages of an audit, read back later. */
@Command(
    name = "resume",
    description = {
      "Reads back what an earlier audit saw acknowledged: after a restart, an upgrade, a restore or a"
          + " copy to another cluster.",
      "Messages older than the brokers' fileReservedTime may be gone: they count as expired."
    },
    footer = {
      "  ordeal audit resume store/audit/20261218T172710.945",
      "  ordeal audit resume store/latest --namesrv other-cluster:9876"
    })
final class AuditResumeCommand implements Callable<Integer> {

  @Parameters(paramLabel = "LEDGER", description = "The run directory of an audit.")
  private Path ledger;

  @Mixin private AuditTarget where;

  @Option(
      names = "--copy",
      description =
          "This is another cluster with a copy of the messages: do not wait for the brokers that the"
              + " audited one had.")
  private boolean copy;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    RunDirectory run = RunDirectory.existing(ledger);
    AuditRequest request =
        new AuditRequest(
            AuditCommand.command(spec),
            where.target(System.getenv()),
            new AuditRequest.Load(where.topic, where.group, Duration.ZERO, 0, where.recovery),
            new AuditRequest.Breaker(null, null),
            Requirement.DOCUMENTED,
            where.store);
    return outcome(
        Console.of(spec, json),
        (progress, interruption) -> Audits.resume(run, request, copy, progress, interruption));
  }

  /** Work that ends with an outcome. */
  @FunctionalInterface
  interface Work {
    RunOutcome run(Progress progress, Interruption interruption) throws InterruptedException;
  }

  /** Carries out an audit or its resumption, to the exit code. */
  static int outcome(Console console, Work work) {
    return new Runs(console)
        .interruptible(
            interruption -> {
              try {
                RunOutcome outcome = work.run(console.progress(), interruption);
                console.outcome(outcome, interruption.asked());
                return outcome.exitCode();
              } catch (InterruptedException early) {
                throw new EnvironmentException("The audit was interrupted.", early);
              }
            })
        .number();
  }
}
