package org.ordeal.cli.live;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.live.audit.AuditRequest;
import org.ordeal.model.failure.UsageException;
import org.ordeal.workloads.client.ClusterAccess.Credentials;
import picocli.CommandLine.Option;

/** The options that say which cluster is audited, and how clients get into it. */
final class AuditTarget {

  /** Environment variables of an account. Not options, since command lines are stored and shown. */
  static final String ACCESS_KEY = "ORDEAL_ACCESS_KEY";

  static final String SECRET_KEY = "ORDEAL_SECRET_KEY";
  static final String SECURITY_TOKEN = "ORDEAL_SECURITY_TOKEN";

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
  @Nullable String topic;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "Consumer group for reading. Default: ordeal-audit.")
  @Nullable String group;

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
          "Time limit for the cluster to be whole again after the load. Default: ${DEFAULT-VALUE}.")
  Duration recovery;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Where the run directory goes. Default: ${DEFAULT-VALUE}.")
  Path store;

  /**
   * Returns the cluster.
   *
   * @param environment variables of this process
   * @throws UsageException where an address is invalid, or only one key of an account is given
   */
  AuditRequest.Target target(Map<String, String> environment) {
    nameServers.forEach(address -> checkAddress("--namesrv", "rocketmq-namesrv:9876", address));
    return new AuditRequest.Target(nameServers, cluster, tls, credentials(environment));
  }

  static void checkAddress(String option, String example, String address) {
    if (!ADDRESS.matcher(address).matches()) {
      throw new UsageException(
          "%s takes HOST:PORT, such as %s, not '%s'.".formatted(option, example, address));
    }
  }

  private static @Nullable Credentials credentials(Map<String, String> environment) {
    String access = environment.get(ACCESS_KEY);
    String secret = environment.get(SECRET_KEY);
    if ((access == null) != (secret == null)) {
      throw new UsageException(
          "An account needs both %s and %s in the environment.".formatted(ACCESS_KEY, SECRET_KEY));
    }
    return access == null || secret == null
        ? null
        : new Credentials(access, secret, environment.get(SECURITY_TOKEN));
  }
}
