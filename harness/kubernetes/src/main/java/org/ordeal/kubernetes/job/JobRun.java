package org.ordeal.kubernetes.job;

import static org.ordeal.kubernetes.job.Namespace.rule;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.kubernetes.job.PodMain.OutputLine;
import org.ordeal.kubernetes.job.PodMain.PodCommand;
import org.ordeal.kubernetes.job.PodMain.PodState;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;

/** One Job, from the check of what it needs to its removal. For one use, by one thread. */
public final class JobRun {

  /** Annotation with the user, the machine and the process of the command that waits for a Job. */
  static final String COMMAND = "ordeal/command";

  private static final Duration POLL = Duration.ofSeconds(1);

  /** Longest time in which no pod of the Job answers, as while an image is pulled. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * What goes into the pods, and where their results go.
   *
   * @param files by their names below {@link PodMain#INPUT}
   * @param environment variables of the command; no manifest has them
   * @param folder of each shard, from 1
   * @param resumes whether a pod first gets what the folder of its shard has
   */
  public record Uploads(
      Map<String, Path> files,
      Map<String, String> environment,
      IntFunction<Path> folder,
      boolean resumes) {}

  /**
   * The user's side of a Job. Called by several threads.
   *
   * @param progress takes the pods' standard error, and lines about the Job
   * @param result takes the pods' standard output
   * @param interrupted tells whether the user wants to stop
   */
  public record Terminal(
      Consumer<String> progress, Consumer<String> result, BooleanSupplier interrupted) {}

  private final Namespace namespace;
  private final KubernetesClient client;
  private final JobPlan plan;
  private final Uploads uploads;
  private final Terminal terminal;
  private final String token = UUID.randomUUID().toString();
  private final String name;

  /** Few at once, so that the first pods work while the others wait for the same line. */
  private final Semaphore uploadSlots = new Semaphore(8);

  /** The Job's pods at the last look. */
  private volatile List<Pod> pods = List.of();

  /** True if no further pod will come. */
  private volatile boolean over;

  private volatile long answeredNanos = System.nanoTime();

  public JobRun(Namespace namespace, JobPlan plan, Uploads uploads, Terminal terminal) {
    this.namespace = namespace;
    this.client = namespace.client();
    this.plan = plan;
    this.uploads = uploads;
    this.terminal = terminal;
    this.name = "ordeal-%s-%.6s".formatted(plan.arguments().getFirst(), UUID.randomUUID());
  }

  /**
   * Asks whether the user's rights and the rules of admission allow the Job. Changes nothing.
   *
   * @throws EnvironmentException where a right is missing
   * @throws KubernetesClientException where a pod would be refused
   */
  public void check() {
    List<PolicyRule> rights = new ArrayList<>(plan.rules()); // one can only grant what one has
    rights.add(rule("batch", "jobs", "create", "get", "list", "patch", "delete"));
    rights.add(rule("", "pods", "create", "get", "list"));
    rights.add(rule("", "pods/portforward", "create", "get"));
    if (plan.hasRights()) {
      rights.add(rule("", "serviceaccounts", "create"));
      rights.add(rule("rbac.authorization.k8s.io", "roles", "create"));
      rights.add(rule("rbac.authorization.k8s.io", "rolebindings", "create"));
    }
    namespace.require(rights);
    // A Job is admitted even if its pods never will be.
    var template = plan.job(namespace, name).getSpec().getTemplate();
    template.getSpec().setServiceAccountName(null);
    template.getMetadata().setName(name);
    client
        .resource(
            new PodBuilder()
                .withMetadata(template.getMetadata())
                .withSpec(template.getSpec())
                .build())
        .dryRun()
        .create();
  }

