package org.ordeal.runner.plan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.FileTree;

/**
 * Reads keys from the byte code of a build, none of which runs. RocketMQ calls the public setter of
 * each key in a property file ({@code MixAll.properties2Object}).
 */
record ConfigurationClasses(List<Path> classPath) {

  private static final List<String> OF_SERVERS =
      Stream.of(
              "common/BrokerConfig",
              "common/ControllerConfig",
              "common/JraftConfig",
              "common/namesrv/NamesrvConfig",
              "store/config/MessageStoreConfig",
              "remoting/netty/NettyServerConfig",
              "remoting/netty/NettyClientConfig",
              "auth/config/AuthConfig")
          .map("org/apache/rocketmq/"::concat)
          .toList();

  /** Methods that fill an object from the property file. */
  private static final List<String> FILLERS = List.of("properties2Object", "registerConfiguration");

  private interface RootReader {
    void read(Path root) throws IOException;
  }

  /** Returns the keys of brokers, NameServers and controllers. */
  Map<String, KnownKeys.Type> keysOfServers() {
    return keys(OF_SERVERS);
  }

  /**
   * Returns the keys of all configuration classes that some code fills from the file, such as those
   * of a store's plug-in. Reads every class, which takes a second or two.
   */
  Map<String, KnownKeys.Type> keysOfExtensions() {
    Set<String> filled = new HashSet<>();
    forEachRoot(
        root -> {
          for (Path file : FileTree.files(root)) {
            if (file.toString().endsWith(".class")) {
              addFilled(Files.readAllBytes(file), filled);
            }
          }
        });
    return keys(filled);
  }

  private static void addFilled(byte[] classFile, Set<String> filled) {
    String text = new String(classFile, StandardCharsets.ISO_8859_1);
    if (FILLERS.stream().anyMatch(text::contains)) {
      for (PoolEntry constant : ClassFile.of().parse(classFile).constantPool()) {
        if (constant instanceof ClassEntry type
            && type.asInternalName().matches("[^\\[]*(Config|Properties|Settings)")) {
          filled.add(type.asInternalName());
        }
      }
    }
  }

  private Map<String, KnownKeys.Type> keys(Collection<String> classNames) {
    Map<String, ClassModel> found = new HashMap<>();
    forEachRoot(
        root -> {
          for (String name : classNames) {
            Path file = root.resolve(name + ".class");
            if (!found.containsKey(name) && Files.isRegularFile(file)) {
              found.put(name, ClassFile.of().parse(file));
            }
          }
        });
    List<String> parents =
        found.values().stream()
            .flatMap(type -> type.superclass().stream())
            .map(ClassEntry::asInternalName)
            .filter(name -> !name.startsWith("java/") && !classNames.contains(name))
            .toList();
    Map<String, KnownKeys.Type> keys = new HashMap<>(parents.isEmpty() ? Map.of() : keys(parents));
    found.values().forEach(type -> type.methods().forEach(method -> addSetter(method, keys)));
    return keys;
  }

  private static void addSetter(MethodModel method, Map<String, KnownKeys.Type> keys) {
    String name = method.methodName().stringValue();
    if (name.matches("set.+")
        && method.flags().has(AccessFlag.PUBLIC)
        && method.methodTypeSymbol().parameterCount() == 1) {
      String key = Character.toLowerCase(name.charAt(3)) + name.substring(4);
      // If setters of one name have different types, some setter may parse any value.
      KnownKeys.Type.ofParameter(method.methodTypeSymbol().parameterType(0).displayName())
          .ifPresent(
              type ->
                  keys.merge(
                      key, type, (first, next) -> first == next ? first : KnownKeys.Type.TEXT));
    }
  }

  private void forEachRoot(RootReader reader) {
    for (Path entry : classPath.stream().filter(Files::exists).toList()) {
      try (FileSystem jar = Files.isRegularFile(entry) ? FileSystems.newFileSystem(entry) : null) {
        reader.read(jar == null ? entry : jar.getPath("/"));
      } catch (IOException | UncheckedIOException unreadable) {
        throw new EnvironmentException(
            "Cannot read the classes of %s: %s.".formatted(entry, unreadable), unreadable);
      }
    }
  }
}
