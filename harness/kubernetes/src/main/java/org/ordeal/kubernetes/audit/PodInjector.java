package org.ordeal.kubernetes.audit;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.kubernetes.audit.Installation.PodRole;
import org.ordeal.kubernetes.audit.Installation.ServerPod;
import org.ordeal.kubernetes.audit.PodFault.PodAction;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.kubernetes.job.PodMain;
import org.ordeal.live.audit.Injector;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.plan.Timetable;

/**
 * Injects faults into pods, from the audit's own pod. None needs this process to end: Kubernetes
 * replaces pods and finishes a rollout, and a partition has its own timer. Thread-safe.
 */
public final class PodInjector implements Injector {

  private static final long LOOK_MILLIS = 250;
  private static final int LOOKS = 12;

  private final Namespace namespace;
  private final KubernetesClient client;
  private final FaultPlan plan;

  /** The pod that each host of a broker has led to. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  public PodInjector(Namespace namespace, FaultPlan plan) {
    this.namespace = namespace;
    this.client = namespace.client();
    this.plan = plan;
  }

  @Override
  public Timetable timetable(Duration load) {
    List<FaultRequest> faults = plan.faults().stream().map(PodFault::request).toList();
    return Timetable.spread(faults, plan.partition(), load);
  }

  @Override
  public String name(String host) {
    return names.getOrDefault(host, host);
  }

  @Override
  public void lookUp(List<String> hosts) throws InterruptedException {
    try {
      // A broker may answer before the kubelet has reported its pod.
      List<String> rest = new ArrayList<>(hosts);
      for (int tries = 0; tries < LOOKS && !rest.isEmpty(); tries++) {
        Thread.sleep(tries == 0 ? 0 : LOOK_MILLIS);
        Installation now = Installation.find(namespace, plan.selector());
        rest.forEach(host -> now.at(host).ifPresent(server -> names.put(host, server.name())));
        rest.removeIf(host -> now.at(host).isPresent());
      }
    } catch (KubernetesClientException unanswered) {
      // The audit goes on with the names that it has.
    }
  }

  @Override
  public void check(List<Member> brokers) {
    for (PodFault fault : plan.faults()) {
      for (Member broker : brokers) {
        if (fault.role() == PodRole.BROKER && !names.containsValue(broker.name())) {
          throw new UsageException(
              "%s is refused, since no pod of the namespace is the broker at %s."
                  .formatted(fault, broker.address()));
        } else if (fault.kind() == PodAction.DISK_LOSS && peers(broker.name(), brokers).isEmpty()) {
          throw new UsageException(
              "%s is refused, since %s has the only copy of its messages."
                  .formatted(fault, broker.name()));
        }
      }
      if (fault.target() == FaultTarget.FOLLOWER && brokers.stream().allMatch(Member::leads)) {
        throw new UsageException("%s hits nobody: every broker is a master.".formatted(fault));
      }
    }
  }

  @Override
  public void inject(Schedule.Entry step, List<Member> brokers, HitLog recorder)
      throws InterruptedException {
    PodFault fault = PodFault.of(new FaultRequest(step.fault(), step.target()));
    PodMain.awaitCommand(); // Whoever has killed the command wants no further fault.
    Installation now = Installation.find(namespace, plan.selector());
    List<ServerPod> victims = victims(fault, now, brokers);
    if (fault.kind().rolls()) {
      roll(fault, victims, recorder);
      return;
    }
    ActiveFault hit = begin(fault, fault.target(), victims, recorder);
    switch (fault.kind()) {
      case KILL -> kill(victims, hit);
      case PARTITION -> partition(victims.getFirst(), now, brokers, hit);
      case DISK_LOSS -> loseDisk(victims.getFirst(), hit);
      case DELETE_POD, ROLLING_RESTART, UPGRADE -> delete(victims, hit);
    }
    hit.end();
  }

  private static ActiveFault begin(
      PodFault fault, FaultTarget target, List<ServerPod> victims, HitLog recorder) {
    List<String> nodes = victims.stream().map(ServerPod::name).toList();
    return recorder.begin(fault.name(), fault.traits(), target, nodes);
  }

  /** Returns the other brokers of a broker's group. */
  private static List<Member> peers(String name, List<Member> brokers) {
    return brokers.stream()
        .filter(broker -> broker.name().equals(name))
        .flatMap(own -> brokers.stream().filter(one -> one.group().equals(own.group())))
        .filter(broker -> !broker.name().equals(name))
        .toList();
  }

