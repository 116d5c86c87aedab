package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.Container;
import org.ordeal.lint.container.ContainerLimits;
import org.ordeal.lint.container.ContainerRole;
import org.ordeal.lint.container.FileMount;
import org.ordeal.lint.container.Hosts;
import org.ordeal.lint.container.ImageName;
import org.ordeal.lint.container.KubernetesHosts;
import org.ordeal.lint.container.KubernetesHosts.KubeService;
import org.ordeal.lint.container.KubernetesHosts.PodSet;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.container.Volumes;
import org.ordeal.lint.container.Volumes.VolumeAccess;
import org.ordeal.lint.container.Volumes.VolumeMount;
import org.ordeal.lint.deployment.BrokerPods.Declaration;
import org.ordeal.lint.deployment.BrokerPods.Platform;
import org.ordeal.lint.deployment.Manifest.Embedded;
import org.ordeal.lint.deployment.Manifest.Reader;

/** Reads the ConfigMaps, the brokers' pods and the Services of a manifest into it. */
final class KubernetesObjects {

  /** Volumes that hold no data. */
  private static final Set<String> CONFIGURATION =
      Set.of("configMap", "secret", "projected", "downwardAPI");

  private final Manifest manifest;
  final List<KubeService> services = new ArrayList<>();
  final List<PodSet> sets = new ArrayList<>();

  /** True if it is a kustomization that gives objects other names or namespaces. */
  boolean renames;

  KubernetesObjects(Manifest manifest) {
    this.manifest = manifest;
  }

  void read(YamlValue object) {
    String name = nameOf(object);
    object
        .at("data")
        .fields()
        .forEach(
            (key, value) ->
                manifest.embedded.add(new Embedded(name, key, value.text(), value.firstLine())));
    renames |=
        Stream.of("resources", "bases").anyMatch(key -> !object.at(key).items().isEmpty())
            && Stream.of("namespace", "namePrefix", "nameSuffix")
                .anyMatch(key -> object.at(key).isPresent());
    YamlValue spec = object.at("spec");
    String kind = object.at("kind").text();
    if (kind.equals("StatefulSet")) {
      sets.add(new PodSet(name, spec.at("serviceName").text(), spec.at("replicas").count(1)));
    }
    YamlValue pod = spec.at("template", "spec");
    String api = object.at("apiVersion").text();
    switch (kind) {
      case "", "ConfigMap", "Job", "CronJob", "CustomResourceDefinition" -> {}
      case "Pod" -> pods(object, 1, spec);
      case "Service" -> service(name, namespace(object), spec);
      // Knative and others have a resource of this name too.
      case String _ when kind.equals("Broker") && (api.isEmpty() || api.contains("rocketmq")) ->
          operatorResource(object);
      case String _ when pod.at("containers").isPresent() ->
          pods(object, spec.at("replicas").count(1), pod);
      case String _ when kind.endsWith("List") -> {}
      default -> otherResource(object);
    }
  }

  /** Records a resource from which some controller may make pods of RocketMQ. */
  private void otherResource(YamlValue object) {
    ContainerRole ofKind = ContainerRole.ofName(object.at("kind").text());
    YamlValue spec = object.at("spec");
    int size = spec.at("size").count(spec.at("replicas").count(1));
    object
        .textsAtAnyDepth("(?i).*image|repository|chart")
        .map(ImageName::new)
        .filter(ImageName::isOfRocketmq)
        .map(image -> workload(object, nameOf(object), ofKind.or(image.role()), image, size))
        .min(Comparator.comparing(workload -> !workload.mayBeBroker()))
        .ifPresent(manifest.workloads::add);
  }

  private static String nameOf(YamlValue object) {
    return object.at("metadata", "name").text();
  }

  private static DeclaredWorkload workload(
      YamlValue object, String name, ContainerRole role, ImageName image, int replicas) {
    YamlValue kind = object.at("kind");
    return new DeclaredWorkload(kind.text(), name, kind.line(), role, image, replicas);
  }

