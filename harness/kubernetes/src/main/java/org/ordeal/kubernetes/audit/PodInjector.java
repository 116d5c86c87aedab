package org.ordeal.kubernetes.audit;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.kubernetes.audit.Installation.PodRole;
import org.ordeal.kubernetes.audit.Installation.ServerPod;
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
 * replaces pods. Thread-safe.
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
    return Timetable.spread(faults, load);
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
        if (!names.containsValue(broker.name())) {
          throw new UsageException(
              "%s is refused, since no pod of the namespace is the broker at %s."
                  .formatted(fault, broker.address()));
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
    delete(fault, victims(fault, now, brokers), recorder);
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
        now.of(PodRole.BROKER).stream().filter(server -> members.contains(server.name())).toList();
    if (servers.isEmpty()) {
      throw new EnvironmentException("no such pod runs.");
    }
    return target == FaultTarget.ALL
        ? servers
        : List.of(servers.get(ThreadLocalRandom.current().nextInt(servers.size())));
  }

  private void delete(PodFault fault, List<ServerPod> victims, HitLog recorder)
      throws InterruptedException {
    List<String> nodes = victims.stream().map(ServerPod::name).toList();
    ActiveFault hit = recorder.begin(fault.name(), fault.traits(), fault.target(), nodes);
    List<Pod> before = client.pods().list().getItems();
    for (ServerPod server : victims) {
      client.resource(server.pod()).delete();
      hit.saw(server.name(), "was deleted, with its own grace period");
    }
    for (ServerPod server : victims) {
      Pod next = awaitSuccessor(server, before);
      hit.saw(server.name(), replacedBy(next));
    }
    hit.end();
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

  private static String uid(HasMetadata object) {
    return object.getMetadata().getUid();
  }

  private Pod awaitSuccessor(ServerPod server, List<Pod> before) throws InterruptedException {
    String late = "Kubernetes did not show a successor of %s in time.".formatted(server.name());
    return RunClock.startingNow()
        .poll(plan.recovery(), () -> successor(server, before), Optional::isPresent)
        .orElseThrow(() -> new EnvironmentException(late));
  }
}
