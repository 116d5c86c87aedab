package org.ordeal.cli.live;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine;

/** The data that an earlier {@code cluster up} has left in its directory. */
class ClusterDataTest {

  @Test
  void shouldServeAnotherVersionButNoOtherBrokerOrTopology(@TempDir Path directory)
      throws IOException {
    ClusterDirectory place =
        CommandLine.populateCommand(new ClusterDirectory(), "--store=" + directory);
    place.claim("reference", Topology.SINGLE); // It leaves no data.
    place.claim("rocketmq:5.1.0", Topology.DLEDGER);
    Files.createDirectory(directory.resolve("cluster/nodes"));
    place.claim("rocketmq:5.5.0", Topology.DLEDGER);

    assertThatThrownBy(() -> place.claim("reference", Topology.DLEDGER))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("has the data of a dledger cluster of RocketMQ");
    assertThatThrownBy(() -> place.claim("rocketmq:5.5.0", Topology.CONTROLLER))
        .isInstanceOf(UsageException.class);
  }
}
