package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.toSet;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.CommandArgs;
import org.ordeal.lint.container.ComposeHosts;
import org.ordeal.lint.container.ComposeHosts.ComposeService;
import org.ordeal.lint.container.Container;
import org.ordeal.lint.container.ContainerLimits;
import org.ordeal.lint.container.ContainerRole;
import org.ordeal.lint.container.FileMount;
import org.ordeal.lint.container.Hosts;
import org.ordeal.lint.container.ImageName;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.container.Volumes;
import org.ordeal.lint.container.Volumes.VolumeAccess;
import org.ordeal.lint.container.Volumes.VolumeMount;
import org.ordeal.lint.deployment.Manifest.Embedded;
import org.ordeal.lint.deployment.Manifest.Reader;

/** Reads the brokers of a Compose file into its manifest, by the Compose Specification. */
record ComposeServices(Manifest manifest, YamlValue document) {

  /** {@code [[ADDRESS:]PUBLISHED:]PORT[/PROTOCOL]}. */
  private static final Pattern PORT = Pattern.compile("(?:(?:.*:)?(\\d{1,5}):)?(\\d{1,5})(/\\w+)?");

  /** {@code [SOURCE:]TARGET[:OPTIONS]}; a source may have colons, in a variable or a drive. */
  private static final Pattern VOLUME = Pattern.compile("(?:(.*):)?(/[^:]*)(:[\\w,]+)?");

  private static final String CONFIGURATION = ".*(\\.(conf|properties|json|xml|ya?ml|sh)|/conf/?)";

  private Map<String, YamlValue> services() {
    return document.at("services").fields();
  }

  void read() {
    if (!services().isEmpty() && document.at("include").isPresent()) {
      manifest.partialServices.add("");
    }
    document
        .at("configs")
        .fields()
        .forEach(
            (name, config) -> {
              YamlValue text = config.at("content");
              if (text.isPresent()) {
                manifest.embedded.add(new Embedded(name, name, text.text(), text.firstLine()));
              }
            });
    services().forEach(this::service);
  }

  private void service(String name, YamlValue service) {
    Container container = container(service);
    manifest.containers.add(container);
    ContainerRole role = role(name, service, container);
    // A file that overrides or extends another declares only a part of a service.
    boolean borrows = service.at("extends").isPresent() || service.at("volumes_from").isPresent();
    boolean whole =
        (service.at("image").isPresent() || service.at("build").isPresent()) && !borrows;
    int replicas = service.at("deploy", "replicas").count(service.at("scale").count(1));
    DeclaredWorkload workload =
        new DeclaredWorkload(
            DeclaredWorkload.SERVICE, name, lineOf(name), role, container.image(), replicas);
    if (whole || borrows) {
      manifest.workloads.add(workload);
    }
    if (whole && role == ContainerRole.UNKNOWN) {
      broker(workload, service, container);
    }
    if (whole && role == ContainerRole.BROKER) {
      broker(workload, service, container);
    } else if (container.runsOther()) {
      List<FileMount> mounts = mounts(service);
      mounts.forEach(mount -> manifest.companionFiles.add(mount.source()));
      container
          .command()
          .flatMap(word -> mounts.stream().flatMap(mount -> mount.sourceOf(word).stream()))
          .forEach(manifest.companionFiles::add);
    } else if (!whole) {
      manifest.partialServices.add(name);
    } else if (service.at("volumes").isPresent()
        && (container.image().isOfRocketmq() || service.at("build").isPresent())) {
      manifest.partialServices.add("");
    }
  }

  private static ContainerRole role(String name, YamlValue service, Container container) {
    boolean unnamedImage = container.image().name().isEmpty();
    if (unnamedImage && service.at("extends").isPresent() && container.mayBeBroker(name)) {
      return ContainerRole.BROKER;
    }
    Set<Integer> ports =
        ports(service).stream().map(port -> Integer.valueOf(port.group(2))).collect(toSet());
    ContainerRole byPort =
        ports.contains(PropertyValues.BROKER_PORT)
            ? ContainerRole.BROKER
            : ports.contains(PropertyValues.NAMESRV_PORT)
                ? ContainerRole.NAMESERVER
                : ContainerRole.UNKNOWN;
    if (service.at("build").isPresent()
        && byPort == ContainerRole.BROKER
        && !container.runsOther()) {
      return byPort;
    }
    return container.role(name, service.at("container_name").text()).or(byPort);
  }

  private int lineOf(String service) {
    return document.at("services").keys().stream()
        .filter(key -> key.text().equals(service))
        .mapToInt(YamlValue::line)
        .findFirst()
        .orElse(0);
  }

