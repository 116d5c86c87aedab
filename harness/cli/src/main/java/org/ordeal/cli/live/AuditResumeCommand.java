package org.ordeal.cli.live;

import java.nio.file.Path;
import java.time.Duration;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.AuditRequest.Breaker;
import org.ordeal.live.audit.Audits;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.store.RunDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
final class AuditResumeCommand extends Subcommand {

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

  @Override
  public Integer call() {
    RunDirectory run = RunDirectory.existing(ledger);
    AuditRequest request =
        where.request(
            commandLine(), Duration.ZERO, 0, new Breaker(null, null), Requirement.DOCUMENTED);
    Console console = Console.of(spec, json);
    return console.interruptible(
        "The audit was interrupted.",
        () ->
            console.outcome(
                Audits.resume(run, request, copy, console.progress(), console.interruption())));
  }
}
