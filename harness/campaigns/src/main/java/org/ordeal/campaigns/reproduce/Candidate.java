package org.ordeal.campaigns.reproduce;

import org.ordeal.history.Schedule;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.RunPlan;

/**
 * Parts of a run that the search varies. Immutable.
 *
 * @param schedule the faults
 * @param nodes brokers of each group
 * @param clients client nodes
 * @param rate operations a second, all clients together
 */
public record Candidate(Schedule schedule, int nodes, int clients, int rate) {

  /** Returns what can be varied of a plan. */
  public static Candidate of(RunPlan plan) {
    return new Candidate(
        plan.schedule(), plan.spec().nodes(), plan.spec().clients(), (int) plan.ratePerSecond());
  }

  /** Returns a request with the values of this candidate. */
  public RunSpec of(RunSpec request) {
    return request
        .withSchedule(schedule)
        .withCluster(request.cluster().withNodes(nodes))
        .withClients(clients)
        .withRate(rate);
  }

  /** Returns the same run with other faults. */
  public Candidate with(Schedule other) {
    return new Candidate(other, nodes, clients, rate);
  }

  Candidate withNodes(int other) {
    return new Candidate(schedule, other, clients, rate);
  }

  Candidate withClients(int other) {
    return new Candidate(schedule, nodes, other, rate);
  }

  Candidate withRate(int other) {
    return new Candidate(schedule, nodes, clients, other);
  }
}