  /**
   * An entry of {@code volumes}.
   *
   * @param source as it is written; empty for an anonymous volume
   */
  private record ComposeVolume(String source, String target, boolean persistent, boolean readOnly) {
    static ComposeVolume of(YamlValue volume) {
      Matcher parts = VOLUME.matcher(volume.text().replaceAll("\\$\\{(\\w+)[^}]*}", "\\${$1}"));
      return parts.matches()
          ? new ComposeVolume(
              Objects.requireNonNullElse(parts.group(1), ""),
              parts.group(2),
              true,
              Objects.requireNonNullElse(parts.group(3), "").matches(".*\\bro\\b.*"))
          : new ComposeVolume(
              volume.at("source").text(),
              volume.at("target").text(),
              !volume.at("type").text().equals("tmpfs"),
              volume.at("read_only").text().equals("true"));
    }
  }

  private static Stream<ComposeVolume> volumes(YamlValue service) {
    return service.at("volumes").items().stream()
        .map(ComposeVolume::of)
        .filter(volume -> volume.target.startsWith("/"));
  }

  private List<FileMount> mounts(YamlValue service) {
    return Stream.concat(
            configs(service).stream(),
            volumes(service).map(volume -> new FileMount(onDisk(volume.source), volume.target)))
        .toList();
  }

  private Volumes data(YamlValue service) {
    return new Volumes(
        Stream.concat(
                volumes(service)
                    .filter(volume -> !volume.target.matches(CONFIGURATION))
                    .map(
                        volume ->
                            new VolumeMount(
                                shared(volume.source),
                                volume.target,
                                volume.persistent,
                                access(volume))),
                service.at("tmpfs").texts().stream()
                    .map(
                        tmpfs ->
                            new VolumeMount(
                                "", tmpfs.replaceFirst(":.*", ""), false, VolumeAccess.GRANTED)))
            .toList());
  }

  /** Another service may prepare a volume, and an external volume exists already. */
  private VolumeAccess access(ComposeVolume volume) {
    boolean prepared =
        document.at("volumes", volume.source, "external").isPresent()
            || services().values().stream()
                .filter(
                    other ->
                        volumes(other)
                            .anyMatch(
                                one ->
                                    !volume.source.isEmpty()
                                        && FileMount.isWithin(
                                            shared(volume.source), shared(one.source))))
                .flatMap(other -> container(other).command())
                .anyMatch(word -> word.contains("chown") || word.contains("chmod"));
    return volume.readOnly
        ? VolumeAccess.READ_ONLY
        : prepared || !volume.persistent ? VolumeAccess.GRANTED : VolumeAccess.OF_ROOT;
  }

  private static ContainerLimits limits(YamlValue service, Container container) {
    YamlValue deployed = service.at("deploy", "resources", "limits", "memory");
    String memory = (deployed.isPresent() ? deployed : service.at("mem_limit")).text();
    return ContainerLimits.of(
        container, container.environment(), ContainerLimits.binarySize(memory));
  }

  /** Returns the canonical form of a source, by which two services can be compared. */
  private String shared(String source) {
    return onDisk(source).isEmpty() && !PropertyValues.isPlaceholder(source)
        ? source
        : onDisk(source);
  }

  private void broker(DeclaredWorkload workload, YamlValue service, Container container) {
    String name = workload.name();
    Map<String, String> variables = manifest.settingsIn(container.environment());
    List<FileMount> mounts = mounts(service);
    BrokerPods pods =
        new BrokerPods(
            new BrokerPods.Declaration(
                BrokerPods.Platform.COMPOSE, manifest.name(), name, limits(service, container)),
            OptionalInt.of(workload.replicas()),
            container.mayRunAny(mounts.stream().map(FileMount::target))
                ? BrokerLaunch.byScript(container.image())
                : BrokerLaunch.of(
                        container,
                        BrokerPods.hasSettings(variables) || container.hasMoreVariables())
                    .among(container, mounts),
            variables,
            data(service),
            hosts(name, service));
    Set<String> sources =
        mounts.stream().map(FileMount::source).filter(s -> !s.isEmpty()).collect(toSet());
    manifest.mention(container);
    manifest.add(
        new Reader(manifest, pods, sources, mounts, Set.of(), container.command().toList()),
        workload.role(),
        List.of(service.at("entrypoint"), service.at("command")),
        service.at("environment").fields());
  }

