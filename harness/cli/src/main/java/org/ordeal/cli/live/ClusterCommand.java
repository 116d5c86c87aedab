package org.ordeal.cli.live;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code ordeal cluster}. */
@Command(
    name = "cluster",
    description = "Starts a cluster for manual tests, with a live page, and breaks it.",
    subcommands = {
      ClusterUpCommand.class,
      ClusterStatusCommand.class,
      ClusterDownCommand.class,
      ClusterKeepCommand.class
    },
    footer = {
      "  ordeal cluster up --topology dledger",
      "  ordeal cluster send 1000",
      "  ordeal cluster inject power-loss:all",
      "  ordeal cluster heal",
      "  ordeal cluster read"
    })
public final class ClusterCommand extends Subcommand {

  /** Names the configuration of the log of Apache's client: a file, or a resource. */
  public static final String CLIENT_LOG = "rmq.logback.configurationFile";

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(),
        "A subcommand is missing: up, status, send, inject, heal, read or down.");
  }

  @Command(
      name = "inject",
      description = "Injects a fault, which stays until 'ordeal cluster heal'.",
      footer = {
        "  ordeal cluster inject kill:master",
        "  ordeal cluster inject latency:n0,n1@latency_ms=500"
      })
  int inject(
      @Parameters(
              paramLabel = "FAULT[:TARGET][@NAME=VALUE]",
              description = "See 'ordeal help faults'. Names of nodes may stand for the target.")
          String fault,
      @Mixin ClusterDirectory place)
      throws InterruptedException {
    return place.call(spec, "inject", injection(fault));
  }

  /** Returns a fault as the live page sends it. The cluster checks target, nodes and settings. */
  static Map<String, ?> injection(String fault) {
    String[] parts = fault.split("@", 2);
    String[] head = parts[0].split(":", 2);
    FaultRequest request =
        FaultRequest.parse(List.of(head[0] + fault.substring(parts[0].length()))).stream()
            .findFirst()
            .orElseThrow(() -> new UsageException("'none' is no fault to inject."));
    List<String> words =
        new ArrayList<>(head.length < 2 ? List.of() : List.of(head[1].split(",", -1)));
    request.attributes().forEach((name, value) -> words.add(name + "=" + value));
    return Map.of("fault", request.fault(), "words", words);
  }

  @Command(
      name = "send",
      description = "Sends messages to a cluster, each once, and counts the acknowledged ones.",
      footer = "  ordeal cluster send 1000")
  int send(
      @Parameters(
              paramLabel = "N",
              arity = "0..1",
              defaultValue = "1000",
              description = "Number of messages. Default: ${DEFAULT-VALUE}.")
          int count,
      @Mixin ClusterDirectory place)
      throws InterruptedException {
    return place.call(spec, "send", Map.of("count", count));
  }

  @Command(
      name = "read",
      description =
          "Reads back all messages that 'ordeal cluster send' and the steady traffic have sent, and says"
              + " which acknowledged ones are lost.",
      footer = "  ordeal cluster read")
  int read(@Mixin ClusterDirectory place) throws InterruptedException {
    return place.call(spec, "read", Map.of());
  }

  @Command(
      name = "heal",
      description = "Heals every fault of a cluster and waits until its nodes are back.",
      footer = "  ordeal cluster heal")
  int heal(@Mixin ClusterDirectory place) throws InterruptedException {
    return place.call(spec, "heal", Map.of());
  }
}
