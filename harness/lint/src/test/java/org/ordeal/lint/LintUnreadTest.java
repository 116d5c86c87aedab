package org.ordeal.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lint names what it cannot read, and asks for the rendered file. */
class LintUnreadTest extends ComposeFolder {

  private static final String PODS =
      """
      kind: StatefulSet
      metadata: {name: b}
      spec:
        replicas: %s
        template:
          spec:
            containers:
              - name: broker
                image: apache/rocketmq:5.3.2
                command: [sh, mqbroker, -c, /etc/broker.conf, -n, "${NAMESERVERS}"]
      """;

  @Test
  void shouldSayNothingOfFilesThatItReadsInFull() throws IOException {
    write("compose.yaml", COMPOSE.replace("./conf", "${PWD}/conf").replace("#b", "# ${OLD}"));
    write("pods.yaml", PODS.formatted("0"));
    assertThat(report().unread()).isEmpty();

    write("other.yaml", "{{- if .Values.redis }}\nkind: Service\n");
    assertThat(report().unread()).singleElement().asString().contains("no server", "other.yaml");
  }

  @ParameterizedTest
  @CsvSource({"slave.cfg", "slave", "broker.conf.bak"})
  void shouldNameAFileWithKeysOfABrokerWhateverItsEnding(String name) throws IOException {
    write("compose.yaml", COMPOSE);
    write(name, "color=red\n# brokerId=1\n");
    assertThat(report().unread()).singleElement().asString().contains(name, "no server");

    write(name, "brokerName=a\nbrokerId=1\n");
    assertThat(report().unread()).singleElement().asString().contains(name, "left out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5.3.2       | ${VERSION}                | docker compose config",
        "'#b'        | env_file: broker.env      | docker compose config",
        "'#ns'       | extends: {service: base}  | docker compose config",
        "sh mqbroker | sh /tune.sh && sh mqbroker | from a running container",
        "sh mqbroker -c /etc/broker.conf | sh -c 'sed -i s/SYNC/ASYNC/ /etc/broker.conf; sh mqbroker -c /etc/broker.conf' | from a running container",
      })
  void shouldNameWhatAComposeFileLeavesOpen(String valid, String open, String advice)
      throws IOException {
    write("compose.yaml", COMPOSE.replace(valid, open));

    assertAsksFor(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pods.yaml             | '{{- if .Values.broker }}\nkind: StatefulSet' | the file is a template",
        "broker-b.conf.j2      | brokerName={{ name }}                         | broker-b.conf.j2 cannot be read",
        "rmq-proxy.json        | '{\"port\": {{ port }} }'                     | rmq-proxy.json cannot be read",
        "compose.override.yaml | 'services:\n  broker:\n    user: root'        | docker compose config",
        "kustomization.yaml    | 'patches:\n  - path: more.yaml'               | kubectl kustomize",
        "conf/broker.conf      | 'brokerName=a\nnamesrvAddr=${SERVERS}'        | placeholders for namesrvAddr",
      })
  void shouldNameAFileThatItCannotRead(String name, String text, String advice) throws IOException {
    write(name, text);

    assertAsksFor(advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{{ .Values.replicas }}", "${REPLICAS}"})
  void shouldNameATemplateThatHappensToBeYaml(String replicas) throws IOException {
    Files.delete(directory.resolve("compose.yaml"));
    write("pods.yaml", PODS.formatted(replicas));

    assertAsksFor("pods.yaml is not complete as it is written: give the rendered file.");
  }

  @Test
  void shouldAskForTheRenderedFileWhereAFolderHasOnlyTemplates() throws IOException {
    Path templates = Files.createDirectory(directory.resolve("templates"));
    write("templates/broker.conf.j2", "brokerName={{ name }}");

    assertThatThrownBy(() -> new Lint("").check(List.of(templates)))
        .hasMessageContaining("give the rendered file");
  }

  private void assertAsksFor(String advice) {
    assertThat(report().unread()).anyMatch(message -> message.contains(advice));
    assertThat(report().cluster().orElseThrow()).contains(advice);
    assertThat(deployment().assumptions()).anyMatch(message -> message.contains(advice));
  }
}
