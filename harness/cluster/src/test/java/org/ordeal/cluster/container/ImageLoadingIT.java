package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.cluster.image.ToyImages;

/** An engine keeps one image under a name, not one of every build. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ImageLoadingIT {
  private static final String NAME = "ordeal/replaced:of-a-test";

  @TempDir Path directory;

  private ContainerImage image(String content) throws IOException {
    return ToyImages.of(NAME, directory, Map.of("/nothing", content));
  }

  @Test
  void shouldRemoveWhatANewerImageReplacesUnlessAContainerNeedsIt() throws IOException {
    assumeThat(Engine.unreachable()).as(Engine.unreachable().orElse("")).isEmpty();
    DockerClient client = Engine.connect().client();

    ContainerImage first = image("first");
    ContainerImage second = image("second");
    String firstId = first.save(directory.resolve("first.tar"));
    String secondId = second.save(directory.resolve("second.tar"));
    String container = "";
    try {
      assertThat(first.load(client)).isTrue();
      assertThat(first.load(client)).isFalse();
      assertThat(second.load(client)).isTrue();
      assertThatThrownBy(() -> client.inspectImageCmd(firstId).exec())
          .isInstanceOf(NotFoundException.class);

      container = client.createContainerCmd(NAME).exec().getId();
      assertThat(image("third").load(client)).isTrue();
      assertThat(client.inspectImageCmd(secondId).exec().getId()).isEqualTo(secondId);
    } finally {
      if (!container.isEmpty()) {
        client.removeContainerCmd(container).withForce(true).exec();
        client.removeImageCmd(secondId).withForce(true).exec();
      }
      client.removeImageCmd(NAME).withForce(true).exec();
    }
  }
}
