package org.ordeal.cli.live;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.kubernetes.AuditJobOptions;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.AuditRequest.Breaker;
import org.ordeal.live.audit.AuditRequest.ClusterAddress;
import org.ordeal.live.audit.Audits;
import org.ordeal.live.audit.BrokerNames;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal audit}: messages through a cluster that others run and others break. */
@Command(
    name = "audit",
    description = {
      "Sends messages through a running cluster, whoever breaks it, and reports whether all that it"
          + " acknowledged are there in the end.",
      "It creates one topic and one consumer group, and touches nothing else. An account comes from"
          + " the variables ORDEAL_ACCESS_KEY and ORDEAL_SECRET_KEY."
    },
    footer = {
      "  ordeal audit --namesrv rocketmq-namesrv:9876 --time 30m",
      "  ordeal audit --kubernetes rocketmq --time 5m",
      "  ordeal audit resume store/latest"
    },
    subcommands = AuditResumeCommand.class)
public final class AuditCommand extends Subcommand {

  private static final int MAX_RATE = 10_000;
  private static final Duration MIN_TIME = Duration.ofSeconds(5);

  @Mixin private AuditTarget where;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "50",
      description = "Messages per second. Default: ${DEFAULT-VALUE}.")
  private int rate;

  @Option(
      names = "--require",
      paramLabel = "GUARANTEE",
      description =
          "Losses that are failures: documented (by the brokers' configuration), keeps (all) or none."
              + " Default: ${DEFAULT-VALUE}.")
  private Requirement require = Requirement.DOCUMENTED;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      defaultValue = "30m",
      description =
          "How long messages are sent, such as 90s, 30m or 2h. Default: ${DEFAULT-VALUE}.")
  private Duration time;

  @Option(
      names = "--during",
      paramLabel = "COMMAND",
      description =
          "A shell command that breaks the cluster. The load goes on until it has ended, at most for"
              + " --recovery longer than --time.")
  private @Nullable String during;

  @Option(
      names = "--fault-log",
      paramLabel = "FILE",
      description =
          "The names of the faults that the audit sees: lines such as '2026-12-18T18:40:00Z"
              + " power-loss BROKER'. A command of --during writes them to $$ORDEAL_FAULT_LOG.")
  private @Nullable Path faultLog;

  @Mixin private AuditJobOptions kubernetes;

  @Option(names = "--json", description = "Print results.json to standard output at the end.")
  private boolean json;

  @Override
  public Integer call() {
    if (rate < 1 || rate > MAX_RATE) {
      throw new UsageException("--rate takes 1 to %d, not %d.".formatted(MAX_RATE, rate));
    }
    if (time.compareTo(MIN_TIME) < 0) {
      throw new UsageException("--time must be at least %d s.".formatted(MIN_TIME.toSeconds()));
    }
    AuditRequest request =
        where.request(commandLine(), time, rate, new Breaker(during, faultLog), require);
    ClusterAddress target = request.target();
    boolean asJob = kubernetes.asked();
    if (target.nameServers().isEmpty() && !asJob) {
      throw new UsageException(
          "--namesrv names the cluster to audit, such as --namesrv HOST:9876.");
    }
    Path log = faultLog;
    if (log != null && !Files.isWritable(log.toAbsolutePath().getParent())) {
      throw new UsageException("There is no folder for the log of faults %s.".formatted(log));
    }
    Console console = Console.of(spec, json);
    return asJob
        ? kubernetes.run(console, request, pods -> audit(request, pods, console))
        : audit(request, BrokerNames.HOSTS, console);
  }

  private int audit(AuditRequest request, BrokerNames names, Console console) {
    return console.interruptible(
        "The audit was interrupted.",
        () ->
            console.outcome(
                Audits.audit(request, names, console.progress(), console.interruption())));
  }
}