  private static String namespace(YamlValue object) {
    String namespace = object.at("metadata", "namespace").text();
    return PropertyValues.isPlaceholder(namespace) ? "" : namespace;
  }

  private void service(String name, String namespace, YamlValue spec) {
    Set<Integer> ports =
        spec.at("ports")
            .each("port")
            .filter(port -> port.matches("\\d{1,5}"))
            .map(Integer::valueOf)
            .collect(toSet());
    boolean direct =
        spec.at("clusterIP").text().equals("None") || spec.at("externalName").isPresent();
    services.add(new KubeService(name, namespace, ports, direct));
  }

  private void pods(YamlValue object, int replicas, YamlValue pod) {
    Stream.of("initContainers", "containers")
        .flatMap(part -> pod.at(part).items().stream())
        .forEach(one -> manifest.mention(container(one, pod)));
    List<YamlValue> containers = pod.at("containers").items();
    containers.forEach(one -> manifest.containers.add(container(one, pod)));
    List<YamlValue> brokers = brokersAmong(object, pod);
    for (YamlValue declared : containers) {
      Container container = container(declared, pod);
      ContainerRole role = role(object, declared, pod);
      if (brokers.contains(declared)) {
        String name = nameOf(object) + (brokers.size() > 1 ? "-" + declared.at("name").text() : "");
        boolean sure = role != ContainerRole.UNKNOWN;
        DeclaredWorkload workload =
            workload(object, name, sure ? ContainerRole.BROKER : role, container.image(), replicas);
        // Other software has containers named broker too.
        if (container.image().isOfRocketmq() || role == ContainerRole.BROKER) {
          manifest.workloads.add(workload);
        }
        brokers(object, workload, pod, declared);
      } else if (role != ContainerRole.BROKER && role != ContainerRole.UNKNOWN) {
        manifest.workloads.add(workload(object, nameOf(object), role, container.image(), replicas));
      }
    }
  }

  /** Returns the containers that start a broker, or else the one that most probably does. */
  private static List<YamlValue> brokersAmong(YamlValue object, YamlValue pod) {
    List<YamlValue> all = pod.at("containers").items();
    List<YamlValue> certain = all.stream().filter(c -> container(c, pod).runsBroker()).toList();
    if (!certain.isEmpty()) {
      return certain;
    }
    return Stream.<Predicate<YamlValue>>of(
            container -> listensAt(container, PropertyValues.BROKER_PORT),
            container -> container(container, pod).mayBeBroker(container.at("name").text()),
            container -> role(object, container, pod) == ContainerRole.BROKER,
            container -> role(object, container, pod) == ContainerRole.UNKNOWN)
        .flatMap(sign -> all.stream().filter(sign))
        .limit(1)
        .toList();
  }

  private static ContainerRole role(YamlValue object, YamlValue container, YamlValue pod) {
    if (listensAt(container, PropertyValues.BROKER_PORT)) {
      return ContainerRole.BROKER;
    }
    boolean ofNameServer = listensAt(container, PropertyValues.NAMESRV_PORT);
    return container(container, pod)
        .role(container.at("name").text(), nameOf(object))
        .or(ofNameServer ? ContainerRole.NAMESERVER : ContainerRole.UNKNOWN);
  }

  private static boolean listensAt(YamlValue container, int port) {
    return container.at("ports").each("containerPort").anyMatch(String.valueOf(port)::equals);
  }

