package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoFailureException;
import org.ordeal.maven.ReactorModule.Stage;

/**
 * Checks that a distribution has the code that the reactor has built. It compares the files in the
 * jars, since jars are renamed, shaded, and packed again with other times.
 */
final class DistributionCheck {
  private final File folder;
  private final List<ReactorModule> modules;
  private final long buildStartMillis;
  private final List<JarContents> shipped = new ArrayList<>();

  DistributionCheck(File folder, List<ReactorModule> modules, long buildStartMillis)
      throws IOException {
    this.folder = folder;
    this.modules = modules;
    this.buildStartMillis = buildStartMillis;
    Iterator<File> files = ReactorModule.listed(new File(folder, "lib")).iterator();
    while (files.hasNext()) {
      File file = files.next();
      if (file.isFile() && file.getName().matches(".*\\.(jar|JAR)")) {
        shipped.add(new JarContents(file));
      }
    }
  }

  /** Throws for the first jar that is stale, or that cannot be compared. */
  void requireCurrent() throws MojoFailureException {
    if (!new File(folder, "lib").isDirectory()) {
      throw new MojoFailureException(
          "There is no distribution in "
              + folder
              + ". Activate the profile that assembles it, such as -Prelease-all in Apache RocketMQ.");
    }
    for (JarContents jar : shipped) {
      requireSameAsItsBuild(jar);
    }
    for (ReactorModule module : modules) {
      for (JarContents jar : shipped) {
        if (!module.jars.isEmpty()) {
          requireCodeOf(module, jar);
        } else if (module.contributesTo(jar)) {
          throw notPackaged(module, jar);
        }
      }
    }
  }

  private Stream<JarContents> built() {
    return modules.stream().flatMap(module -> module.jars.stream());
  }

  private boolean isBuilt(JarContents jar) {
    return built().anyMatch(own -> own.checksums.equals(jar.checksums));
  }

  private void requireSameAsItsBuild(JarContents jar) throws MojoFailureException {
    if (built().anyMatch(jar::isVersionOf) && !isBuilt(jar)) {
      throw stale(jar);
    }
  }

  /** Checks a jar that merges a module with others, or has a class that the module replaces. */
  private void requireCodeOf(ReactorModule module, JarContents jar) throws MojoFailureException {
    if (isShadedNow(module, jar)) {
      return;
    }
    List<String> shared =
        module.jars.stream()
            .flatMap(own -> own.classes.stream())
            .filter(jar.classes::contains)
            .collect(Collectors.toList());
    boolean relocated =
        shared.isEmpty()
            && jar.projects.contains(module.id)
            && module.jars.stream().anyMatch(own -> !own.classes.isEmpty());
    if (relocated && !isBuilt(jar)) {
      throw stale(jar);
    }
    for (String type : shared) {
      if (!isShipped(module, type)) {
        throw stale(jar);
      }
    }
  }

  /**
   * Returns whether the distribution has a module's version of a class. Another module's version
   * counts too, such as a shaded one, if this Maven has packaged both modules.
   */
  private boolean isShipped(ReactorModule module, String type) {
    List<ReactorModule> makers =
        module.stage == Stage.PACKAGED ? modules : Collections.singletonList(module);
    return makers.stream()
        .filter(maker -> maker.equals(module) || maker.stage == Stage.PACKAGED)
        .flatMap(maker -> maker.jars.stream())
        .anyMatch(own -> shipped.stream().anyMatch(jar -> own.agrees(jar, type)));
  }

  /** Shading rewrites classes. If its result is no artifact, only its time tells its origin. */
  private boolean isShadedNow(ReactorModule module, JarContents jar) {
    return module.stage == Stage.PACKAGED
        && jar.projects.size() > 1
        && jar.projects.contains(module.id)
        && jar.file.lastModified() >= buildStartMillis;
  }

  private MojoFailureException stale(JarContents jar) {
    boolean partial = modules.stream().anyMatch(module -> module.stage == Stage.LEFT_OUT);
    return new MojoFailureException(
        String.format(
            "lib/%s is not the jar that this reactor has built, so the gate would test other code than yours. Assemble %s again in the same command: add 'clean', and the profile that assembles it, such as -Prelease-all in Apache RocketMQ.%s",
            jar.file.getName(), folder, partial ? " Build all modules, or add -am to -pl." : ""));
  }

  private static MojoFailureException notPackaged(ReactorModule module, JarContents jar) {
    return new MojoFailureException(
        String.format(
            module.stage == Stage.PENDING
                ? "lib/%s is not the jar that this reactor has built: Maven has not packaged %s yet. Activate the profile that assembles the distribution, such as -Prelease-all in Apache RocketMQ, or make the plugin's module depend on that module."
                : "lib/%s is not the jar that this reactor has built: this command does not package %s, which has no jar that is newer than its sources. Run 'mvn clean verify' for all modules, or add -am to -pl.",
            jar.file.getName(),
            module.id));
  }
}
