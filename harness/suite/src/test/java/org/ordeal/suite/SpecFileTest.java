package org.ordeal.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;
import tools.jackson.databind.JsonNode;

/** The file of a run agrees with its type and with its published schema. */
class SpecFileTest {
  private static final Path DOCS =
      Path.of(System.getProperty("ordeal.home"), "docs").toAbsolutePath().normalize();
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(
              SpecificationVersion.DRAFT_2020_12,
              registry ->
                  registry.schemas(uri -> contentOf(Path.of(URI.create(uri)).toFile(), UTF_8)))
          .getSchema(
              SchemaLocation.of(DOCS.resolve("schemas/spec.schema.json").toUri().toString()));

  @TempDir private Path directory;
  private final Random random = new Random(62);

  @SafeVarargs
  private <T> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private <T> @Nullable T maybe(T value) {
    return random.nextBoolean() ? value : null;
  }

  private RunSpec generate() {
    String workload = any("application", "durability", "log");
    RunSpec spec =
        new RunSpec(
            any("rocketmq:5.5.1", "rocketmq:5.1.0"),
            new Servers(
                any(Topology.DLEDGER, Topology.CONTROLLER, Topology.SYNC_MASTER),
                any(Flush.values()),
                maybe(3),
                any(1, 2),
                any(1, 3),
                0,
                "process",
                any(Map.of(), Map.of("maxMessageSize", "65536")),
                Map.of(),
                false,
                0),
            new LoadSpec(
                workload,
                Duration.ofMillis(random.nextInt(40_000, 90_000)),
                maybe(random.nextInt(1, 500)),
                maybe(2),
                new LoadShape(
                    maybe(2),
                    maybe(3),
                    maybe(4096),
                    workload.equals("application") ? maybe(any("pop,timers", "-churn")) : null),
                random.nextBoolean(),
                null,
                null),
            new FaultSpec(
                FaultRequest.parse(
                    any(
                        List.of("mixed"),
                        List.of("kill:leader", "partition"),
                        List.of("throttle@share=0.25", "pause"))),
                null,
                Duration.ofMillis(random.nextInt(1_000, 99_000)),
                any(Pace.values()),
                List.of()),
            any(Requirement.values()),
            random.nextLong(1L << 48),
            null);
    return switch (random.nextInt(6)) {
      case 0 -> spec.withRounds(any(1, 3));
      case 1 -> spec.withSchedule(Testbed.plan(spec).schedule()).withSeed(any(1, 2));
      case 2 -> Timetable.join(Collections.nCopies(2, Testbed.plan(spec).schedule())).in(spec);
      case 3 ->
          spec.withFaults(
              FaultSpec.of(
                  ScheduleFile.builtIn("compound/kill-ahead"), Duration.ofSeconds(9), Pace.EAGER));
      case 4 -> spec.withFaults(List.of(), spec.load().time());
      default -> spec;
    };
  }

  private static List<Object> planned(RunSpec spec) {
    RunPlan plan = Testbed.plan(spec);
    return List.of(
        plan.program(),
        plan.spec(),
        plan.timetable(),
        plan.guarantee(),
        plan.ratePerSecond(),
        plan.needs(),
        Documents.text(plan.request()),
        SpecFile.digest(spec));
  }

  @Test
  void shouldGiveTheSamePlanAfterWritingAndReading() throws IOException {
    Path file = directory.resolve(SpecFile.NAME);
    Set<String> digests = new HashSet<>();
    for (int i = 0; i < 60; i++) {
      RunSpec spec = generate();
      SpecFile.write(file, spec);

      assertThat(planned(SpecFile.read(file))).isEqualTo(planned(spec));
      assertThat(SCHEMA.validate(Files.readString(file), InputFormat.JSON)).isEmpty();
      assertThat(digests.add(SpecFile.digest(spec))).isTrue();
    }
  }

  @Test
  void shouldHaveTheFieldsConstantsAndDefaultsOfTheType() throws IOException {
    compare(
        StableJson.mapper().build().readTree(SCHEMA.getSchemaNode().toString()),
        RunSpec.class,
        Documents.tree(SpecFile.defaults()));
  }

  private static void compare(JsonNode schema, Class<?> type, JsonNode value) {
    if (schema.has("default")) {
      assertThat(schema.get("default")).hasToString(value.toString());
    }
    if (type.isEnum()) {
      assertThat(schema.get("enum"))
          .containsExactlyInAnyOrderElementsOf(Documents.tree(type.getEnumConstants()));
    } else if (schema.has("properties")) {
      assertThat(schema.get("properties").size())
          .as(type.getName())
          .isEqualTo(
              type.getRecordComponents().length + (type == RunSpec.class ? 1 : 0)); // $schema
      for (RecordComponent part : type.getRecordComponents()) {
        String name = part.getName() + (part.getType() == Duration.class ? "Millis" : "");
        compare(schema.get("properties").required(name), part.getType(), value.path(name));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"cluster": {"nodez": 3}}           | cluster.nodez is unknown
          {"cluster": {"topology": "ring"}}   | cluster.topology is invalid
          {"cluster": {"flush": 1}}           | cluster.flush is invalid
          {"cluster": 3}                      | cluster must be one object
          {"load": {"timeMillis": "soon"}}    | is not a duration
          {"load": {"rate": 1.5}}             | load.rate must be a whole number
          {"load": {"shape": {"topics": 17}}} | give 1 to 16
          {"faults": {"requests": "kill"}}    | faults.requests must be a list
          {"faults": {"requests": [{}]}}      | fault is missing
          {"faults": {"schedule": {}}}        | faults.schedule
          []                                  | must be one object
          """)
  void shouldNameTheFileAndTheWrongField(String text, String message) throws IOException {
    Path file = Files.writeString(directory.resolve("mine.json"), text);

    assertThatThrownBy(() -> SpecFile.read(file))
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("mine.json", message);
    assertThat(SCHEMA.validate(text, InputFormat.JSON)).isNotEmpty();
  }

  @Test
  void shouldPlanTheExampleOfTheDocumentation() throws IOException {
    String text =
        Files.readString(DOCS.resolve("how-to/spec.md"))
            .replaceFirst("(?s).*?```json(.*?)```.*", "$1");

    assertThat(SCHEMA.validate(text, InputFormat.JSON)).isEmpty();
    assertThat(
            Testbed.plan(SpecFile.read(Files.writeString(directory.resolve("mine.json"), text)))
                .timetable()
                .rounds()
                .size())
        .isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"faults": {"requests": ["kill"]}, "faults": {}}    | Duplicate field
          {"faults": {"recoveryMillis": 9000000000000000000}} | at most 168 h
          {"cluster": {"properties": {"secretKey": hunter2}}} | mine.json:1
          {"faults": {"schedule": {"seed": null}}}            | schedule.seed must be a whole number
          {"load": {"rate": 99999999999}}                     | load.rate is invalid
          """)
  void shouldRefuseAMistakeWithoutPrintingASecret(String text, String message) throws IOException {
    Path file = Files.writeString(directory.resolve("mine.json"), text);

    assertThatThrownBy(() -> Testbed.plan(SpecFile.read(file)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void shouldUpgradeToABareVersion() {
    RunSpec spec =
        RunSpec.of("durability")
            .withSystem("rocketmq:5.5.0")
            .withFaults(FaultRequest.parse(List.of("upgrade@to=5.5.1")), Duration.ofSeconds(30));

    assertThat(Testbed.plan(spec).needs().upgradeTo()).contains("rocketmq:5.5.1");
  }
}
