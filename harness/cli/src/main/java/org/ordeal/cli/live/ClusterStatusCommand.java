package org.ordeal.cli.live;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cluster.wire.RoleObserver;
import org.ordeal.history.NodeKind;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.workloads.control.HostPort;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordeal cluster status}. */
@Command(
    name = "status",
    description = "Shows the nodes of a running cluster, its leaders and its addresses.",
    footer = "  ordeal cluster status")
final class ClusterStatusCommand extends Subcommand {

  private static final Duration BOUND = Duration.ofSeconds(2);

  @Mixin ClusterDirectory place;

  @Override
  public Integer call() {
    PrintWriter out = out();
    Optional<ClusterFile> running = place.running();
    if (running.isEmpty()) {
      out.println("No cluster runs in " + place.directory() + ".");
      return ExitCode.PASS.number();
    }
    explain(running.get(), out);
    return ExitCode.PASS.number();
  }

  /** Writes what a user needs to know of a cluster. */
  static void explain(ClusterFile file, PrintWriter out) {
    out.printf("%s, %s%n", file.system(), file.topology());
    for (ClusterFile.Entry node : file.nodes()) {
      if (node.kind().equals(NodeKind.CLIENT.name())) {
        continue; // it stands for clients that the user starts
      }
      out.printf(
          "  %-5s %-10s %-10s %-20s pid %-8d %s%n",
          node.name(),
          node.kind().toLowerCase(java.util.Locale.ROOT),
          role(node),
          node.address(),
          node.pid(),
          node.directory());
    }
    out.printf("clients     NAMESRV_ADDR=%s (any language)%n", file.nameServer());
    out.printf("live page   %s%n", file.page());
    out.flush();
  }

  private static String role(ClusterFile.Entry node) {
    if (!node.kind().equals(NodeKind.BROKER.name())) {
      return "";
    }
    return RoleObserver.ask(HostPort.parse(node.address()), BOUND).role().label();
  }
}