  /** Chooses pods. Brokers of other clusters in the namespace are never among them. */
  static List<ServerPod> victims(PodFault fault, Installation now, List<Member> brokers) {
    FaultTarget target = fault.target();
    List<String> members =
        brokers.stream()
            .filter(
                broker -> target != (broker.leads() ? FaultTarget.FOLLOWER : FaultTarget.LEADER))
            .map(Member::name)
            .toList();
    List<ServerPod> servers =
        now.of(fault.role()).stream()
            .filter(server -> fault.role() != PodRole.BROKER || members.contains(server.name()))
            .toList();
    if (servers.isEmpty()) {
      throw new EnvironmentException("no such pod runs.");
    }
    return target.selectsAll()
        ? servers
        : List.of(servers.get(ThreadLocalRandom.current().nextInt(servers.size())));
  }

  /** Sends the requests of a fault as dry runs. */
  void rehearse(PodFault fault, List<ServerPod> servers) {
    boolean patches = fault.kind().rolls() && patches(servers);
    for (ServerPod server : servers) {
      if (fault.kind() == PodAction.KILL) {
        client.resource(killer(server)).dryRun().create();
      } else if (fault.kind() == PodAction.PARTITION) {
        cut(server, List.of(), "", true);
      } else if (patches) {
        patchTemplate(fault.kind(), server, true);
      } else {
        client.resource(server.pod()).dryRun().delete();
      }
    }
  }

  private void delete(List<ServerPod> victims, ActiveFault hit) throws InterruptedException {
    List<Pod> before = client.pods().list().getItems();
    for (ServerPod server : victims) {
      client.resource(server.pod()).delete();
      hit.saw(server.name(), "was deleted, with its own grace period");
    }
    for (ServerPod server : victims) {
      Pod next = await("a successor of " + server.name(), () -> successor(server, before));
      hit.saw(server.name(), replacedBy(next));
    }
  }

  /** Returns the pod that has taken the place of one that is gone, once it is ready. */
  private Optional<Pod> successor(ServerPod server, List<Pod> before) {
    List<String> known = before.stream().map(PodInjector::uid).toList();
    List<Pod> now = client.pods().list().getItems();
    return now.stream()
        .filter(_ -> now.stream().noneMatch(pod -> uid(pod).equals(uid(server.pod()))))
        .filter(pod -> !known.contains(uid(pod)) && Readiness.isPodReady(pod))
        .filter(pod -> Installation.ownerOf(pod).equals(server.owner()))
        .filter(
            pod ->
                server.statefulSet().isEmpty() || pod.getMetadata().getName().equals(server.name()))
        .findAny();
  }

  private static String replacedBy(Pod next) {
    return "was replaced by a pod that is ready at %s on %s"
        .formatted(next.getStatus().getPodIP(), next.getSpec().getNodeName());
  }

  private void loseDisk(ServerPod server, ActiveFault hit) throws InterruptedException {
    Map<String, String> claims = new HashMap<>();
    for (String claim : server.claims()) {
      claims.put(claim, uid(client.persistentVolumeClaims().withName(claim).require()));
      client.persistentVolumeClaims().withName(claim).delete();
    }
    delete(List.of(server), hit);
    claims.forEach(
        (claim, former) -> {
          if (uid(client.persistentVolumeClaims().withName(claim).require()).equals(former)) {
            throw new EnvironmentException("the claim %s is still there.".formatted(claim));
          }
          hit.saw(server.name(), "has a new claim in place of " + claim);
        });
  }

  private Pod killer(ServerPod server) {
    String id = String.valueOf(status(server.pod(), server).getContainerID());
    return namespace.manifest(
        "kill-pod",
        Pod.class,
        Map.of(
            "node", server.pod().getSpec().getNodeName(),
            "image", plan.toolsImage(),
            "container", id.substring(id.lastIndexOf('/') + 1)));
  }

