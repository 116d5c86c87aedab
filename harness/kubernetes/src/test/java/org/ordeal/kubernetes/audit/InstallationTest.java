package org.ordeal.kubernetes.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.model.failure.UsageException;

@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init") // the extension sets the fields
class InstallationTest {
  private static final String BY_CHART = "args: [-c, ./mqbroker -c conf]";
  private static final String BY_OPERATOR = "ports: [{containerPort: 10911}]";

  KubernetesClient client;
  private int addresses;

  private void pod(String name, String container) {
    String text =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, labels: {app: %.1s}}
        spec: {containers: [{name: main, image: old, %s}]}
        status: {phase: Running, podIP: 10.0.0.%d}
        """
            .formatted(name, name, container, ++addresses);
    client.resource(client.getKubernetesSerialization().unmarshal(text, Pod.class)).create();
  }

  private Namespace namespace() {
    return new Namespace(client);
  }

  private Installation found() {
    return Installation.require(namespace(), null);
  }

  @Test
  void shouldFindPodsByTheirProgramsOrPortsAndNoOthers() {
    pod("b-0", BY_CHART);
    pod("b-1", BY_OPERATOR);
    pod("n-0", "args: [mqnamesrv]");
    pod("c-0", "ports: [{containerPort: 9878}]");
    pod("p-0", "command: [mqproxy]");
    pod("web", "ports: [{containerPort: 8081}]");

    assertThat(found().describe())
        .containsExactly(
            "brokers      b-0, b-1", "NameServers  n-0", "controllers  c-0", "proxies      p-0");
    assertThat(found().nameServers()).containsExactly("10.0.0.3:9876");

    client
        .resource(
            "apiVersion: v1\nkind: Service\nmetadata: {name: names}\nspec: {selector: {app: 'n'}, ports: [{port: 9876}]}")
        .create();
    assertThat(found().nameServers()).containsExactly("names:9876");
  }

  @Test
  void shouldRefuseANamespaceWithoutBrokersOrNameServers() {
    assertThatThrownBy(this::found)
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("No broker runs");
    pod("b-0", BY_CHART);
    assertThatThrownBy(found()::nameServers).hasMessageContaining("--namesrv");
  }

  @Test
  void shouldAskOnlyForRightsToRead() {
    assertThat(PodNames.RIGHTS.stream().flatMap(rule -> rule.getVerbs().stream()))
        .containsOnly("get", "list");
  }

  @Test
  void shouldNameBrokersByTheirPods() throws InterruptedException {
    pod("b-0", BY_CHART);
    PodNames names = new PodNames(namespace(), null);
    names.lookUp(List.of("10.0.0.1", "b-0.brokers.test.svc"));

    assertThat(names.name("10.0.0.1")).isEqualTo("b-0");
    assertThat(names.name("b-0.brokers.test.svc")).isEqualTo("b-0");
  }
}
