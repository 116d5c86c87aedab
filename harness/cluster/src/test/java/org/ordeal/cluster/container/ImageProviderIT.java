package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.cluster.image.ToyImages;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ImageProviderIT {
  private static final String NAME = "ordeal/system:of-a-test";

  @TempDir private Path directory;

  @Test
  void shouldRunTheJarsOfAnImage() throws IOException {
    assumeThat(Engine.unreachable()).as(Engine.unreachable().orElse("")).isEmpty();
    Engine engine = Engine.connect();
    List<String> said = new ArrayList<>();
    try {
      load(engine, Map.of("ROCKETMQ_HOME", "/opt/rocketmq"), "rocketmq-broker", "rocketmq-namesrv");

      assertThat(new ImageProvider(directory).resolve(NAME, said::add).name())
          .isEqualTo("image:" + NAME);

      load(engine, Map.of("ROCKETMQ_HOME", "/opt/rocketmq"), "rocketmq-broker");
      assertThatThrownBy(() -> new ImageProvider(directory).resolve(NAME, said::add))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("no namesrv jar");
      load(engine, Map.of(), "rocketmq-broker", "rocketmq-namesrv");
      assertThatThrownBy(() -> new ImageProvider(directory).resolve(NAME, said::add))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("sets no ROCKETMQ_HOME");
      load(engine, Map.of("ROCKETMQ_HOME", "/elsewhere"), "rocketmq-broker", "rocketmq-namesrv");
      assertThatThrownBy(() -> new ImageProvider(directory).resolve(NAME, said::add))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("has no /elsewhere/lib");
    } finally {
      engine.client().removeImageCmd(NAME).withForce(true).exec();
    }
    assertThat(engine.client().listContainersCmd().withShowAll(true).exec())
        .noneMatch(container -> NAME.equals(container.getImage()));
  }

  @Test
  void shouldSayWhichImageCannotBeHad() {
    assumeThat(Engine.unreachable()).as(Engine.unreachable().orElse("")).isEmpty();
    assertThatThrownBy(
            () -> new ImageProvider(directory).resolve("ordeal/absent:of-a-test", line -> {}))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("no image ordeal/absent:of-a-test and could not pull it");
    assertThatThrownBy(() -> new ImageProvider(directory).resolve("", line -> {}))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("image:<ref>");
  }

  private void load(Engine engine, Map<String, String> environment, String... jars)
      throws IOException {
    Map<String, String> files = new HashMap<>();
    for (String jar : jars) {
      files.put("/opt/rocketmq/lib/" + jar + "-1.jar", jar);
    }
    ContainerImage image = ToyImages.of(NAME, directory.resolve("cache"), files);
    image.content().setEnvironment(environment);
    image.load(engine.client());
  }
}
