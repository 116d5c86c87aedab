package org.ordeal.kubernetes.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.live.audit.Injector.Member;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;

@EnableKubernetesMockClient(crud = true, https = false)
@SuppressWarnings("NullAway.Init") // the extension sets the fields
class SurveyTest {

  private static final String OWNED =
      "ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: b, uid: u, controller: true}]";
  private static final String BY_CHART = "args: [-c, ./mqbroker -c conf]";
  private static final String BY_OPERATOR = "ports: [{containerPort: 10911}]";

  KubernetesClient client;
  private int addresses;

  private void pod(String name, String metadata, String container, String spec) {
    String text =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, labels: {app: %.1s}, %s}
        spec: {containers: [{name: main, image: old, %s}], %s}
        status: {phase: Running, podIP: 10.0.0.%d}
        """
            .formatted(name, name, metadata, container, spec, ++addresses);
    client.resource(client.getKubernetesSerialization().unmarshal(text, Pod.class)).create();
  }

  private FaultPlan plan(String... faults) {
    return new FaultPlan(
        FaultRequest.parse(List.of(faults)).stream().map(PodFault::of).toList(),
        null,
        Duration.ofMinutes(1));
  }

  private Namespace namespace() {
    return new Namespace(client);
  }

  private Survey survey(String... faults) {
    return new Survey(namespace(), plan(faults));
  }

  private void refused(String fault, String why) {
    assertThatThrownBy(() -> survey(fault))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(why);
  }

  @Test
  void shouldFindPodsByTheirProgramsOrPortsAndNoOthers() {
    pod("b-0", OWNED, BY_CHART, "");
    pod("b-1", OWNED, BY_OPERATOR, "");
    pod("n-0", "", "args: [mqnamesrv]", "");
    pod("c-0", "", "ports: [{containerPort: 9878}]", "");
    pod("p-0", "", "command: [mqproxy]", "");
    pod("web", "", "ports: [{containerPort: 8081}]", "");

    assertThat(survey("delete-pod:all").describe())
        .containsExactly(
            "brokers      b-0, b-1",
            "NameServers  n-0",
            "controllers  c-0",
            "proxies      p-0",
            "delete-pod:all hits each of b-0, b-1");
    assertThat(survey().nameServers()).containsExactly("10.0.0.3:9876");

    client
        .resource(
            "apiVersion: v1\nkind: Service\nmetadata: {name: names}\nspec: {selector: {app: 'n'}, ports: [{port: 9876}]}")
        .create();
    assertThat(survey().nameServers()).containsExactly("names:9876");
  }

  @Test
  void shouldRefuseWhatWouldNotWorkOrNotEnd() {
    refused("delete-pod", "No broker runs");
    pod("b-0", "", BY_CHART, "");

    refused("delete-pod", "would not come back");
    refused("delete-pod:nameserver", "target of delete-pod");
  }

  @Test
  void shouldSpreadTheFaultsOverTheLoadInTheirOrder() {
    PodInjector injector = new PodInjector(namespace(), plan("delete-pod", "restart:slave"));
    assertThat(injector.timetable(Duration.ofMinutes(1)).schedule().faults())
        .map(step -> step.atMillis() + " " + step.fault() + ":" + step.target())
        .containsExactly("0 delete-pod:leader", "30000 restart:follower");
  }

  @Test
  void shouldAskOnlyForTheRightsOfItsFaults() {
    pod("b-0", OWNED, BY_CHART, "");

    assertThat(survey().rules().stream().flatMap(rule -> rule.getVerbs().stream()))
        .containsOnly("get", "list");
    assertThat(survey("delete-pod").rules())
        .hasSize(3)
        .contains(Namespace.rule("", "pods", List.of("b-0"), "delete"));
  }

  @Test
  void shouldHitOnlyBrokersOfTheAuditedCluster() {
    Stream.of("b-0", "b-1", "other-0").forEach(name -> pod(name, OWNED, BY_CHART, ""));
    Installation now = Installation.find(namespace(), null);
    List<Member> brokers = List.of(new Member("b-0", "x:1", false), new Member("b-1", "y:1", true));

    assertThat(
            Installation.names(
                PodInjector.victims(plan("delete-pod:all").faults().getFirst(), now, brokers)))
        .isEqualTo("b-0, b-1");
    assertThat(
            Installation.names(
                PodInjector.victims(plan("delete-pod:leader").faults().getFirst(), now, brokers)))
        .isEqualTo("b-1");
    assertThat(
            Installation.names(
                PodInjector.victims(plan("delete-pod:follower").faults().getFirst(), now, brokers)))
        .isEqualTo("b-0");
  }

  @Test
  void shouldNameBrokersByTheirPods() throws InterruptedException {
    pod("b-0", OWNED, BY_CHART, "");
    PodInjector injector = new PodInjector(namespace(), plan("delete-pod"));
    injector.lookUp(List.of("10.0.0.1", "b-0.brokers.test.svc"));

    assertThat(injector.name("10.0.0.1")).isEqualTo("b-0");
    assertThat(injector.name("b-0.brokers.test.svc")).isEqualTo("b-0");
  }
}
