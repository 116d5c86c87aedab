package org.ordeal.faults.toxiproxy.link;

/**
 * Bytes through a proxy since it was made.
 *
 * @param upstreamIn taken from the client
 * @param upstreamOut given to the server
 * @param downstreamIn taken from the server
 * @param downstreamOut given to the client
 */
public record LinkTraffic(
    long upstreamIn, long upstreamOut, long downstreamIn, long downstreamOut) {

  /** Bytes that went in and did not come out (yet), both ways together. */
  public long swallowed() {
    return Math.max(0, upstreamIn - upstreamOut) + Math.max(0, downstreamIn - downstreamOut);
  }
}
