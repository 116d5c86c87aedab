package org.ordeal.live.audit;

import java.io.IOException;
import org.ordeal.live.audit.AuditRequest.ClusterAddress;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.workloads.client.BrokerWire;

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
  public static RunOutcome audit(
      AuditRequest request, BrokerNames names, Progress progress, Interruption interruption)
      throws InterruptedException {
    BreakerCommand.check(request.breaker().command());
    try (BrokerWire wire = wire(request.target())) {
      AuditContext context = context(wire, request, names, progress, interruption);
      return new Audit(request, progress, interruption, context.clock())
          .execute(AuditedBrokers.of(request, context));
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
    AuditLedger ledger;
    try {
      ledger = AuditLedger.open(run);
    } catch (IOException unreadable) {
      throw new UsageException(
          "The ledger %s cannot be read: %s".formatted(run.path(), unreadable.getMessage()),
          unreadable);
    }
    AuditRequest there =
        request.target().nameServers().isEmpty()
            ? request.at(ledger.audit().nameServers(), ledger.audit().cluster())
            : request;
    try (BrokerWire wire = wire(there.target())) {
      AuditContext context = context(wire, there, BrokerNames.HOSTS, progress, interruption);
      return new Resume(there, ledger, copy, context).execute();
    }
  }

  private static BrokerWire wire(ClusterAddress target) {
    return new BrokerWire(target.access(TopicPlan.GROUP, "", 0));
  }

  private static AuditContext context(
      BrokerWire wire,
      AuditRequest request,
      BrokerNames names,
      Progress progress,
      Interruption interruption)
      throws InterruptedException {
    RunClock clock = RunClock.startingNow();
    return new AuditContext(
        ApacheCluster.open(wire, request.target(), names, clock),
        AuditClient.of(request.target().nameServers()),
        FaultCatalogue.ofClassPath().traits(),
        progress,
        interruption,
        clock);
  }
}
