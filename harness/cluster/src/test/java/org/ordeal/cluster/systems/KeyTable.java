package org.ordeal.cluster.systems;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.ordeal.model.configuration.KnownKeys;

/**
 * Writes {@code keys.tsv}, the table of configuration keys that {@code ordeal lint} reads.
 *
 * <p>RocketMQ sets a field for each public setter whose name matches a key ({@code
 * MixAll.properties2Object}), so the setters of its configuration classes are the keys of a
 * version. The jars come from Maven Central.
 */
public final class KeyTable {

  /** The classes that each kind of process fills from its file. */
  private static final Map<String, List<String>> CLASSES =
      Map.of(
          "broker",
          List.of(
              "common.BrokerConfig",
              "store.config.MessageStoreConfig",
              "remoting.netty.NettyServerConfig",
              "remoting.netty.NettyClientConfig",
              "auth.config.AuthConfig"),
          "namesrv",
          List.of(
              "common.namesrv.NamesrvConfig",
              "remoting.netty.NettyServerConfig",
              "remoting.netty.NettyClientConfig"),
          "controller",
          List.of(
              "common.ControllerConfig",
              "common.JraftConfig",
              "remoting.netty.NettyServerConfig",
              "remoting.netty.NettyClientConfig"),
          "proxy",
          List.of("proxy.config.ProxyConfig", "auth.config.AuthConfig"));

  private record Key(String name, String kind) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      int byName = name.compareTo(other.name);
      return byName != 0 ? byName : kind.compareTo(other.kind);
    }
  }

  private record Row(String type, String since, String until) {}

  private KeyTable() {}

  /**
   * Writes the table.
   *
   * @param args the file, then the versions to read, oldest first
   */
  public static void main(String[] args) throws IOException, DependencyResolutionException {
    List<String> versions = List.of(args).subList(1, args.length);
    Map<Key, Row> rows = new TreeMap<>();
    for (String version : versions) {
      try (URLClassLoader jars = jars(version)) {
        CLASSES.forEach(
            (kind, names) -> names.forEach(name -> add(rows, jars, kind, name, version)));
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "# Keys of Apache RocketMQ's property files, from the setters of its configuration classes.");
    lines.add(
        "# Made by org.ordeal.cluster.systems.KeyTable (tests of harness/runner) with the arguments:");
    lines.add("#   keys.tsv " + String.join(" ", versions));
    lines.add(
        "# Columns: key, kind of process, type, first and last of these versions that know it.");
    rows.forEach(
        (key, row) ->
            lines.add(
                String.join("\t", key.name(), key.kind(), row.type(), row.since(), row.until())));
    Files.write(Path.of(args[0]), lines);
  }

  private static URLClassLoader jars(String version) throws DependencyResolutionException {
    try (MavenRepositories central =
        new MavenRepositories(MavenOptions.of(System.getenv()), line -> {})) {
      URL[] urls =
          central.resolve(artifacts(version)).stream().map(KeyTable::url).toArray(URL[]::new);
      return new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    }
  }

  /** Returns the jars that hold the classes; there is a proxy since 5.0. */
  private static List<String> artifacts(String version) {
    String group = "org.apache.rocketmq:";
    return version.startsWith("4.")
        ? List.of(group + "rocketmq-broker:" + version)
        : List.of(group + "rocketmq-broker:" + version, group + "rocketmq-proxy:" + version);
  }

  private static URL url(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(jar.toString(), e);
    }
  }

  private static void add(
      Map<Key, Row> rows, ClassLoader jars, String kind, String name, String version) {
    Class<?> type;
    try {
      type = jars.loadClass("org.apache.rocketmq." + name);
    } catch (ClassNotFoundException e) {
      System.err.println(version + " has no " + name);
      return;
    }
    for (Method method : type.getMethods()) {
      String setter = method.getName();
      if (setter.startsWith("set") && setter.length() > 3 && method.getParameterCount() > 0) {
        String parses = type(method.getParameterTypes()[0]);
        if (!parses.isEmpty()) {
          String key = setter.substring(3, 4).toLowerCase(Locale.ROOT) + setter.substring(4);
          rows.merge(
              new Key(key, kind),
              new Row(parses, version, version),
              (before, now) ->
                  new Row(
                      // Of several setters RocketMQ takes whichever comes first.
                      before.until().equals(version) && !now.type().equals(before.type())
                          ? "text"
                          : now.type(),
                      before.since(),
                      Objects.requireNonNull(version)));
        }
      }
    }
  }

  /** Returns the parser that RocketMQ chooses; empty for a setter that it passes over. */
  private static String type(Class<?> parameter) {
    return KnownKeys.Type.ofParameter(parameter.getSimpleName())
        .map(type -> type.name().toLowerCase(Locale.ROOT))
        .orElse("");
  }
}
