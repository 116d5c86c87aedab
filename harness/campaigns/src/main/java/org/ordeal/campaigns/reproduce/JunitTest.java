package org.ordeal.campaigns.reproduce;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.RunSpec;

/** Source of a JUnit test that repeats a run, for the annotations of {@code harness/junit}. */
public final class JunitTest {

  /** Chance that the test passes although the failure is still there. */
  private static final double MISSED = 0.05;

  private static final int MOST_REPETITIONS = 100;

  private JunitTest() {}

  /**
   * Returns the source of a class.
   *
   * @param request cluster and workload
   * @param candidate their size
   * @param frequency how often it fails; the lower end of its interval decides the repetitions
   */
  public static String source(RunSpec request, Candidate candidate, Frequency frequency) {
    int repetitions = repetitions(frequency.low());
    return """
    import org.junit.jupiter.api.%1$s;
    import org.ordeal.junit.Cluster;
    import org.ordeal.junit.Faults;
    import org.ordeal.junit.TestRun;

    @Cluster(
        system = %2$s,
        topology = %3$s,
        flush = %4$s,
        nodes = %5$d,
        groups = %6$d,
        nameServers = %7$d,%17$s
        runtime = %8$s,
        properties = {%9$s})
    class ReproductionTest {

      @%10$s
      @Faults(
          workload = %11$s,
          schedule = "src/test/resources/repro.json",
          clients = %12$d,
          rate = %13$d,
          recovery = "%15$dms",%16$s
          require = %14$s)
      void shouldKeepItsPromises(TestRun run) {
        run.assertPassed();
      }
    }
    """
        .formatted(
            repetitions == 1 ? "Test" : "RepeatedTest",
            literal(request.system()),
            literal(request.cluster().topology().label()),
            literal(request.cluster().flush().label()),
            candidate.nodes(),
            request.cluster().groups(),
            request.cluster().nameServers(),
            literal(request.cluster().runtime()),
            properties(Secrets.hidden(request.cluster().properties())),
            repetitions == 1 ? "Test" : "RepeatedTest(%d)".formatted(repetitions),
            literal(request.load().workload()),
            candidate.clients(),
            candidate.rate(),
            literal(request.requirement().label()),
            request.faults().recovery().toMillis(),
            attribute("topics", request.load().shape().topics())
                + attribute("queues", request.load().shape().queues())
                + attribute("messageBytes", request.load().shape().messageBytes()),
            request.cluster().proxies() == 0
                ? ""
                : "\n    proxies = %d,".formatted(request.cluster().proxies()));
  }

  private static String attribute(String name, @Nullable Integer value) {
    return value == null ? "" : "\n      " + name + " = " + value + ",";
  }

  /** Returns how many runs it takes to see a failure of this frequency almost certainly. */
  static int repetitions(double share) {
    if (share <= 0) {
      return MOST_REPETITIONS;
    }
    double runs = Math.ceil(Math.log(MISSED) / Math.log1p(-share));
    return (int) Math.clamp(runs, 1, MOST_REPETITIONS);
  }

  private static String properties(Map<String, String> properties) {
    return new TreeMap<>(properties)
        .entrySet().stream()
            .map(property -> literal(property.getKey() + "=" + property.getValue()))
            .collect(Collectors.joining(", "));
  }

  private static String literal(String text) {
    return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
