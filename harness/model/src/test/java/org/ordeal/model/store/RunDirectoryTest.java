package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.SampleRuns;
import tools.jackson.databind.JsonNode;

class RunDirectoryTest {

  @TempDir private Path directory;

  @Test
  void shouldStoreASpecificationWhole() throws IOException {
    Schedule schedule = new Schedule(7, 20_000, List.of());
    RunSpec spec =
        new RunSpec(
            "rocketmq:5.5.0",
            new Servers(
                Topology.SYNC_MASTER,
                Flush.ASYNC,
                2,
                2,
                1,
                0,
                "container",
                Map.of("a", "b"),
                Map.of(),
                false,
                0),
            new LoadSpec(
                "log",
                Duration.ofSeconds(20),
                300,
                2,
                new LoadShape(null, 2, 100, null),
                false,
                null,
                null),
            new FaultSpec(
                FaultRequest.parse(List.of("power-loss:all@keep=0.5", "kill")),
                schedule,
                Duration.ofSeconds(9)),
            Requirement.KEEPS,
            7,
            null);
    RunInfo info =
        SampleRuns.info(spec, new Guarantee(true, false, Set.of(1), "It keeps."), "log")
            .measured(900, 300);
    RunDirectory run = new RunDirectory(directory);

    run.write(info);

    assertThat(run.info()).isEqualTo(info);
    // Reports and scripts read these at the top level.
    JsonNode document = Documents.read(run.file("run.json"), JsonNode.class);
    assertThat(
            Stream.of(
                    "workload",
                    "system",
                    "topology",
                    "flush",
                    "runtime",
                    "seed",
                    "promise",
                    "startedAt")
                .map(name -> document.path(name).asString()))
        .containsExactly(
            "log",
            "rocketmq:5.5.0",
            "sync-master",
            "async",
            "container",
            "7",
            "It keeps.",
            "2026-12-01T00:00:00Z");
  }

  @Test
  void shouldRefuseADocumentThatDescribesNoRun() throws IOException {
    for (String text : List.of("{}", "[]", "{\"spec\": {}}", "{\"options\": {}}")) {
      Files.writeString(directory.resolve("run.json"), text);
      assertThatThrownBy(new RunDirectory(directory)::info)
          .isInstanceOf(UsageException.class)
          .hasMessageContainingAll("run.json", "is corrupt");
    }
  }
}
