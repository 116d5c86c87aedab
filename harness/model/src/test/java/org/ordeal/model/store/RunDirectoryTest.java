package org.ordeal.model.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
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
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.SampleRuns;

class RunDirectoryTest {

  @TempDir private Path directory;

  @Test
  void shouldStoreASpecificationWhole() throws IOException {
    Schedule schedule = new Schedule(7, 20_000, List.of());
    RunSpec spec =
        new RunSpec(
            "rocketmq:5.5.0",
            new RunSpec.Cluster(
                Topology.SYNC_MASTER, Flush.ASYNC, 2, 2, 1, "container", Map.of("a", "b")),
            new RunSpec.Load("log", Duration.ofSeconds(20), 300, 2, new LoadShape(null, 2, 100)),
            new RunSpec.Faults(
                FaultRequest.parse(List.of("power-loss:all@keep=0.5", "kill")),
                schedule,
                Duration.ofSeconds(9)),
            Requirement.KEEPS,
            7);
    RunInfo info =
        SampleRuns.info(spec, new Promise(true, false, Set.of(1), "It keeps."), "log")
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
                .map(name -> document.path(name).asText()))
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
  void shouldConvertTheOptionsOfAnOlderRun() throws IOException {
    RunInfo info =
        older(
            "queue",
            """
        {"nodes": 2, "groups": 2, "nameservers": 1, "clients": 3, "rate": 200.0, "queues": 2,
         "faults": ["kill:leader"], "timeMillis": 5000, "recoveryMillis": 9000, "require": "none",
         "properties": {"a": "b"}, "promiseKeeps": false, "mayLoseTo": [0], "carriedPerSecond": 400}
        """);

    assertThat(info.spec())
        .isEqualTo(
            new RunSpec(
                "reference",
                new RunSpec.Cluster(
                    Topology.SYNC_MASTER, Flush.ASYNC, 2, 2, 1, "process", Map.of("a", "b")),
                new RunSpec.Load(
                    "queue", Duration.ofSeconds(5), 200, 3, new LoadShape(null, 2, null)),
                new RunSpec.Faults(
                    FaultRequest.parse(List.of("kill:leader")), null, Duration.ofSeconds(9)),
                Requirement.NONE,
                4));
    assertThat(info.criteria().promise()).isEqualTo(new Promise(false, true, Set.of(0), "It may."));
    assertThat(info.criteria().checks())
        .containsExactly("durability", "consumption", "availability");
    assertThat(info.setup().carriedPerSecond()).isEqualTo(400);
    assertThat(info.audit()).isNull();
  }

  @Test
  void shouldConvertAnOlderAudit() throws IOException {
    RunInfo info =
        older(
            "durability",
            """
        {"nameservers": ["a:9876"], "cluster": "c", "topic": "copy", "sentTopic": "t", "ledger": "/a",
         "brokers": {"g0": ["b0", "b1"]}, "fileReservedTime": 48, "checks": ["ledger"],
         "promiseKeeps": true}
        """);

    assertThat(info.audit())
        .isEqualTo(
            new AuditInfo(
                "c",
                List.of("a:9876"),
                "copy",
                "ordeal-audit",
                Map.of("g0", new AuditInfo.Group(List.of("b0", "b1"), 48)),
                null,
                new AuditInfo.Resumed("/a", "t")));
    assertThat(info.criteria().checks()).containsExactly("ledger");
  }

  @Test
  void shouldGuessNoChecksOfAnUnknownWorkload() throws IOException {
    assertThat(older("of-a-plug-in", "{\"promiseKeeps\": true}").criteria().checks()).isEmpty();
  }

  @Test
  void shouldGuessNoPromiseOfAnOlderRun() {
    assertThatThrownBy(() -> older("durability", "{}"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("promiseKeeps");
  }

  @Test
  void shouldRefuseADocumentThatDescribesNoRun() throws IOException {
    for (String text : List.of("{}", "[]", "{\"spec\": {}}")) {
      Files.writeString(directory.resolve("run.json"), text);
      assertThatThrownBy(new RunDirectory(directory)::info)
          .isInstanceOf(UsageException.class)
          .hasMessageContaining("run.json is corrupt");
    }
  }

  private RunInfo older(String workload, String options) throws IOException {
    Files.writeString(
        directory.resolve("run.json"),
        """
        {"command": ["ordeal"], "ordealVersion": "1", "javaVersion": "25", "workload": "%s",
         "system": "reference", "systemDigest": "aa", "topology": "sync-master", "flush": "async",
         "runtime": "process", "seed": 4, "promise": "It may.", "startedAt": "2026-12-01T00:00:00Z",
         "machine": {}, "options": %s}
        """
            .formatted(workload, options));
    return new RunDirectory(directory).info();
  }
}
