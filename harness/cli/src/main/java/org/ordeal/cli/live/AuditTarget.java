package org.ordeal.cli.live;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.live.audit.AuditRequest.Breaker;
import org.ordeal.live.audit.AuditRequest.ClusterAddress;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say which cluster is audited, and how clients get into it. */
final class AuditTarget {

  private static final Pattern ADDRESS = Pattern.compile("\\[?[\\w.:-]+\\]?:\\d{1,5}");

  @Option(
      names = "--namesrv",
      paramLabel = "HOST:PORT",
      split = "[,;]",
      description = "NameServers of the cluster.")
  private List<String> nameServers = new ArrayList<>();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "Name of the cluster, if the NameServers know several.")
  private @Nullable String cluster;

  @Option(
      names = "--topic",
      paramLabel = "NAME",
      description = "An empty or new topic. Default: a new one, ordeal-audit-TIME.")
  private @Nullable String topic;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "Consumer group for reading. Default: ordeal-audit.")
  private @Nullable String group;

  @Option(
      names = "--tls",
      description =
          "Encrypt connections; certificates as for every Apache client (tls.config.file).")
  private boolean tls;

  @Option(
      names = "--recovery",
      paramLabel = "TIME",
      defaultValue = "5m",
      description =
          "Time limit for the cluster to be healthy again after the load. Default: ${DEFAULT-VALUE}.")
  private Duration recovery;

  @Mixin private StoreOption store;

  /**
   * Returns the request to audit this cluster.
   *
   * @throws UsageException where an address is invalid, or only one key of an account is given
   */
  AuditRequest request(
      List<String> command, Duration time, int rate, Breaker breaker, Requirement require) {
    nameServers.forEach(AuditTarget::checkAddress);
    var target = new ClusterAddress(nameServers, cluster, tls, credentials(System.getenv()));
    var load = new AuditLoad(topic, group, time, rate, recovery);
    return new AuditRequest(command, target, load, breaker, require, store.path());
  }

  private static void checkAddress(String address) {
    if (!ADDRESS.matcher(address).matches()) {
      throw new UsageException(
          "--namesrv takes HOST:PORT, such as rocketmq-namesrv:9876, not '%s'.".formatted(address));
    }
  }

  private static @Nullable Credentials credentials(Map<String, String> environment) {
    Credentials account = Credentials.of(environment);
    List<String> keys = Credentials.VARIABLES.subList(0, 2);
    if (account == null && keys.stream().anyMatch(environment::containsKey)) {
      throw new UsageException(
          "An account needs both %s in the environment.".formatted(String.join(" and ", keys)));
    }
    return account;
  }
}
