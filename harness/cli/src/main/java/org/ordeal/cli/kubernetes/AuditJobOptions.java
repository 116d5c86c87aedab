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
import org.ordeal.kubernetes.audit.FaultPlan;
import org.ordeal.kubernetes.audit.PodFault;
import org.ordeal.kubernetes.audit.PodInjector;
import org.ordeal.kubernetes.audit.Survey;
import org.ordeal.kubernetes.job.JobPlan;
import org.ordeal.kubernetes.job.JobRun;
import org.ordeal.kubernetes.job.JobRun.Uploads;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.kubernetes.job.PodTemplate;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.Injector;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code ordeal audit --kubernetes}, which runs the same command in a pod. */
public final class AuditJobOptions extends JobOptions {

  private static final String IN_POD = "--in-pod";

  @Option(
      names = "--faults",
      paramLabel = "FAULT[:TARGET]",
      split = ",",
      description = "With --kubernetes: delete-pod, of the leader, a follower, one or all brokers.")
  private List<String> faults = List.of();

  @Option(
      names = "--selector",
      paramLabel = "LABELS",
      description = "The pods of the cluster, if the namespace has several clusters.")
  private @Nullable String selector;

  @Option(names = "--yes", description = "Do not ask before faults are injected.")
  private boolean yes;

  /** True in the Job's pod. */
  @Option(names = IN_POD, hidden = true)
  private boolean inPod;

  /**
   * Runs an audit as a Job, or, in the Job's pod, with the faults.
   *
   * @param audit runs the audit in this process
   * @return the exit code
   */
  public int run(
      CommandSpec command,
      Console console,
      AuditRequest request,
      Function<Injector, Integer> audit) {
    refuse(command, "--during", "--fault-log");
    PodTemplate template = template();
    FaultPlan plan =
        new FaultPlan(
            FaultRequest.parse(faults).stream().map(PodFault::of).toList(),
            selector,
            request.load().recovery());
    try (Namespace where = open()) {
      return inPod
          ? audit.apply(new PodInjector(where, plan))
          : where.translated(() -> launch(command, console, request, where, plan, template));
    }
  }

  private int launch(
      CommandSpec command,
      Console console,
      AuditRequest request,
      Namespace where,
      FaultPlan plan,
      PodTemplate template) {
    String harness = image(template);
    Survey survey = new Survey(where, plan);
    List<String> arguments = arguments(command, Set.of(), new HashMap<>());
    if (request.target().nameServers().isEmpty()) {
      arguments.add("--namesrv=" + String.join(",", survey.nameServers()));
    }
    arguments.add(IN_POD);
    arguments.add("--store=" + PodMain.RESULTS);
    JobPlan job =
        new JobPlan(
            harness,
            arguments,
            1,
            new JobPlan.Needs("500m", "1Gi", false),
            survey.rules(),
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
            where,
            job,
            new Uploads(Map.of(), account, _ -> store, false),
            terminal(command, console, true));
    console.log(where.describe());
    survey.describe().forEach(console::log);
    run.check();
    if (!yes && !plan.faults().isEmpty()) {
      confirm(command);
    }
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

  @SuppressWarnings("SystemConsoleNull") // null again since Java 25
  private static void confirm(CommandSpec command) {

    var terminal = System.console();
    if (terminal == null || !terminal.isTerminal()) {
      throw new UsageException("Nothing was changed. Add --yes to inject these faults.");
    }
    command.commandLine().getErr().print("Inject these faults? [y/N] ");
    command.commandLine().getErr().flush();
    if (!String.valueOf(terminal.readLine()).strip().matches("(?i)y|yes")) {
      throw new UsageException("Nothing was changed.");
    }
  }
}