  private void kill(List<ServerPod> victims, ActiveFault hit) throws InterruptedException {
    OwnerReference job =
        new OwnerReference(
            "batch/v1", null, null, "Job", System.getenv("POD_JOB"), System.getenv("POD_JOB_UID"));
    for (ServerPod server : victims) {
      Pod killer = killer(server);
      killer.getMetadata().setOwnerReferences(List.of(job));
      client.resource(killer).create();
    }
    for (ServerPod server : victims) {
      int restarts = status(server.pod(), server).getRestartCount();
      ContainerStatus again =
          await(
              "a new container in " + server.name(),
              () ->
                  Optional.ofNullable(client.resource(server.pod()).get())
                      .map(pod -> status(pod, server))
                      .filter(status -> status.getRestartCount() > restarts && status.getReady()));
      var end = again.getLastState().getTerminated();
      // After a second restart Kubernetes no longer tells how the first process ended.
      if (again.getRestartCount() == restarts + 1 && (end == null || end.getExitCode() != 137)) {
        throw new EnvironmentException(server.name() + " ended, but not by SIGKILL.");
      }
      hit.saw(server.name(), "was killed by SIGKILL, and its container was started again");
    }
  }

  /**
   * Cuts a pod off from the other pods of RocketMQ. Clients still reach it, so that a deposed
   * leader can be caught acknowledging; but a broker without peers is cut off from the audit too.
   */
  private void partition(ServerPod server, Installation now, List<Member> brokers, ActiveFault hit)
      throws InterruptedException {
    List<String> addresses = new ArrayList<>(now.addressesBeside(List.of(server)));
    List<Member> peers = server.role() == PodRole.BROKER ? peers(server.name(), brokers) : brokers;
    String peer = peers.isEmpty() ? now.nameServers().getFirst() : peers.getFirst().address();
    if (peers.isEmpty()) {
      addresses.add(System.getenv("POD_IP"));
    }
    String name = cut(server, addresses, peer.replaceFirst(":(\\d+)$", " $1"), false);
    var end =
        await(
            "the end of the partition of " + server.name(),
            () ->
                client
                    .resource(server.pod())
                    .require()
                    .getStatus()
                    .getEphemeralContainerStatuses()
                    .stream()
                    .filter(status -> status.getName().equals(name))
                    .flatMap(status -> Stream.ofNullable(status.getState().getTerminated()))
                    .findAny());
    if (end.getExitCode() != 0) {
      throw new EnvironmentException(
          "in %s, %s.".formatted(server.name(), String.valueOf(end.getMessage()).strip()));
    }
    hit.saw(
        server.name(),
        "reached %s before the partition, and neither at its beginning nor at its end"
            .formatted(peers.isEmpty() ? peer : peers.getFirst().name()));
  }

  /** Adds the ephemeral container of a partition, and returns its name. */
  private String cut(ServerPod server, List<String> addresses, String peer, boolean dryRun) {
    String name = Installation.PARTITION + "%.6s".formatted(UUID.randomUUID());
    EphemeralContainer container =
        namespace.manifest(
            "partition-container",
            EphemeralContainer.class,
            Map.of(
                "name", name,
                "image", plan.toolsImage(),
                "addresses", String.join(" ", addresses),
                "peer", peer,
                "seconds", String.valueOf(plan.partition().toSeconds())));
    client
        .resource(server.pod())
        .subresource("ephemeralcontainers")
        .patch(patch(dryRun), json(Map.of("ephemeralContainers", List.of(container))));
    return name;
  }

  /** Returns whether a pod's StatefulSet replaces it when patched, and no operator undoes that. */
  static boolean rollsByItself(Namespace namespace, ServerPod server) {
    return server
        .statefulSet()
        .map(name -> namespace.client().apps().statefulSets().withName(name).get())
        .filter(set -> Installation.ownerOf(set).isEmpty())
        .map(StatefulSet::getSpec)
        .map(spec -> spec.getUpdateStrategy())
        .filter(strategy -> "RollingUpdate".equals(strategy.getType()))
        .filter(
            strategy ->
                strategy.getRollingUpdate() == null
                    || Objects.requireNonNullElse(strategy.getRollingUpdate().getPartition(), 0)
                        == 0)
        .isPresent();
  }

