package org.ordeal.faults.toxiproxy.link;

/**
 * Traffic of a proxy since it was created: evidence that a fault took.
 *
 * @param upstreamBytes bytes from the clients towards the upstream
 * @param downstreamBytes bytes from the upstream towards the clients
 */
public record ProxyStatistics(Bytes upstreamBytes, Bytes downstreamBytes) {

  /**
   * The outcome for the bytes of one direction.
   *
   * @param received bytes read from the source
   * @param sent bytes handed to the destination's socket
   * @param dropped bytes that a toxic, or the end of a connection, swallowed
   */
  public record Bytes(long received, long sent, long dropped) {
    /** Bytes that a toxic holds back at the moment. */
    public long held() {
      return Math.max(0, received - sent - dropped);
    }
  }
}
