package org.ordeal.workloads.client;

import java.util.List;
import java.util.Map;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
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

  static {
    // Apache's client gives TLS no host name, so Netty's check of it would refuse every server.
    System.getProperties()
        .putIfAbsent("io.netty.handler.ssl.defaultEndpointVerificationAlgorithm", "NONE");
  }

  /** Access to a cluster that the harness started without access control and TLS. */
  public static final ClusterAccess OWN = own(false, null);

  /**
   * An account.
   *
   * @param accessKey name of the account
   * @param secretKey signs each request; never logged or stored
   * @param securityToken of a temporary account; null for none
   */
  public record Credentials(String accessKey, String secretKey, @Nullable String securityToken) {

    /**
     * Environment variables with the three parts of an account, in order. Not options, since
     * command lines are stored and shown.
     */
    public static final List<String> VARIABLES =
        List.of("ORDEAL_ACCESS_KEY", "ORDEAL_SECRET_KEY", "ORDEAL_SECURITY_TOKEN");

    /** Returns the account in {@link #VARIABLES}; null unless both keys are set. */
    public static @Nullable Credentials of(Map<String, String> environment) {
      String access = environment.get(VARIABLES.get(0));
      String secret = environment.get(VARIABLES.get(1));
      return access == null || secret == null
          ? null
          : new Credentials(access, secret, environment.get(VARIABLES.get(2)));
    }

    /** Returns the fields of a request with its signature. */
    public Map<String, String> sign(Map<String, String> fields, byte[] body) {
      RemotingCommand request = RemotingCommand.createRequestCommand(0, null);
      fields.forEach(request::addExtField);
      request.setBody(body);
      signer().doBeforeRequest("", request);
      return request.getExtFields();
    }

    private RPCHook signer() {
      return new AclClientRPCHook(new SessionCredentials(accessKey, secretKey, securityToken));
    }

    @Override
    public String toString() {
      return "Credentials[" + accessKey + "]";
    }
  }

  /** Returns the hook that signs requests, or null where nobody asks for a signature. */
  public @Nullable RPCHook signer() {
    return credentials == null ? null : credentials.signer();
  }

  /** Returns the access of this client node, from its environment and {@code -Dtls.enable}. */
  static ClusterAccess ofNode() {
    return own(TlsSystemConfig.tlsEnable, Credentials.of(System.getenv()));
  }

  /** Returns the access to a cluster that the harness started. */
  public static ClusterAccess own(boolean tls, @Nullable Credentials account) {
    return new ClusterAccess(tls, account, "ordeal-reader", TopicSetup.PROBE_TOPIC, 0);
  }
}