  /**
   * Runs the Job, and removes it.
   *
   * @return the exit code of each shard's command; where it did not reach its end, 2 after an
   *     interruption and else 75
   * @throws EnvironmentException where an image cannot be pulled, or no pod starts
   */
  public List<ExitCode> run() throws InterruptedException {
    removeAbandoned();
    Job wanted = plan.job(namespace, name);
    wanted.getMetadata().setAnnotations(Map.of(COMMAND, machine() + ProcessHandle.current().pid()));
    wanted.getSpec().setSuspend(true);
    wanted.getSpec().setTtlSecondsAfterFinished(60);
    JobPlan.container(wanted).getEnv().add(new EnvVar(PodMain.TOKEN, token, null));
    Job job = client.resource(wanted).create();
    try {
      for (HasMetadata part : plan.account(namespace, name)) {
        part.getMetadata().setNamespace(namespace.name());
        part.addOwnerReference(job);
        client.resource(part).create();
      }
      client
          .resource(job)
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"suspend\": false}}");
      log("  Job %s has begun".formatted(name));
      return followAll(job);
    } finally {
      remove(job);
    }
  }

  private void log(String line) {
    terminal.progress().accept(line);
  }

  private static String machine() {
    // The time of process 1 tells machines, and containers, with equal names apart.
    return "%s %s "
        .formatted(
            System.getProperty("user.name"),
            ProcessHandle.of(1)
                .flatMap(first -> first.info().startInstant())
                .orElse(Instant.now()));
  }

  /** Removes the Jobs of commands that are gone. Those that {@code --print} wrote stay. */
  void removeAbandoned() {
    for (Job job : client.batch().v1().jobs().withLabels(Namespace.LABELS).list().getItems()) {
      String command = job.getMetadata().getAnnotations().get(COMMAND);
      if (command != null && (ended(job) || abandoned(job, command))) {
        log("  removing %s of an earlier command".formatted(job.getMetadata().getName()));
        remove(job);
      }
    }
  }

  /** A Job of another machine ends with the lease of its pods, unless it never got any. */
  private static boolean abandoned(Job job, String command) {
    if (command.startsWith(machine())) {
      return ProcessHandle.of(Long.parseLong(command.substring(machine().length()))).isEmpty();
    }
    Instant created = Instant.parse(job.getMetadata().getCreationTimestamp());
    return Boolean.TRUE.equals(job.getSpec().getSuspend())
        && created.plus(TIMEOUT.multipliedBy(2)).isBefore(Instant.now());
  }

  private static boolean ended(@Nullable Job job) {
    return job == null
        || (job.getStatus() != null
            && job.getStatus().getConditions().stream()
                .filter(condition -> condition.getStatus().equals("True"))
                .anyMatch(
                    condition -> List.of("Complete", "Failed").contains(condition.getType())));
  }

  private void remove(Job job) {
    try {
      client
          .resource(job)
          .withPropagationPolicy(DeletionPropagation.FOREGROUND)
          .withTimeout(30, TimeUnit.SECONDS)
          .delete();
    } catch (KubernetesClientException failed) {
      log("  %s is not gone yet; it ends by itself".formatted(job.getMetadata().getName()));
    }
  }

  /** Says why a pod waits, unless that was said last. */
  private String explain(Pod pod, String output) {
    String why = Namespace.obstacle(pod).orElse(output);
    if (!why.equals(output)) {
      log("  %s waits: %s".formatted(pod.getMetadata().getName(), why));
    }
    return why;
  }

  private void requireTimeLeft(String why) {
    if (System.nanoTime() - answeredNanos > TIMEOUT.toNanos()) {
      throw new EnvironmentException(
          "No pod of the Job %s has answered for %d minutes. %s"
              .formatted(name, TIMEOUT.toMinutes(), why));
    }
  }

  private List<ExitCode> followAll(Job job) throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<ExitCode>> shards =
          IntStream.rangeClosed(1, plan.shards())
              .mapToObj(shard -> threads.submit(() -> follow(shard)))
              .toList();
      try {
        String output = "";
        while (!shards.stream().allMatch(Future::isDone)) {
          try {
            Job now = client.resource(job).get();
            pods = client.pods().withLabel("batch.kubernetes.io/job-name", name).list().getItems();
            over = ended(now);
          } catch (KubernetesClientException failed) {
            output = String.valueOf(failed.getMessage());
          }
          for (Pod pod : pods) {
            output = explain(pod, output);
          }
          requireTimeLeft(output);
          Thread.sleep(POLL);
        }
      } finally {
        threads.shutdownNow();
      }
      return shards.stream().map(Future::resultNow).toList();
    }
  }

  /** Follows a shard through all its pods. */
  private ExitCode follow(int shard) throws InterruptedException {
    String prefix = plan.shards() == 1 ? "" : "[%d/%d] ".formatted(shard, plan.shards());
    while (!over && !terminal.interrupted().getAsBoolean()) {
      Optional<String> pod = running(shard);
      if (pod.isPresent()) {
        try (PodLink link = new PodLink(namespace, pod.get(), token)) {
          Optional<ExitCode> code = follow(shard, pod.get(), link, prefix);
          if (code.isPresent()) {
            return code.get();
          }
          log("%s  the pod %s was lost".formatted(prefix, pod.get()));
        } catch (IOException | KubernetesClientException failed) {
          log(prefix + "  " + failed.getMessage());
        }
      }
      Thread.sleep(POLL.dividedBy(4));
    }
    log(prefix + "  the command did not reach its end");
    return terminal.interrupted().getAsBoolean() ? ExitCode.INCONCLUSIVE : ExitCode.ENVIRONMENT;
  }

  private Optional<String> running(int shard) {
    return pods.stream()
        .filter(pod -> pod.getStatus().getPhase().equals("Running"))
        .map(Pod::getMetadata)
        .filter(pod -> pod.getDeletionTimestamp() == null)
        .filter(
            pod ->
                String.valueOf(shard - 1)
                    .equals(pod.getAnnotations().get("batch.kubernetes.io/job-completion-index")))
        .map(pod -> pod.getName())
        .findAny();
  }

  /** Returns the exit code of a pod's command once all its files are here; empty if it is lost. */
  private Optional<ExitCode> follow(int shard, String pod, PodLink link, String prefix)
      throws InterruptedException {
    Path folder = uploads.folder().apply(shard);
    boolean stopped = false;
    int failures = 0;
    while (running(shard).equals(Optional.of(pod))) {
      boolean interrupted = terminal.interrupted().getAsBoolean();
      try {
        PodState state = link.state();
        for (OutputLine line : state.lines()) {
          String text = line.text().replace(PodMain.RESULTS, folder.toString());
          (line.result() ? terminal.result() : terminal.progress()).accept(prefix + text);
        }
        if (state.started()) {
          link.fetch(folder);
        } else if (interrupted) {
          return Optional.of(ExitCode.INCONCLUSIVE);
        } else if (uploadSlots.tryAcquire()) {
          try {
            log("%s  sending the command and its files to %s".formatted(prefix, pod));
            link.start(new PodCommand(plan.arguments(), uploads.environment()), input(folder));
          } finally {
            uploadSlots.release();
          }
        }
        answeredNanos = System.nanoTime();
        failures = 0;
        Integer code = state.exitCode();
        if (code != null) {
          link.release();
          return Optional.of(exitCode(code, prefix));
        }
        if (interrupted && !stopped) {
          link.stop();
          stopped = true;
        }
      } catch (IOException unanswered) {
        // The first requests come before the pod listens.
        if (++failures % 20 == 0) {
          log("%s  no exchange with %s: %s".formatted(prefix, pod, unanswered));
        }
      }
      Thread.sleep(POLL);
    }
    return Optional.empty();
  }

  private Map<String, Path> input(Path folder) throws IOException {
    Map<String, Path> files = new HashMap<>();
    uploads.files().forEach((file, path) -> files.put("input/" + file, path));
    if (uploads.resumes()) {
      Archives.list(folder, true).forEach((file, path) -> files.put("results/" + file, path));
    }
    return files;
  }

  private ExitCode exitCode(int number, String prefix) {
    for (ExitCode code : ExitCode.values()) {
      if (code.number() == number) {
        return code;
      }
    }
    log("%s  the command was killed (exit code %d)".formatted(prefix, number));
    return ExitCode.ENVIRONMENT;
  }
}
