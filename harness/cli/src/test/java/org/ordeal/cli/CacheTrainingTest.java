package org.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CacheTrainingTest {

  /** The launcher ignores a training that fails, so nothing else would tell. */
  @Test
  void shouldRunToItsEndWithoutABroker(@TempDir Path directory) {
    assertThatNoException().isThrownBy(() -> CacheTraining.status(directory));
    assertThatNoException().isThrownBy(() -> CacheTraining.train(directory));
  }

  @Test
  void shouldCopyPicocliInAFormatThatTheCacheTakesAndTheVerifierAccepts(@TempDir Path directory)
      throws Exception {
    Path jar =
        Path.of(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path copy = directory.resolve("copy.jar");
    CacheableJar.main(new String[] {jar.toString(), copy.toString()});

    ClassFile format = ClassFile.of();
    try (JarFile classes = new JarFile(copy.toFile())) {
      assertThat(classes.getEntry("picocli/CommandLine.class")).isNotNull();
      for (JarEntry entry : Collections.list(classes.entries())) {
        ClassModel type = format.parse(classes.getInputStream(entry).readAllBytes());
        assertThat(type.majorVersion()).isEqualTo(ClassFile.JAVA_7_VERSION);
        assertThat(format.verify(type)).as(entry.getName()).isEmpty();
      }
    }
  }
}
