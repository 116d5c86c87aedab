package org.ordeal.runner.plan;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.RunInfo;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;

/** Makes of a stored run the request that carries it out again. */
public final class StoredRequest {

  private StoredRequest() {}

  /**
   * The request of a stored run, with a schedule.
   *
   * @param command the command line that asks for it now
   * @param store where the new run goes
   * @throws UsageException where the run's {@code run.json} lacks something
   */
  public static RunRequest of(RunInfo info, Schedule schedule, List<String> command, Path store) {
    Map<String, Object> options = info.options();
    return new RunRequest(
        command,
        info.workload(),
        info.system(),
        UsageException.parse("topology", Topology.class, info.topology()),
        UsageException.parse("flush mode", Flush.class, info.flush()),
        number(options, "nodes"),
        number(options, "groups"),
        number(options, "nameservers"),
        List.of(),
        schedule,
        Duration.ofMillis(schedule.durationMillis()),
        number(options, "rate"),
        number(options, "clients"),
        LoadShape.of(options),
        info.runtime(),
        info.properties(),
        UsageException.parse(
            "requirement",
            Requirement.class,
            String.valueOf(info.options().getOrDefault("require", Requirement.DOCUMENTED))),
        store,
        Duration.ofMillis(number(options, "recoveryMillis")),
        info.seed());
  }

  private static int number(Map<String, Object> options, String name) {
    @Nullable Object value = options.get(name);
    if (value instanceof Number number) {
      return number.intValue();
    }
    throw new UsageException(
        "The run's run.json has no number '%s' among its options, so it cannot be repeated."
            .formatted(name));
  }
}
