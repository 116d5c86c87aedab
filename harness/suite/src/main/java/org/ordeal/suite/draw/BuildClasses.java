package org.ordeal.suite.draw;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.store.FileTree;

/** The class files of a broker, without its libraries. No code of them runs. Immutable. */
public final class BuildClasses {
  private static final List<String> PACKAGES =
      List.of("org/apache/rocketmq", "io/openmessaging/storage", "org/ordeal/broker");

  /** Generated messages, shaded libraries, and programs of a distribution that no trial starts. */
  private static final Pattern FOREIGN =
      Pattern.compile(".*/(logging|shaded|proxy|tools|container|example)/.*");

  private static final Pattern OF_WALKS =
      Pattern.compile(
          "<init>|truncateFiles|deleteExpiredFile|findConsumeQueue|(put|get|query)Message");

  private final Map<String, byte[]> files;

  BuildClasses(Map<String, byte[]> files) {
    this.files = new TreeMap<>(files);
  }

  /**
   * Reads the classes of a system. Of two with one name, the first on the class path counts.
   *
   * @throws ImpossibleException if it is neither a build of Apache RocketMQ nor the reference
   * @throws EnvironmentException if a jar cannot be read
   */
  public static BuildClasses of(SystemUnderTest system) {
    JavaBuild build =
        JavaBuild.of(system)
            .orElseThrow(
                () ->
                    new ImpossibleException(
                        "A search needs the simulation, which cannot run %s."
                            .formatted(system.name())));
    Map<String, byte[]> files = new HashMap<>();
    for (String entry : build.classPath()) {
      Path path = Path.of(entry);
      try (FileSystem jar = Files.isRegularFile(path) ? FileSystems.newFileSystem(path) : null) {
        read(jar == null ? path : jar.getPath("/"), files);
      } catch (IOException | UncheckedIOException unreadable) {
        throw new EnvironmentException(
            "Cannot read the classes of %s: %s.".formatted(entry, unreadable), unreadable);
      }
    }
    return new BuildClasses(files);
  }

  private static void read(Path root, Map<String, byte[]> files) throws IOException {
    for (Path folder : PACKAGES.stream().map(root::resolve).filter(Files::isDirectory).toList()) {
      for (Path file : FileTree.files(folder)) {
        String name = root.relativize(file).toString();
        if (name.endsWith(".class") && !FOREIGN.matcher(name).matches()) {
          files.putIfAbsent(name.replaceFirst("\\.class$", ""), Files.readAllBytes(file));
        }
      }
    }
  }

  /** Returns the internal names, such as {@code org/apache/rocketmq/store/CommitLog}, in order. */
  Set<String> names() {
    return files.keySet();
  }

  Optional<ClassModel> find(String name) {
    return Optional.ofNullable(files.get(name)).map(ClassFile.of()::parse);
  }

  /** Returns whether it has the store of Apache RocketMQ 5, which a walk can truncate. */
  public boolean canBeWalked() {
    return callsOfWalks().stream().anyMatch(method -> method.startsWith("truncateFiles("));
  }

  /** Returns whether a walk can drive both builds in the same way. */
  boolean canBeWalkedLike(BuildClasses other) {
    return canBeWalked() && callsOfWalks().equals(other.callsOfWalks());
  }

  private Set<String> callsOfWalks() {
    return Stream.of("DefaultMessageStore", "CommitLog")
        .flatMap(name -> find("org/apache/rocketmq/store/" + name).stream())
        .flatMap(type -> type.methods().stream())
        .filter(method -> OF_WALKS.matcher(method.methodName().stringValue()).matches())
        .map(method -> method.methodName().stringValue() + method.methodType().stringValue())
        .collect(Collectors.toSet());
  }

  boolean hasSame(String name, BuildClasses other) {
    return Arrays.equals(files.get(name), other.files.get(name));
  }

  /** Returns the instructions of a method, without labels and debugging data. */
  static List<Instruction> instructions(MethodModel method) {
    return method.code().stream()
        .flatMap(CodeModel::elementStream)
        .filter(Instruction.class::isInstance)
        .map(Instruction.class::cast)
        .toList();
  }
}