  private void brokers(
      YamlValue object, DeclaredWorkload workload, YamlValue pod, YamlValue broker) {
    Container container = container(broker, pod);
    Map<String, String> variables = manifest.settingsIn(container.environment());
    // An init container may write the file that the broker reads.
    BrokerLaunch launch =
        pod.at("initContainers").items().isEmpty()
                && !container.mayRunAny(broker.at("volumeMounts").each("mountPath"))
            ? BrokerLaunch.of(
                container, BrokerPods.hasSettings(variables) || container.hasMoreVariables())
            : BrokerLaunch.byScript(container.image());
    boolean sharesLoopback =
        pod.at("containers").items().size() > 1 || pod.at("hostNetwork").text().equals("true");
    BrokerPods pods =
        new BrokerPods(
            new Declaration(
                Platform.KUBERNETES, manifest.name(), workload.name(), limits(broker, pod)),
            OptionalInt.of(workload.replicas()),
            launch,
            variables,
            volumes(broker, pod),
            pod.at("hostAliases").isPresent() || pod.at("dnsConfig").isPresent()
                ? Hosts.UNKNOWN
                : new KubernetesHosts(List.of(), List.of(), namespace(object), sharesLoopback));
    Map<String, YamlValue> values = new LinkedHashMap<>();
    broker.at("env").items().forEach(one -> values.put(one.at("name").text(), one.at("value")));
    manifest.add(
        reader(pods, broker, pod.at("volumes")),
        workload.role(),
        List.of(broker.at("command"), broker.at("args")),
        values);
  }

  /** Reads the custom resource of Apache's operator: the numbers of masters and of their slaves. */
  private void operatorResource(YamlValue object) {
    String set = nameOf(object);
    YamlValue spec = object.at("spec");
    ImageName image = new ImageName(spec.at("brokerImage").text());
    manifest.workloads.add(
        workload(object, set, ContainerRole.BROKER, image, spec.at("size").count(1)));
    manifest.mention(Stream.of("brokerName", "brokerId", "namesrvAddr", "controllerAddr"));
    boolean persistent = !spec.at("storageMode").text().equalsIgnoreCase("EmptyDir");
    Volumes store =
        new Volumes(List.of(new VolumeMount("", "/", persistent, VolumeAccess.GRANTED)));
    for (int group = 0; group < spec.at("size").count(1); group++) {
      for (int id = 0; id <= spec.at("replicaPerGroup").count(0); id++) {
        Map<String, String> variables = manifest.settingsIn(environment(spec));
        // The start script of the operator's image replaces these two lines of the file.
        variables.put("brokerName", set + "-" + group);
        variables.put("brokerId", String.valueOf(id));
        if (!spec.at("nameServers").text().isEmpty()) {
          variables.putIfAbsent("namesrvAddr", spec.at("nameServers").text());
        }
        if (spec.at("clusterMode").text().equals("CONTROLLER")) {
          variables.put("enableControllerMode", "true");
        } else if (id > 0) {
          variables.put("brokerRole", "SLAVE");
        }
        BrokerPods pod =
            new BrokerPods(
                new Declaration(
                    Platform.KUBERNETES, manifest.name(), set, limits(spec, YamlValue.ABSENT)),
                OptionalInt.of(1),
                BrokerLaunch.byScript(image),
                variables,
                store,
                Hosts.UNKNOWN);
        manifest.readers.add(reader(pod, spec, spec.at("volumes")));
      }
    }
  }

  /** A variable may take its value from a ConfigMap that stands earlier in the manifest. */
  private ContainerLimits limits(YamlValue container, YamlValue pod) {
    Map<String, String> variables = environment(container);
    for (YamlValue variable : container.at("env").items()) {
      YamlValue from = variable.at("valueFrom", "configMapKeyRef");
      String source = FileMount.inMap(from.at("name").text()) + "/" + from.at("key").text();
      manifest.embedded.stream()
          .filter(entry -> entry.source().equals(source))
          .forEach(entry -> variables.put(variable.at("name").text(), entry.text()));
    }
    long memory = ContainerLimits.quantity(container.at("resources", "limits", "memory").text());
    return ContainerLimits.of(container(container, pod), variables, memory);
  }

  private static Container container(YamlValue container, YamlValue pod) {
    YamlValue user = container.at("securityContext", "runAsUser");
    return new Container(
        new ImageName(container.at("image").text()),
        container.at("command").texts(),
        container.at("args").texts(),
        environment(container),
        container.at("envFrom").isPresent(),
        container.at("workingDir").text(),
        (user.isPresent() ? user : pod.at("securityContext", "runAsUser")).text());
  }