  /**
   * Returns whether pods are rolled by a patch of their StatefulSets.
   *
   * @throws EnvironmentException where that would replace other pods too
   */
  private boolean patches(List<ServerPod> servers) {
    if (!servers.stream().allMatch(server -> rollsByItself(namespace, server))) {
      return false;
    }
    for (ServerPod server : servers) {
      String set = server.statefulSet().orElseThrow();
      int replicas = client.apps().statefulSets().withName(set).require().getSpec().getReplicas();
      if (servers.stream().filter(one -> one.owner().equals(server.owner())).count() < replicas) {
        throw new EnvironmentException(
            "A rollout of %s would also replace pods that do not run, or are not audited."
                .formatted(set));
      }
    }
    return true;
  }

  /** Replaces pods in turn: at the pace of their StatefulSet where it can, else by deletion. */
  private void roll(PodFault fault, List<ServerPod> victims, HitLog recorder)
      throws InterruptedException {
    boolean patches = patches(victims);
    List<ServerPod> rest = new ArrayList<>(victims);
    while (!rest.isEmpty()) {
      ServerPod last = rest.getLast();
      if (patches) {
        List<ServerPod> set =
            rest.stream().filter(one -> one.owner().equals(last.owner())).toList();
        rollOut(fault, set, recorder);
        rest.removeAll(set);
      } else {
        ActiveFault hit = begin(fault, FaultTarget.TOLD, List.of(last), recorder);
        delete(List.of(rest.removeLast()), hit);
        hit.end();
      }
    }
  }

  private void rollOut(PodFault fault, List<ServerPod> set, HitLog recorder)
      throws InterruptedException {
    List<Pod> before = client.pods().list().getItems();
    List<ServerPod> rest = new ArrayList<>(set);
    // A StatefulSet begins with the highest number, and goes on as soon as that pod is ready.
    rest.sort(
        Comparator.comparingInt((ServerPod one) -> one.name().length())
            .thenComparing(ServerPod::name));
    for (ServerPod server : rest.reversed()) {
      ActiveFault hit = begin(fault, FaultTarget.TOLD, List.of(server), recorder);
      if (server.equals(rest.getLast())) {
        patchTemplate(fault.kind(), server, false);
      }
      Pod next = await("a successor of " + server.name(), () -> successor(server, before));
      hit.saw(
          server.name(),
          replacedBy(next)
              + (fault.kind() == PodAction.UPGRADE ? ", with " + plan.upgradeImage() : ""));
      hit.end();
    }
  }

  private void patchTemplate(PodAction kind, ServerPod server, boolean dryRun) {
    ObjectNode template = JsonNodeFactory.instance.objectNode();
    if (kind == PodAction.UPGRADE) {
      ObjectNode container = template.withArray("/spec/containers").addObject();
      container.put("name", server.container().getName()).put("image", plan.upgradeImage());
    } else {
      ObjectNode annotations = template.withObject("/metadata/annotations");
      annotations.put("kubectl.kubernetes.io/restartedAt", Instant.now().toString());
    }
    client
        .apps()
        .statefulSets()
        .withName(server.statefulSet().orElseThrow())
        .patch(patch(dryRun), json(Map.of("template", template)));
  }

  private static PatchContext patch(boolean dryRun) {
    PatchContext context = PatchContext.of(PatchType.STRATEGIC_MERGE);
    context.setDryRun(dryRun ? List.of("All") : null);
    return context;
  }

  private String json(Map<String, ?> spec) {
    return client.getKubernetesSerialization().asJson(Map.of("spec", spec));
  }

  private static ContainerStatus status(Pod pod, ServerPod server) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(status -> status.getName().equals(server.container().getName()))
        .findAny()
        .orElseThrow(() -> new EnvironmentException(server.name() + " has not started."));
  }

  private static String uid(HasMetadata object) {
    return object.getMetadata().getUid();
  }

  private <T> T await(String what, Supplier<Optional<T>> probe) throws InterruptedException {
    String late = "Kubernetes did not show %s in time.".formatted(what);
    return RunClock.startingNow()
        .poll(plan.recovery().plus(plan.partition()), probe::get, Optional::isPresent)
        .orElseThrow(() -> new EnvironmentException(late));
  }
}
