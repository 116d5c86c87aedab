package org.ordeal.kubernetes.job;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.UsageException;

/**
 * A Job that runs a command of Ordeal.
 *
 * @param image of the harness
 * @param arguments of {@code ordeal}; see {@link PodMain} for their placeholders
 * @param shards number of pods, at least 1
 * @param rules the pods' rights. Only an audit has any, and it is never started again.
 * @param template overrides the requests, and adds to the pods
 */
public record JobPlan(
    String image,
    List<String> arguments,
    int shards,
    Needs needs,
    List<PolicyRule> rules,
    PodTemplate template) {

  /** Times that a shard is started again after the loss of its pod. */
  private static final int RETRIES = 6;

  /**
   * Requests of each pod.
   *
   * @param cpu a quantity of Kubernetes, such as {@code 500m}
   * @param memory a quantity, such as {@code 3Gi}
   * @param faultDisks whether it mounts fault disks, for which it must be privileged and root
   */
  public record Needs(String cpu, String memory, boolean faultDisks) {}

  boolean hasRights() {
    return !rules.isEmpty();
  }

  /** Returns the Job without arguments: a command that waits for it sends them to each pod. */
  Job job(Namespace namespace, String name) {
    Job job =
        namespace.manifest(
            "job",
            Job.class,
            Map.of(
                "name",
                name,
                "image",
                image,
                "shards",
                shards,
                "retries",
                hasRights() ? 0 : RETRIES,
                "cpu",
                needs.cpu(),
                "memory",
                needs.memory()));
    job.getSpec().setTemplate(template.over(job.getSpec().getTemplate()));
    PodSpec pod = job.getSpec().getTemplate().getSpec();
    if (hasRights()) {
      pod.setServiceAccountName(name);
      pod.setAutomountServiceAccountToken(true);
    }
    if (needs.faultDisks()) {
      pod.setSecurityContext(null);
      container(job)
          .setSecurityContext(
              new SecurityContextBuilder().withPrivileged(true).withRunAsUser(0L).build());
    }
    return job;
  }

  static Container container(Job job) {
    return job.getSpec().getTemplate().getSpec().getContainers().getFirst();
  }

  /** Returns the service account with its Role; nothing where the pods need no rights. */
  List<HasMetadata> account(Namespace namespace, String name) {
    String text = namespace.fill("account", Map.of("name", name, "rules", rules));
    return hasRights()
        ? namespace.client().getKubernetesSerialization().unmarshal(text)
        : List.of();
  }

  /**
   * Returns the manifests of a Job that no command waits for, as YAML. Its results go to a claim,
   * and its variables come from the Secret {@code ordeal-account}, if there is one.
   *
   * @throws UsageException if an argument holds a secret
   */
  public String print(Namespace namespace) {
    List<String> values =
        arguments.stream().map(word -> word.replaceFirst("^--[\\w-]+=", "")).toList();
    for (String hidden : Secrets.hidden(values)) {
      if (!values.contains(hidden)) {
        throw new UsageException(
            "--print would write the secret %s into a manifest; run without --print, which sends it straight to the pods."
                .formatted(hidden));
      }
    }
    String name = "ordeal-" + arguments.getFirst();
    Job job = job(namespace, name);
    Container container = container(job);
    container.setArgs(arguments.stream().map(word -> word.replace("$", "$$")).toList());
    container.setEnvFrom(
        List.of(new EnvFromSourceBuilder().withNewSecretRef("ordeal-account", true).build()));
    container
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName("results").withMountPath(PodMain.CLAIM).build());
    PodSpec pod = job.getSpec().getTemplate().getSpec();
    pod.getVolumes()
        .add(
            new VolumeBuilder()
                .withName("results")
                .withNewPersistentVolumeClaim(name, false)
                .build());
    List<HasMetadata> all = new ArrayList<>(account(namespace, name));
    String mode = shards > 1 ? "ReadWriteMany" : "ReadWriteOnce";
    all.add(
        namespace.manifest(
            "results", PersistentVolumeClaim.class, Map.of("name", name, "mode", mode)));
    all.add(job);
    all.forEach(object -> object.getMetadata().setNamespace(namespace.name()));
    return all.stream()
        .map(namespace.client().getKubernetesSerialization()::asYaml)
        .collect(joining());
  }
}
