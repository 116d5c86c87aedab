package org.ordeal.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.ordeal.launcher.PackedRelease;

/** Lays out the class path of a module as a binary release of RocketMQ. */
final class ModuleJars {
  private ModuleJars() {}

  /**
   * Replaces {@code lib/} of a folder. Ordeal takes the order of the class path from {@code
   * lib/classpath}, since a fork may hide a class of Apache's behind its own.
   *
   * @param jars in the order of the class path
   * @throws MojoFailureException if they hold no broker or no NameServer
   */
  static void gather(List<File> jars, Path folder) throws IOException, MojoFailureException {
    for (String part : new String[] {"broker", "namesrv"}) {
      if (jars.stream().noneMatch(jar -> jar.getName().contains(part))) {
        throw new MojoFailureException(
            "This module has no rocketmq-"
                + part
                + " among its jars. Activate the profile that has the plugin, add that dependency,"
                + " move the plugin to the module that packs your servers, or name the build, as in <system>dist:target/rocketmq</system>.");
      }
    }
    Path lib = folder.resolve("lib");
    PackedRelease.delete(lib);
    Files.createDirectories(lib);
    List<String> names = new ArrayList<>();
    for (File jar : jars) {
      // Two groups may have an artifact of one name.
      String name = (names.contains(jar.getName()) ? names.size() + "-" : "") + jar.getName();
      // With the same times, Ordeal's cache of the loaded classes stays valid.
      Files.copy(jar.toPath(), lib.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
      names.add(name);
    }
    Files.write(lib.resolve("classpath"), names);
  }
}
