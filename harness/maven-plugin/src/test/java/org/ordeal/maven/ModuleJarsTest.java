package org.ordeal.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleJarsTest {
  @TempDir Path repository;
  @TempDir Path build;

  private List<File> jars(String... names) throws IOException {
    List<File> jars = new ArrayList<>();
    for (String name : names) {
      Path jar = repository.resolve(name);
      Files.createDirectories(jar.getParent());
      jars.add(Files.writeString(jar, name).toFile());
    }
    return jars;
  }

  @Test
  void shouldKeepTheOrderAndEveryJarButNoneOfAnEarlierBuild() throws Exception {
    ModuleJars.gather(jars("broker-1.jar", "namesrv.jar"), build);

    ModuleJars.gather(
        jars("shop.jar", "broker-2.jar", "namesrv.jar", "a/api.jar", "b/api.jar"), build);

    Path lib = build.resolve("lib");
    assertThat(Files.readAllLines(lib.resolve("classpath")))
        .map(name -> Files.readString(lib.resolve(name)))
        .containsExactly("shop.jar", "broker-2.jar", "namesrv.jar", "a/api.jar", "b/api.jar");
    assertThat(lib.resolve("broker-1.jar")).doesNotExist();
  }

  @Test
  void shouldSayWhichServerIsMissing() {
    assertThatThrownBy(() -> ModuleJars.gather(jars("rocketmq-broker.jar"), build))
        .hasMessageContainingAll("rocketmq-namesrv", "<system>");
  }
}
