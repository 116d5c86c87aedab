package org.ordeal.cli.run;

import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.OldStore;
import picocli.CommandLine.Option;

/** The option that gives a stored run its secret properties back, to repeat it. */
final class SecretOptions {

  @Option(
      names = "--property",
      paramLabel = "NAME=VALUE",
      description =
          "A secret property that the run had and did not store; may be given several times.")
  private Map<String, String> secrets = Map.of();

  /**
   * Returns the specification of a stored run with these secrets and a schedule.
   *
   * @throws UsageException for a property that is no secret of that run
   */
  RunSpec repeat(RunDirectory run, Schedule schedule) {
    RunSpec stored = run.info().spec();
    Map<String, String> properties = new TreeMap<>(stored.cluster().properties());
    secrets.forEach(
        (name, value) -> {
          if (!Secrets.isSecret(name) || properties.put(name, value) == null) {
            throw new UsageException(
                "%s is no secret property of %s, and a repetition changes nothing else."
                    .formatted(name, run.path()));
          }
        });
    RunSpec again = stored.withCluster(stored.cluster().withProperties(properties));
    return OldStore.asIn(run.info(), again.withSchedule(schedule), schedule);
  }
}
