package org.ordeal.kubernetes.job;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.format.TextFiles;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The one namespace that a command touches. Thread-safe.
 *
 * @param client whose default namespace it is
 */
public record Namespace(KubernetesClient client) implements AutoCloseable {

  /** Labels of everything that Ordeal creates. */
  public static final Map<String, String> LABELS = Map.of("app.kubernetes.io/managed-by", "ordeal");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");
  private static final Set<String> NO_IMAGE =
      Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");

  /**
   * Reads the user's kubeconfig, or in a pod its service account. Sends no request.
   *
   * @param context of the kubeconfig; null for the current one
   * @throws UsageException where the name is invalid, or the context unknown
   */
  public static Namespace open(String name, @Nullable String context) {
    if (!name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
      throw new UsageException("--kubernetes takes a namespace, not '%s'.".formatted(name));
    }
    Config config = Config.autoConfigure(context);
    // The library would fall back to the current context, which may be another cluster.
    if (context != null && !context.equals(contextOf(config))) {
      throw UsageException.unknownName(
          "context", context, config.getContexts().stream().map(one -> one.getName()).toList());
    }
    config.setNamespace(name);
    config.setRequestRetryBackoffLimit(4);
    return new Namespace(new KubernetesClientBuilder().withConfig(config).build());
  }

  private static String contextOf(Config config) {
    return config.getCurrentContext() == null ? "(none)" : config.getCurrentContext().getName();
  }

  public String name() {
    return client.getNamespace();
  }

  /** Names the namespace, its context and its server for the user. */
  public String describe() {
    return "namespace %s of context %s (%s)"
        .formatted(name(), contextOf(client.getConfiguration()), client.getMasterUrl());
  }

  /**
   * Does work that sends requests.
   *
   * @throws EnvironmentException where one is refused or not answered
   */
  public <T> T translated(Supplier<T> work) {
    try {
      return work.get();
    } catch (KubernetesClientException failed) {
      throw new EnvironmentException(
          failed.getStatus() != null
              ? "Kubernetes refuses, in %s: %s"
                  .formatted(describe(), failed.getStatus().getMessage())
              : "Kubernetes does not answer for %s: %s. Check KUBECONFIG and --context."
                  .formatted(describe(), ExceptionUtils.getRootCause(failed)),
          failed);
    }
  }

  /** Returns a template of this package, each {@code {{name}}} replaced by a value as JSON. */
  String fill(String template, Map<String, ?> own) {
    Map<String, Object> values = new HashMap<>(own);
    values.put("labels", LABELS);
    values.put("namespace", name());

    JsonNode json = new ObjectMapper().valueToTree(values);
    return PLACEHOLDER
        .matcher(TextFiles.resource(Namespace.class, template + ".yaml"))
        .replaceAll(found -> Matcher.quoteReplacement(json.required(found.group(1)).toString()));
  }

  /** Returns the one object of a template. */
  public <T> T manifest(String template, Class<T> type, Map<String, ?> values) {
    return client.getKubernetesSerialization().unmarshal(fill(template, values), type);
  }

  /** Returns a rule of a Role. */
  public static PolicyRule rule(String group, String resource, String... verbs) {
    return new PolicyRuleBuilder()
        .withApiGroups(group)
        .withResources(resource)
        .withVerbs(verbs)
        .build();
  }

  /**
   * Asks whether the user has some rights.
   *
   * @throws EnvironmentException that names all that are missing
   */
  void require(List<PolicyRule> rules) {
    Set<String> missing = new TreeSet<>();
    for (PolicyRule rule : rules) {
      String resource = rule.getResources().getFirst();
      String[] parts = (resource + "/").split("/", -1);
      for (String verb : rule.getVerbs()) {
        Map<String, String> request =
            Map.of(
                "namespace",
                name(),
                "group",
                rule.getApiGroups().getFirst(),
                "resource",
                parts[0],
                "subresource",
                parts[1],
                "verb",
                verb);
        // The library's model of this request is in a large jar that is left out.
        String answer =
            client.raw(
                "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                "POST",
                Map.of("spec", Map.of("resourceAttributes", request)));
        JsonNode review = client.getKubernetesSerialization().unmarshal(answer, JsonNode.class);
        if (!review.at("/status/allowed").asBoolean(false)) {
          missing.add(verb + " " + resource);
        }
      }
    }
    if (!missing.isEmpty()) {
      throw new EnvironmentException(
          "You lack these rights in %s: %s. Nothing was changed. --print writes the manifests for somebody who has them."
              .formatted(describe(), String.join(", ", missing)));
    }
  }

  /**
   * Returns why a pod does not run yet; empty where Kubernetes gives no reason.
   *
   * @throws EnvironmentException where its image cannot be pulled
   */
  static Optional<String> obstacle(Pod pod) {
    for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
      var waiting = container.getState().getWaiting();
      if (waiting != null && NO_IMAGE.contains(String.valueOf(waiting.getReason()))) {
        throw new EnvironmentException(
            "The cluster cannot pull the image %s (%s). Push it to a registry that the nodes reach; imagePullSecrets in --pod-template names an account."
                .formatted(container.getImage(), waiting.getMessage()));
      }
    }
    return pod.getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals("PodScheduled"))
        .map(PodCondition::getMessage)
        .filter(Objects::nonNull)
        .findAny();
  }

  @Override
  public void close() {
    client.close();
  }
}
