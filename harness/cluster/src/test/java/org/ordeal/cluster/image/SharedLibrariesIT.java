package org.ordeal.cluster.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Native code inside jars needs libraries that no Java runtime brings along. */
class SharedLibrariesIT {
  private static final Path SHELL = Path.of("/bin/bash");

  @TempDir Path directory;

  @Test
  void shouldFindWhatNativeCodeInAJarNeeds() throws IOException {
    Path jar = jar("META-INF/native/libshell.so.1", Files.readAllBytes(SHELL));

    assertThat(SharedLibraries.neededByJars(List.of(directory, jar), directory))
        .isNotEmpty()
        .isEqualTo(SharedLibraries.neededBy(List.of(SHELL)));
    assertThat(directory.toFile().list()).containsExactly("native.jar");
  }

  @Test
  void shouldPassOverCodeForOtherProcessorsAndFilesThatAreNoCode() throws IOException {
    byte[] foreign = Files.readAllBytes(SHELL);
    foreign[18] = 22; // s390
    for (byte[] content : List.of(foreign, new byte[0])) {
      assertThat(SharedLibraries.neededByJars(List.of(jar("libother.so", content)), directory))
          .isEmpty();
    }
  }

  /** The harness's image is made before anybody names the system that is to run in it. */
  @Test
  void shouldKnowTheLibrariesOfRocksDbWithoutItsJar() throws IOException {
    assertThat(SharedLibraries.commonlyNeeded())
        .extracting(library -> String.valueOf(library.getFileName()))
        .contains("libstdc++.so.6", "libgcc_s.so.1");
  }

  @Test
  void shouldPlaceALibraryOfAnyFolderBesideTheCLibraryToo() throws IOException {
    Path library = Path.of("/opt/tools/lib/libown.so.1");
    Path libc =
        SharedLibraries.neededBy(List.of(Path.of("/bin/sh"))).stream()
            .filter(file -> file.endsWith("libc.so.6"))
            .findFirst()
            .orElseThrow();

    assertThat(SharedLibraries.placed(List.of(library, libc)))
        .containsOnlyKeys(library, libc, libc.resolveSibling("libown.so.1"));
  }

  private Path jar(String entry, byte[] content) throws IOException {
    Path jar = directory.resolve("native.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry(entry));
      zip.write(content);
    }
    return jar;
  }
}
