package org.ordeal.runner.run;

import org.ordeal.history.Results;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.RunDirectory;

/**
 * Result of a run.
 *
 * @param directory where everything is
 * @param results what was found
 * @param exitCode the code for the shell
 */
public record RunOutcome(RunDirectory directory, Results results, ExitCode exitCode) {}
