package org.ordeal.kubernetes.audit;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.live.audit.BrokerNames;

/** Names the brokers of an audit by their pods. Runs in the pod of the audit. */
public final class PodNames implements BrokerNames {

  private static final long LOOK_MILLIS = 250;
  private static final int LOOKS = 12;

  /** The rights that the lookup needs. */
  public static final List<PolicyRule> RIGHTS =
      List.of(Namespace.rule("", "pods", "get", "list"), Namespace.rule("", "services", "list"));

  private final Namespace namespace;
  private final @Nullable String selector;

  /** The pod that each host of a broker has led to. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  /** Looks among the pods of a label selector; null selects all. */
  public PodNames(Namespace namespace, @Nullable String selector) {
    this.namespace = namespace;
    this.selector = selector;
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
        Installation now = Installation.find(namespace, selector);
        rest.forEach(host -> now.at(host).ifPresent(server -> names.put(host, server.name())));
        rest.removeIf(host -> now.at(host).isPresent());
      }
    } catch (KubernetesClientException unanswered) {
      // The audit goes on with the names that it has.
    }
  }
}
