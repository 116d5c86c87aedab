package org.ordeal.workloads.client;

import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.RPCHook;
import org.jspecify.annotations.Nullable;

/**
 * The way of a client into a cluster, and the names that it uses there beside those of its layout.
 * Immutable.
 *
 * @param tls whether connections are encrypted; certificates come from the Apache client's own
 *     settings, {@code -Dtls.config.file} and {@code -Dtls.client.*}
 * @param credentials account of a cluster with access control; null for none
 * @param readerGroup consumer group that reads name
 * @param probeTopic topic that probes are sent to
 * @param probeQueue number of the queue of that topic that no check looks at, in every group
 */
public record ClusterAccess(
    boolean tls,
    @Nullable Credentials credentials,
    String readerGroup,
    String probeTopic,
    int probeQueue) {

  /** Access to a cluster that the harness started: it has neither accounts nor certificates. */
  public static final ClusterAccess OWN =
      new ClusterAccess(false, null, "ordeal-reader", TopicSetup.PROBE_TOPIC, 0);

  /**
   * An account.
   *
   * @param accessKey name of the account
   * @param secretKey signs each request; never logged or stored
   * @param securityToken of a temporary account; null for none
   */
  public record Credentials(String accessKey, String secretKey, @Nullable String securityToken) {

    @Override
    public String toString() {
      return "Credentials[" + accessKey + "]";
    }
  }

  /** Returns the hook that signs requests, or null where nobody asks for a signature. */
  @Nullable RPCHook signer() {
    Credentials account = credentials;
    if (account == null) {
      return null;
    }
    return new AclClientRPCHook(
        new SessionCredentials(account.accessKey(), account.secretKey(), account.securityToken()));
  }
}
