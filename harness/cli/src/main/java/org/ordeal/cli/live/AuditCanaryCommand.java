package org.ordeal.cli.live;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.live.AuditTarget.WithLoad;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.AuditRequest.Breaker;
import org.ordeal.live.audit.Audits;
import org.ordeal.live.audit.Canary;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal audit canary}: an audit for days, with a verdict for each period. */
@Command(
    name = "canary",
    description = {
      "Audits a cluster for days, with a verdict for each period.",
      "Each period has a topic of its own, which is deleted when its messages were read back."
    },
    footer = "  ordeal audit canary --namesrv rocketmq-namesrv:9876 --metrics 0.0.0.0:9464")
final class AuditCanaryCommand extends Subcommand {

  private static final Pattern ADDRESS = Pattern.compile("(?:(.+):)?(\\d{1,5})");

  @Mixin private WithLoad where;

  @Option(
      names = "--period",
      paramLabel = "TIME",
      defaultValue = "10m",
      description = "How long messages are sent before a verdict. Default: ${DEFAULT-VALUE}.")
  private Duration period;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "No period begins after this time. Default: until Ctrl-C.")
  private Duration time = Duration.ofNanos(Long.MAX_VALUE);

  @Option(
      names = "--metrics",
      paramLabel = "[HOST:]PORT",
      description = "Serve /metrics for Prometheus. The default host is 127.0.0.1.")
  private @Nullable String metrics;

  @Override
  public Integer call() {
    AuditRequest request =
        where.request(commandLine(), "--period", period, new Breaker(null, null));
    if (request.target().nameServers().isEmpty() || request.load().topic() != null) {
      throw new UsageException("A canary needs --namesrv, and makes its own topics: no --topic.");
    }
    InetSocketAddress address = metrics == null ? null : address(metrics);
    Console console = Console.of(spec, false);
    return console.interruptible(
        "The audit was interrupted.",
        () -> {
          Canary.Summary summary =
              Audits.canary(request, time, address, console.progress(), console.interruption());
          console.verdict(summary.verdict(), summary.message());
          return ExitCode.of(summary.verdict());
        });
  }

  private static InetSocketAddress address(String given) {
    Matcher parts = ADDRESS.matcher(given);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
      throw new UsageException("--metrics takes PORT or HOST:PORT, not '%s'.".formatted(given));
    }
    return new InetSocketAddress(
        Objects.requireNonNullElse(parts.group(1), "127.0.0.1"), Integer.parseInt(parts.group(2)));
  }
}
