package org.ordeal.cluster.systems;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.tools.ExecFileLoader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.model.failure.EnvironmentException;

/**
 * The lines of store, broker and controller in which a build of Apache RocketMQ differs from its
 * baseline, and their coverage: by JaCoCo on real clusters, and by the {@link ExecutedCode} of
 * simulated runs. Immutable.
 *
 * <p>Only the changed classes are instrumented, once, into a jar at the front of the class path.
 * With an agent, each start would instrument them again, and could not take them from the {@link
 * AotCache}. All methods throw {@link EnvironmentException} if a file cannot be read or written.
 */
public final class ChangedLines {
  /** Matches JAR!ENTRY: a fork may add packages to these jars, or rename the jars. */
  private static final Pattern COMPARED =
      Pattern.compile("(rocketmq-|.*!org/apache/rocketmq/)(store|broker|controller)\\b.*\\.class");

  /** Depth of the deepest recorded files in a result: AREA/nodes/NODE/FILE of conformance. */
  private static final int DEPTH = 4;

  private record ChangedClass(String name, Map<String, byte[]> files, Set<Integer> lines) {}

  private final ApacheSystem release;
  private final List<ChangedClass> classes = new ArrayList<>();

  private ChangedLines(ApacheSystem release, ApacheSystem baseline) {
    this.release = release;
    Map<String, Map<String, byte[]>> old = classes(baseline);
    for (var type : classes(release).entrySet()) {
      Collection<byte[]> before = old.getOrDefault(type.getKey(), Map.of()).values();
      Collection<byte[]> after = type.getValue().values();
      if (!Arrays.deepEquals(before.toArray(), after.toArray())) {
        Set<Integer> lines = LineDiff.changed(before, after);
        classes.add(new ChangedClass(type.getKey(), type.getValue(), lines));
      }
    }
  }

  /** Compares two builds; empty unless both are builds of Apache RocketMQ. */
  public static Optional<ChangedLines> of(SystemUnderTest release, SystemUnderTest baseline) {
    return release instanceof ApacheSystem now && baseline instanceof ApacheSystem old
        ? Optional.of(new ChangedLines(now, old))
        : Optional.empty();
  }

  /** Returns the class files by outermost class and file name. The first on the class path wins. */
  private static Map<String, Map<String, byte[]>> classes(ApacheSystem build) {
    Map<String, Map<String, byte[]>> classes = new TreeMap<>();
    for (Path jar : build.jars()) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        for (ZipEntry entry : Collections.list(zip.entries())) {
          if (COMPARED.matcher(jar.getFileName() + "!" + entry).matches()) {
            classes
                .computeIfAbsent(LineCoverage.outermost(entry.getName()), _ -> new TreeMap<>())
                .putIfAbsent(entry.getName(), zip.getInputStream(entry).readAllBytes());
          }
        }
      } catch (IOException e) {
        throw new EnvironmentException("Cannot read the classes of %s: %s.".formatted(jar, e), e);
      }
    }
    return classes;
  }

  /** Returns the build that has these lines. */
  public SystemUnderTest build() {
    return release;
  }

  /** Returns the internal names of the classes that a simulated run must watch. */
  public Set<String> classNames() {
    return classes.stream()
        .flatMap(type -> type.files.keySet().stream())
        .map(file -> file.replaceFirst("\\.class$", ""))
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the build with servers that record their coverage. It keeps its name and digest.
   *
   * @param cache a directory for the instrumented classes
   */
  public SystemUnderTest instrumented(Path cache) {
    Instrumenter instrumenter = new Instrumenter(ChangedLines::callRecorder);
    Map<String, byte[]> files = new TreeMap<>();
    classes.forEach(type -> files.putAll(type.files));
    try {
      for (var file : files.entrySet()) {
        file.setValue(instrumenter.instrument(file.getValue(), file.getKey()));
      }
      files.putAll(ClassJar.forJava8(CoverageRecorder.class.getName()));
      var jacoco = Instrumenter.class.getProtectionDomain().getCodeSource().getLocation();
      List<Path> jars = new ArrayList<>(release.jars());
      jars.addAll(0, List.of(ClassJar.cached(cache, files), Path.of(jacoco.toURI())));
      return new ApacheSystem(release.name(), release.digest(), jars, release.homeFiles(), null);
    } catch (IOException | URISyntaxException e) {
      throw new EnvironmentException("Cannot instrument %s: %s.".formatted(release.name(), e), e);
    }
  }

  /** Emits a call of {@link CoverageRecorder#probes}, and returns the stack size that it needs. */
  private static int callRecorder(long id, String name, int probes, MethodVisitor code) {
    List.<Object>of(id, name, probes).forEach(code::visitLdcInsn);
    String owner = Type.getInternalName(CoverageRecorder.class);
    code.visitMethodInsn(Opcodes.INVOKESTATIC, owner, "probes", "(JLjava/lang/String;I)[Z", false);
    return 4;
  }

  /**
   * Returns the coverage that the servers of some results have recorded. JaCoCo knows a class by a
   * checksum, so records of another version of the class do not count.
   *
   * @param results directories of runs, explorations and conformance tests
   */
  public LineCoverage coverage(Collection<Path> results) {
    ExecFileLoader records = new ExecFileLoader();
    Map<String, List<Integer>> missed = new TreeMap<>();
    Set<CodePlace> simulated = new HashSet<>();
    int unrecorded = 0;
    int executed = 0;
    try {
      for (Path result : results) {
        Optional<Set<CodePlace>> passed = ExecutedCode.of(result);
        passed.ifPresent(simulated::addAll);
        unrecorded += passed.isPresent() || load(result, records) ? 0 : 1;
      }
      for (ChangedClass type : classes) {
        List<IClassCoverage> parts = new ArrayList<>();
        for (byte[] file : type.files.values()) {
          new Analyzer(records.getExecutionDataStore(), parts::add).analyzeClass(file, type.name);
        }
        for (int line : type.lines) {
          var states = parts.stream().map(part -> part.getLine(line).getStatus()).toList();
          if (states.contains(ICounter.FULLY_COVERED) || states.contains(ICounter.PARTLY_COVERED)) {
            executed++;
          } else if (states.contains(ICounter.NOT_COVERED) || line == 0) { // else generated code
            missed.computeIfAbsent(type.name, _ -> new ArrayList<>()).add(line);
          }
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new EnvironmentException("Cannot read the recorded coverage: %s.".formatted(e), e);
    }
    return new LineCoverage(executed, missed, classes.isEmpty() ? 0 : unrecorded).after(simulated);
  }

  private static boolean load(Path result, ExecFileLoader records) throws IOException {
    try (Stream<Path> all = Files.walk(result, DEPTH)) {
      List<Path> files = all.filter(file -> file.toString().endsWith(".exec")).toList();
      for (Path file : files) {
        try {
          records.load(file.toFile());
        } catch (IOException torn) {
          // The server was killed during a write. The earlier records have been loaded.
        }
      }
      return !files.isEmpty();
    }
  }
}