  private List<FileMount> configs(YamlValue service) {
    List<FileMount> mounts = new ArrayList<>();
    for (YamlValue use : service.at("configs").items()) {
      String name = use.text().isEmpty() ? use.at("source").text() : use.text();
      YamlValue config = document.at("configs", name);
      String file = config.at("file").text();
      mounts.add(
          new FileMount(
              config.at("content").isPresent()
                  ? FileMount.inMap(name) + "/" + name
                  : onDisk(file.startsWith("/") || file.isEmpty() ? file : "./" + file),
              use.at("target").isPresent() ? use.at("target").text() : name));
    }
    return mounts;
  }

  /** Returns the absolute path of a source; empty for a named volume or a variable. */
  private String onDisk(String source) {
    String path = source.replaceFirst("^\\$(PWD|\\{PWD})(?=/)", ".");
    if (!path.matches("[./].*") || PropertyValues.isPlaceholder(path)) {
      return "";
    }
    try {
      return Path.of(manifest.name()).toAbsolutePath().resolveSibling(path).normalize().toString();
    } catch (InvalidPathException foreign) {
      return "";
    }
  }

  private static Container container(YamlValue service) {
    Map<String, String> environment = new HashMap<>();
    service.at("environment").fields().forEach((name, v) -> environment.put(name, v.text()));
    for (String variable : service.at("environment").each().toList()) {
      String[] parts = variable.split("=", 2);
      environment.put(parts[0], parts.length == 2 ? parts[1] : "${" + parts[0] + "}");
    }
    return new Container(
        new ImageName(service.at("build").isPresent() ? "" : service.at("image").text()),
        words(service.at("entrypoint")),
        words(service.at("command")),
        environment,
        service.at("env_file").isPresent(),
        service.at("working_dir").text(),
        service.at("user").text());
  }

  private static List<String> words(YamlValue command) {
    return command.text().isEmpty() ? command.texts() : CommandArgs.of(command.text());
  }

  private Hosts hosts(String name, YamlValue broker) {
    if (services().values().stream().anyMatch(other -> other.at("extends").isPresent())
        || services().values().stream()
            .anyMatch(other -> other.at("network_mode").text().matches("(service|container):.*"))) {
      return Hosts.UNKNOWN;
    }
    ComposeService own = seen(name, broker, broker);
    boolean open =
        document.at("include").isPresent()
            || Stream.of("extra_hosts", "external_links", "dns", "dns_search")
                .anyMatch(key -> broker.at(key).isPresent())
            || own.networks().stream()
                .map(network -> document.at("networks", network))
                .anyMatch(network -> network.at("external").isPresent());
    return new ComposeHosts(
        services().entrySet().stream()
            .map(other -> seen(other.getKey(), other.getValue(), broker))
            .toList(),
        own,
        open);
  }

  /** Returns a service as a broker sees it. */
  private static ComposeService seen(String name, YamlValue service, YamlValue broker) {
    Set<String> names = new HashSet<>(List.of(name));
    Stream.of("container_name", "hostname").forEach(key -> names.add(service.at(key).text()));
    Map<String, YamlValue> joined = service.at("networks").fields();
    joined.values().forEach(network -> names.addAll(network.at("aliases").texts()));
    for (String link : broker.at("links").texts()) {
      if (link.startsWith(name + ":")) {
        names.add(link.substring(name.length() + 1));
      }
    }
    Set<String> networks = new HashSet<>(joined.keySet());
    networks.addAll(service.at("networks").texts());
    if (networks.isEmpty() && !service.at("network_mode").isPresent()) {
      networks.add("default");
    }
    Set<Integer> ports = new HashSet<>();
    Map<Integer, Integer> published = new HashMap<>();
    for (Matcher port : ports(service)) {
      ports.add(Integer.valueOf(port.group(2)));
      if (port.group(1) != null) {
        published.put(Integer.valueOf(port.group(1)), Integer.valueOf(port.group(2)));
      }
    }
    if (container(service).command().anyMatch(word -> word.contains("mqnamesrv"))) {
      ports.add(PropertyValues.NAMESRV_PORT);
    }
    return new ComposeService(
        name,
        names.stream().map(one -> one.toLowerCase(Locale.ROOT)).collect(toSet()),
        networks,
        ports,
        published);
  }

  private static List<Matcher> ports(YamlValue service) {
    return Stream.concat(
            service.at("ports").items().stream(), service.at("expose").items().stream())
        .map(
            port ->
                port.text().isEmpty()
                    ? (port.at("published").text() + ":" + port.at("target").text())
                        .replaceFirst("^:", "")
                    : port.text())
        .map(PORT::matcher)
        .filter(Matcher::matches)
        .toList();
  }
}
