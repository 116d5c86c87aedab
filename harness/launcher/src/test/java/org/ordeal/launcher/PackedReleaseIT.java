package org.ordeal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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
      out.putNextEntry(new JarEntry(PackedRelease.ARCHIVE.substring(1)));
      Files.copy(parent.resolve("ordeal.tar.gz"), out);
    }
    return URI.create("jar:" + jar.toUri() + "!" + PackedRelease.ARCHIVE).toURL();
  }

  @Test
  void shouldUnpackOnceWithAProgramThatRuns() throws Exception {
    URL archive = jar("first", "a");
    Path home = PackedRelease.unpack(archive, null, directory.resolve("cache"));
    Path program = home.resolve("ordeal");
    assertThat(program).hasContent("a").isExecutable();

    Files.writeString(program, "b");

    assertThat(PackedRelease.unpack(archive, null, directory.resolve("cache"))).isEqualTo(home);
    assertThat(program).hasContent("b");
  }

  @Test
  void shouldUnpackAnotherBuildBesideTheFirst() throws Exception {
    Path cache = directory.resolve("cache");
    Path first = PackedRelease.unpack(jar("first", "a"), null, cache);
    Path second = PackedRelease.unpack(jar("second", "b"), null, cache);

    assertThat(first.resolve("ordeal")).hasContent("a");
    assertThat(second.resolve("ordeal")).hasContent("b");
  }

  @Test
  void shouldPutTheRuntimeIntoTheRelease() throws Exception {
    Path cache = directory.resolve("cache");
    URL archive = jar("release", "a");
    Path bare = PackedRelease.unpack(archive, null, cache);

    Path whole = PackedRelease.unpack(archive, jar("runtime", "java"), cache);

    assertThat(bare.resolve("runtime")).doesNotExist();
    assertThat(whole.resolve("runtime/ordeal")).hasContent("java");
  }

  @Test
  void shouldDeleteOnlyReleasesThatNobodyUses() throws Exception {
    Path cache = directory.resolve("cache");
    URL used = jar("used", "a");
    Path kept = PackedRelease.unpack(used, null, cache);
    Path unused = PackedRelease.unpack(jar("unused", "b"), null, cache);
    Path other = Files.createDirectory(cache.resolve("images"));
    for (Path folder : new Path[] {kept, unused, other}) {
      Files.setLastModifiedTime(folder, FileTime.fromMillis(0));
    }

    PackedRelease.unpack(used, null, cache);
    PackedRelease.unpack(jar("new", "c"), null, cache);

    assertThat(kept).exists();
    assertThat(other).exists();
    assertThat(unused).doesNotExist();
  }
}
