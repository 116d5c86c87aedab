package org.ordeal.live.audit;

import java.io.IOException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClusterAccess;

/** Runs audits of clusters that speak RocketMQ's protocol. */
public final class Audits {

  private Audits() {}

  /**
   * Audits a cluster, from its first message to the verdict.
   *
   * @throws UsageException where the cluster cannot be audited in this way
   * @throws org.ordeal.model.failure.EnvironmentException where it does not answer or refuses
   * @throws InterruptedException before anything was sent
   */
  public static RunOutcome audit(AuditRequest request, Progress progress, Interruption interruption)
      throws InterruptedException {
    RunClock clock = RunClock.startingNow();
    try (LiveCluster cluster = open(request, clock)) {
      return new Audit(request, context(cluster, request, progress, interruption, clock)).execute();
    }
  }

  /**
   * Reads the messages of an audit back.
   *
   * @param run the audit's directory
   * @param request where to read; without NameServers those of the audit are asked
   * @param copy whether the cluster differs from the audit's, although groups have the same names
   * @throws UsageException where the directory is no audit's
   * @throws org.ordeal.model.failure.EnvironmentException where no broker answers
   * @throws InterruptedException before anything was read
   */
  public static RunOutcome resume(
      RunDirectory run,
      AuditRequest request,
      boolean copy,
      Progress progress,
      Interruption interruption)
      throws InterruptedException {
    Ledger ledger;
    try {
      ledger = Ledger.open(run);
    } catch (IOException unreadable) {
      throw new UsageException(
          "The ledger %s cannot be read: %s".formatted(run.path(), unreadable.getMessage()),
          unreadable);
    }
    AuditRequest there =
        request.target().nameServers().isEmpty()
            ? request.at(ledger.audit().nameServers(), ledger.audit().cluster())
            : request;
    RunClock clock = RunClock.startingNow();
    try (LiveCluster cluster = open(there, clock)) {
      return new Resume(there, ledger, copy, context(cluster, there, progress, interruption, clock))
          .execute();
    }
  }

  private static AuditContext context(
      LiveCluster cluster,
      AuditRequest request,
      Progress progress,
      Interruption interruption,
      RunClock clock) {
    return new AuditContext(
        cluster,
        NodeClient.of(request.target().nameServers()),
        FaultCatalogue.ofClassPath().traits(),
        progress,
        interruption,
        clock);
  }

  private static LiveCluster open(AuditRequest request, RunClock clock)
      throws InterruptedException {
    AuditRequest.Target target = request.target();
    ClusterAccess access =
        new ClusterAccess(target.tls(), target.credentials(), TopicPlan.GROUP, "", 0);
    BrokerWire wire = new BrokerWire(access);
    try {
      return ApacheCluster.open(wire, target, clock);
    } catch (InterruptedException | RuntimeException refused) {
      wire.close();
      throw refused;
    }
  }
}
