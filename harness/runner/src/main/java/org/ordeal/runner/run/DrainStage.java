package org.ordeal.runner.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.CheckResult;
import org.ordeal.history.NodeKind;
import org.ordeal.history.format.HistorySource;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.verdict.WorkloadChecks;
import org.ordeal.verdict.evidence.MissingMessages;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.ServingNode;

/**
 * Last stage of a run on its cluster: reads every queue from every broker, and looks for what is
 * missing.
 *
 * @param startMillis wall-clock time of the start of the run
 */
record DrainStage(
    RunPlan plan, RunContext context, Progress progress, RunFindings findings, long startMillis) {

  void drain(
      RunDirectory run, RunningCluster cluster, Fleet fleet, Layout layout, Recovery recovery)
      throws IOException, InterruptedException {
    progress.phase("drain");
    findings.drained(drainOnce(cluster, fleet, layout));
    try {
      findings.history(startMillis).write(run);
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
    WorkloadChecks checks = new WorkloadChecks(plan.workload().checks(), context.checks());
    Collection<CheckResult> results =
        checks.judge(HistorySource.of(run.history()), CheckBudget.standard()).values();
    if (results.stream().noneMatch(WorkloadChecks::missesMessages)) {
      if (results.stream().anyMatch(WorkloadChecks::missesDeliveries)) {
        // No restart: it might deliver what was stuck, and hide that it was.
        searchFiles(run, cluster, layout);
      }
      return;
    }
    progress.say(
        "Acknowledged messages are missing: looking into the brokers' files, restarting the brokers"
            + " and reading once more, since what is on disk and not readable is not lost.");
    searchFiles(run, cluster, layout);
    recovery.restartBrokers();
    Recovery.Outcome back = recovery.await(plan.request().faults().recovery());
    findings.recovered(back);
    findings.drained(drainOnce(cluster, fleet, layout));
  }

  /** Searches the brokers' files for missing messages, as evidence beside the drain. */
  private void searchFiles(RunDirectory run, RunningCluster cluster, Layout layout)
      throws IOException {
    Set<String> missing = MissingMessages.in(HistorySource.of(run.history())).values();
    if (missing.isEmpty()) {
      return;
    }
    Map<String, Set<String>> found = new ConcurrentSkipListMap<>();
    cluster.nodes().parallelStream()
        .filter(node -> node.member().kind() == NodeKind.BROKER)
        .forEach(
            node ->
                found.put(
                    node.name(), StoreSearch.find(node.store(), missing, Request.Probe.VALUE)));
    found.forEach(
        (node, values) -> {
          if (!values.isEmpty()) {
            progress.say(
                "%d of %d missing messages are in the log of %s."
                    .formatted(values.size(), missing.size(), node));
            findings.found(layout.queues().getFirst().key(), node, values);
          }
        });
  }

  private Reply.@Nullable Drained drainOnce(RunningCluster cluster, Fleet fleet, Layout layout)
      throws InterruptedException {
    List<ServingNode> nodes = new ArrayList<>();
    for (ClusterNode node : cluster.nodes()) {
      String address = cluster.brokerAddresses().get(node.name());
      if (node.member().kind() == NodeKind.BROKER && address != null) {
        nodes.add(new ServingNode(node.name(), node.member().group(), address));
      }
    }
    cluster.openSlaves(true); // replicas are compared by reading each of them
    try {
      findings.toDrain(nodes.stream().map(ServingNode::node).toList());
      return fleet.drain(plan.workload().name(), layout, nodes, plan.request().faults().recovery());
    } catch (IOException ours) {
      findings.doubt("The drain broke off: %s".formatted(ours.getMessage()));
      return null;
    } finally {
      cluster.openSlaves(false);
    }
  }
}
