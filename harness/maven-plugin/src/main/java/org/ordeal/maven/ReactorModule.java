package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/** A module of the user's build, and the jars that stand for its present sources. */
final class ReactorModule {

  /** The part that the running Maven has in a module's jars. */
  enum Stage {
    /** It has packaged the module. */
    PACKAGED,
    /** It builds the module, and has not packaged it yet. */
    PENDING,
    /** It does not build the module, as with {@code -pl}, or without a phase. */
    LEFT_OUT
  }

  /** {@code GROUP:ARTIFACT}. */
  final String id;

  final Stage stage;

  /** Empty if it is pending, or was left out and has no jar that is newer than its sources. */
  final List<JarContents> jars = new ArrayList<>();

  private final String jarName;
  private final Set<String> sourceClasses = new TreeSet<>();

  ReactorModule(MavenProject project, boolean built) throws IOException {
    id = project.getGroupId() + ":" + project.getArtifactId();
    jarName = project.getBuild().getFinalName() + ".jar";
    List<File> files = packaged(project);
    stage = !files.isEmpty() ? Stage.PACKAGED : built ? Stage.PENDING : Stage.LEFT_OUT;
    for (File jar : stage == Stage.LEFT_OUT ? packagedEarlier(project) : files) {
      jars.add(new JarContents(jar));
    }
    Path sources = Paths.get(project.getBuild().getSourceDirectory());
    for (Path file : below(sources)) {
      String name = sources.relativize(file).toString();
      if (name.endsWith(".java") && !name.endsWith("-info.java")) {
        sourceClasses.add(name.replaceFirst("\\.java$", ".class"));
      }
    }
  }

  /** Returns all modules of a build, also those that {@code -pl} leaves out. */
  static List<ReactorModule> all(MavenSession session) throws IOException {
    boolean hasPhase =
        session.getGoals().stream().anyMatch(goal -> !goal.contains(":") && !goal.equals("clean"));
    List<ReactorModule> modules = new ArrayList<>();
    for (MavenProject project : session.getAllProjects()) {
      modules.add(new ReactorModule(project, hasPhase && session.getProjects().contains(project)));
    }
    return modules;
  }

  private static List<File> packaged(MavenProject project) {
    List<Artifact> artifacts = new ArrayList<>(project.getAttachedArtifacts());
    artifacts.add(project.getArtifact());
    return artifacts.stream()
        .filter(artifact -> artifact != null && artifact.getFile() != null)
        .map(Artifact::getFile)
        .filter(ReactorModule::isMainCode)
        .collect(Collectors.toList());
  }

  private static boolean isMainCode(File file) {
    return file.isFile()
        && file.getName().endsWith(".jar")
        && !file.getName().matches(".*-(tests|sources|javadoc)\\.jar");
  }

  private static List<File> packagedEarlier(MavenProject project) throws IOException {
    List<Path> inputs = new ArrayList<>(below(project.getBasedir().toPath().resolve("src/main")));
    inputs.addAll(below(Paths.get(project.getBuild().getSourceDirectory())));
    long changed = inputs.stream().mapToLong(path -> path.toFile().lastModified()).max().orElse(0);
    String name = project.getBuild().getFinalName();
    return listed(new File(project.getBuild().getDirectory()))
        .filter(jar -> jar.getName().equals(name + ".jar") || jar.getName().startsWith(name + "-"))
        .filter(jar -> isMainCode(jar) && jar.lastModified() >= changed)
        .collect(Collectors.toList());
  }

  /** Returns the files of a folder, by name; none if it does not exist. */
  static Stream<File> listed(File folder) {
    File[] files = folder.listFiles();
    return files == null ? Stream.empty() : Stream.of(files).sorted();
  }

  /** Includes folders, since their time shows that a file was deleted. */
  private static List<Path> below(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return Collections.emptyList();
    }
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths.collect(Collectors.toList());
    }
  }

  /** Returns whether a jar comes from this module, or has a class that the module replaces. */
  boolean contributesTo(JarContents jar) {
    return jar.projects.contains(id)
        || (jar.projects.isEmpty() && jar.file.getName().equals(jarName))
        || !Collections.disjoint(jar.classes, sourceClasses);
  }
}