  private static Map<String, String> environment(YamlValue container) {
    Map<String, String> environment = new HashMap<>();
    for (YamlValue variable : container.at("env").items()) {
      String name = variable.at("name").text();
      environment.put(
          name,
          variable.at("valueFrom").isPresent() ? "${" + name + "}" : variable.at("value").text());
    }
    return environment;
  }

  private Reader reader(BrokerPods pods, YamlValue container, YamlValue volumes) {
    Stream<String> projected =
        volumes.items().stream()
            .flatMap(volume -> volume.at("projected", "sources").each("configMap", "name"));
    return new Reader(
        manifest,
        pods,
        names(Stream.concat(volumes.each("configMap", "name"), projected))
            .map(FileMount::inMap)
            .collect(toSet()),
        container.at("volumeMounts").items().stream()
            .flatMap(mount -> files(mount, volumes))
            .toList(),
        names(container.at("envFrom").each("configMapRef", "name")).collect(toSet()),
        hints(container, volumes));
  }

  private static Stream<String> names(Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty());
  }

  /** Returns what one mount brings into a container. */
  private static Stream<FileMount> files(YamlValue mount, YamlValue volumes) {
    String target = mount.at("mountPath").text();
    String part = mount.at("subPath").text();
    YamlValue volume =
        volumes.items().stream()
            .filter(one -> one.at("name").text().equals(mount.at("name").text()))
            .findFirst()
            .orElse(YamlValue.ABSENT);
    YamlValue map = volume.at("configMap");
    if (volume.at("projected").isPresent() || mount.at("subPathExpr").isPresent()) {
      return Stream.of(new FileMount(FileMount.ANY, target));
    }
    if (!map.isPresent()) {
      return Stream.of(new FileMount("", target));
    }
    String source = FileMount.inMap(map.at("name").text());
    if (map.at("items").items().isEmpty()) {
      return Stream.of(new FileMount(part.isEmpty() ? source : source + "/" + part, target));
    }
    String root = FileMount.normalize(part);
    return map.at("items").items().stream()
        .map(item -> new FileMount(source + "/" + item.at("key").text(), item.at("path").text()))
        .filter(item -> FileMount.isWithin(item.target(), root))
        .map(
            item ->
                new FileMount(
                    item.source(), target + "/" + item.target().substring(root.length())));
  }

  /** A mount without a volume of its name is one of the {@code volumeClaimTemplates}. */
  private static Volumes volumes(YamlValue container, YamlValue pod) {
    YamlValue volumes = pod.at("volumes");
    boolean prepared = !pod.at("initContainers").items().isEmpty();
    boolean shared = pod.at("securityContext", "fsGroup").isPresent();
    Map<String, Set<String>> kinds = new HashMap<>();
    volumes.items().forEach(one -> kinds.put(one.at("name").text(), one.fields().keySet()));
    List<VolumeMount> mounts = new ArrayList<>();
    for (YamlValue mount : container.at("volumeMounts").items()) {
      Set<String> kind = kinds.getOrDefault(mount.at("name").text(), Set.of());
      if (kind.stream().noneMatch(CONFIGURATION::contains)) {
        // A volume with nothing but a name is an emptyDir too.
        boolean temporary =
            kind.contains("emptyDir") || kind.contains("ephemeral") || kind.size() == 1;
        // fsGroup changes the owner of all but a hostPath.
        boolean granted = temporary || prepared || (shared && !kind.contains("hostPath"));
        VolumeAccess access =
            mount.at("readOnly").text().equals("true")
                ? VolumeAccess.READ_ONLY
                : granted ? VolumeAccess.GRANTED : VolumeAccess.OF_ROOT;
        mounts.add(new VolumeMount("", mount.at("mountPath").text(), !temporary, access));
      }
    }
    return new Volumes(mounts);
  }

  private static List<String> hints(YamlValue container, YamlValue volumes) {
    return Stream.of(
            container.at("command").each(),
            container.at("args").each(),
            container.at("env").each("value"),
            container.at("volumeMounts").each("subPath"),
            volumes.items().stream().flatMap(one -> one.at("configMap", "items").each("key")))
        .flatMap(texts -> texts)
        .toList();
  }
}
