package org.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackedReleaseIT {

  @TempDir private Path directory;

  /** Returns the address of an archive with one program, in a jar as a build makes it. */
  private URL jar(String name, String program) throws Exception {
    Path parent = Files.createDirectories(directory.resolve(name));
    Path launcher = Files.createDirectory(parent.resolve("ordeal-1.0.0")).resolve("ordeal");
    assertThat(Files.writeString(launcher, program).toFile().setExecutable(true)).isTrue();
    Process tar =
        new ProcessBuilder("tar", "-czf", "ordeal.tar.gz", "ordeal-1.0.0")
            .directory(parent.toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    Path jar = parent.resolve("ordeal.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry(PackedRelease.RESOURCE.substring(1)));
      Files.copy(parent.resolve("ordeal.tar.gz"), out);
    }
    return URI.create("jar:" + jar.toUri() + "!" + PackedRelease.RESOURCE).toURL();
  }

  @Test
  void shouldUnpackOnceWithAProgramThatRuns() throws Exception {
    URL archive = jar("first", "a");
    Path home = PackedRelease.unpack(archive, directory.resolve("cache"));
    Path program = home.resolve("ordeal");
    assertThat(program).hasContent("a").isExecutable();

    Files.writeString(program, "b");

    assertThat(PackedRelease.unpack(archive, directory.resolve("cache"))).isEqualTo(home);
    assertThat(program).hasContent("b");
  }

  @Test
  void shouldUnpackAnotherBuildBesideTheFirst() throws Exception {
    Path cache = directory.resolve("cache");
    Path first = PackedRelease.unpack(jar("first", "a"), cache);
    Path second = PackedRelease.unpack(jar("second", "b"), cache);

    assertThat(first.resolve("ordeal")).hasContent("a");
    assertThat(second.resolve("ordeal")).hasContent("b");
  }
}
