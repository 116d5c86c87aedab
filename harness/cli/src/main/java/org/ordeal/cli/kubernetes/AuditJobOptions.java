package org.ordeal.cli.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Console;
import org.ordeal.kubernetes.audit.Installation;
import org.ordeal.kubernetes.audit.PodNames;
import org.ordeal.kubernetes.job.JobPlan;
import org.ordeal.kubernetes.job.JobRun;
import org.ordeal.kubernetes.job.JobRun.Uploads;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.kubernetes.job.PodTemplate;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.BrokerNames;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import picocli.CommandLine.Option;

/** The options of {@code ordeal audit --kubernetes}, which runs the same command in a pod. */
public final class AuditJobOptions extends JobOptions {

  private static final String IN_POD = "--in-pod";

  @Option(
      names = "--selector",
      paramLabel = "LABELS",
      description = "The pods of the cluster, if the namespace has several clusters.")
  private @Nullable String selector;

  /** True in the Job's pod. */
  @Option(names = IN_POD, hidden = true)
  private boolean inPod;

  /**
   * Runs an audit as a Job, or, in the Job's pod, in this process.
   *
   * @param audit runs the audit in this process
   * @return the exit code
   */
  public int run(Console console, AuditRequest request, Function<BrokerNames, Integer> audit) {
    refuse("cannot be combined with --kubernetes", "--during", "--fault-log");
    PodTemplate template = template();
    try (Namespace where = open()) {
      return inPod
          ? audit.apply(new PodNames(where, selector))
          : where.translated(() -> launch(console, request, where, template));
    }
  }

  private int launch(Console console, AuditRequest request, Namespace where, PodTemplate template) {
    String harness = image(template);
    Installation found = Installation.require(where, selector);
    List<String> arguments = arguments(Set.of(), new HashMap<>());
    if (request.target().nameServers().isEmpty()) {
      arguments.add("--namesrv=" + String.join(",", found.nameServers()));
    }
    arguments.add(IN_POD);
    arguments.add("--store=" + PodMain.RESULTS);
    JobPlan job =
        new JobPlan(
            harness,
            arguments,
            1,
            new JobPlan.Needs("500m", "1Gi", false),
            PodNames.RIGHTS,
            template);
    if (print) {
      console.result(job.print(where).stripTrailing());
      return ExitCode.PASS.number();
    }
    Map<String, String> account = new HashMap<>(System.getenv());
    account.keySet().retainAll(Credentials.VARIABLES);
    Path store = request.store().toAbsolutePath().normalize();
    JobRun run =
        new JobRun(
            where, job, new Uploads(Map.of(), account, _ -> store, false), terminal(console, true));
    console.log(where.describe());
    found.describe().forEach(console::log);
    run.check();
    return console.interruptible(
        "The audit was interrupted.",
        () -> {
          List<Path> earlier = audits(store);
          ExitCode code = run.run().getFirst();
          audits(store).stream()
              .filter(audit -> !earlier.contains(audit))
              .max(Comparator.naturalOrder())
              .ifPresent(audit -> new RunDirectory(audit).makeLatest(store));
          return code;
        });
  }

  private static List<Path> audits(Path store) {
    try (Stream<Path> all = Files.list(Files.createDirectories(store.resolve("audit")))) {
      return all.toList();
    } catch (IOException unwritable) {
      throw new UsageException("The store %s cannot be written.".formatted(store), unwritable);
    }
  }
}
