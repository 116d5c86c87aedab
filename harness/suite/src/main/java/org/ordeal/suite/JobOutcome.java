package org.ordeal.suite;

import org.ordeal.history.Results;
import org.ordeal.runner.run.RunOutcome;

/**
 * The outcome of a {@link Job} that is a run. Immutable.
 *
 * @param run the cluster's whole run; the worst one if the job needed several clusters
 * @param results those of the job's round if it shared the cluster, else those of the run
 */
public record JobOutcome(RunOutcome run, Results results) {}
