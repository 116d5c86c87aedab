package org.ordeal.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Info;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.ordeal.history.text.StableJson;

class EngineLimitsTest {
  private static final String ORDINARY =
      "{\"OperatingSystem\":\"Debian GNU/Linux 12\",\"SecurityOptions\":[\"name=seccomp,profile=default\"]}";

  @Test
  void shouldTakeAnEngineThatRunsAsRootOnThisMachine() throws IOException {
    assertThat(EngineLimits.firstBlocking("", info(ORDINARY))).isEmpty();
    assertThat(EngineLimits.firstBlocking("unix:///run/docker.sock", info(ORDINARY))).isEmpty();
    assertThat(EngineLimits.firstBlocking("", info("{}"))).isEmpty();
  }

  @Test
  void shouldNameAnEngineThatIsElsewhere() throws IOException {
    assertThat(EngineLimits.firstBlocking("tcp://builder:2376", info(ORDINARY)))
        .get()
        .asString()
        .contains("DOCKER_HOST is tcp://builder:2376");
  }

  @Test
  void shouldNameARootlessEngine() throws IOException {
    assertThat(
            EngineLimits.firstBlocking(
                "", info("{\"SecurityOptions\":[\"name=seccomp\",\"name=rootless\"]}")))
        .get()
        .asString()
        .contains("is rootless");
  }

  @Test
  void shouldNameAnEngineInAVirtualMachine() throws IOException {
    assertThat(EngineLimits.firstBlocking("", info("{\"OperatingSystem\":\"Docker Desktop\"}")))
        .get()
        .asString()
        .contains("virtual machine (Docker Desktop)");
  }

  private static Info info(String json) throws IOException {
    return StableJson.mapper().build().readValue(json, Info.class);
  }

  @Test
  void shouldNotTakeAnotherEngineForTheOneThatWasAskedFor() {
    assertThat(Engine.elsewhere(null, "unix:///var/run/docker.sock")).isEmpty();
    assertThat(Engine.elsewhere("tcp://one:2375/", "tcp://one:2375")).isEmpty();
    assertThat(Engine.elsewhere("tcp://one:2375", "unix:///var/run/docker.sock"))
        .hasValueSatisfying(
            output -> assertThat(output).contains("DOCKER_HOST=tcp://one:2375", "docker.sock"));
  }
}
