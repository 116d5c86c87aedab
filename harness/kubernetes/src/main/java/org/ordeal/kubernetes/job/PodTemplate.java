package org.ordeal.kubernetes.job;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ordeal.model.failure.UsageException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The user's additions to the pods of a Job, as the manifest of a Pod. Objects are merged field by
 * field, and lists of named things by name; any other value replaces Ordeal's. Immutable.
 */
public record PodTemplate(ObjectNode pod) {

  /** Name of the container that runs Ordeal. */
  public static final String HARNESS = "ordeal";

  /** Changes nothing. */
  public static final PodTemplate NONE = new PodTemplate(JsonNodeFactory.instance.objectNode());

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  /** A quantity of Kubernetes whose number has a digit other than 0. */
  private static final Pattern POSITIVE_QUANTITY =
      Pattern.compile("(?=[0.]*[1-9])(\\d+\\.?\\d*|\\.\\d+)([mkMGTPE]|[KMGTPE]i|[eE]\\d{1,2})?");

  /**
   * Reads a manifest in YAML or JSON.
   *
   * @throws UsageException if it is no Pod, has a container of another name, or a wrong quantity
   */
  public static PodTemplate read(Path file) {
    ObjectNode pod;
    try {
      PodTemplateSpec typed = YAML.unmarshal(Files.readString(file), PodTemplateSpec.class);
      if (typed == null
          || typed.getSpec() == null
          || !typed.getSpec().getAdditionalProperties().isEmpty()) {
        throw new IOException("it needs a 'spec' that has only the fields of a Pod");
      }
      pod = YAML.convertValue(typed, ObjectNode.class).retain("metadata", "spec");
    } catch (IOException | RuntimeException wrong) {
      String why =
          Files.exists(file)
              ? String.valueOf(wrong.getMessage()).split("\n", 2)[0]
              : "there is no such file";
      throw new UsageException(
          "The pod template %s cannot be read: %s.".formatted(file, why), wrong);
    }
    for (JsonNode container : pod.at("/spec/containers")) {
      UsageException.named(
          "container for " + file,
          container.path("name").asString(""),
          List.of(HARNESS),
          String::valueOf);
      for (JsonNode quantity : container.at("/resources/requests")) {
        if (!POSITIVE_QUANTITY.matcher(quantity.asString("")).matches()) {
          throw new UsageException(
              "%s: %s is not a positive quantity, such as 2, 500m or 3Gi."
                  .formatted(file, quantity));
        }
      }
    }
    return new PodTemplate(pod);
  }

  /** Returns the image of {@link #HARNESS}, if the template has one. */
  public Optional<String> image() {
    return named(pod.at("/spec/containers"), HARNESS)
        .map(one -> one.path("image").stringValue(null));
  }

  PodTemplateSpec over(PodTemplateSpec own) {
    return YAML.convertValue(
        merge(YAML.convertValue(own, JsonNode.class), pod.deepCopy()), PodTemplateSpec.class);
  }

  private static JsonNode merge(JsonNode own, JsonNode given) {
    if (own instanceof ObjectNode fields) {
      given.forEachEntry((name, value) -> fields.set(name, merge(fields.path(name), value)));
    } else if (own instanceof ArrayNode list && given.path(0).has("name")) {
      given.forEach(
          one ->
              named(list, one.path("name").asString(""))
                  .ifPresentOrElse(same -> merge(same, one), () -> list.add(one)));
    } else {
      return given;
    }
    return own;
  }

  private static Optional<JsonNode> named(JsonNode list, String name) {
    return list.valueStream().filter(one -> one.path("name").asString("").equals(name)).findFirst();
  }
}
