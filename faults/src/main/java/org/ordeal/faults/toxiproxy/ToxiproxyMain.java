package org.ordeal.faults.toxiproxy;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/**
 * Serves Toxiproxy's API on every address until the process is ended, as {@code toxiproxy-server
 * -host=0.0.0.0} does. Only for a container in a network of its own: whoever reaches the port
 * commands the proxies.
 */
public final class ToxiproxyMain {

  /** Port of the API, as of the Go server. */
  public static final int PORT = 8474;

  private ToxiproxyMain() {}

  /** Takes no arguments. */
  public static void main(String[] args) throws IOException, InterruptedException {
    try (EmbeddedToxiproxy server = EmbeddedToxiproxy.startUnrestricted("0.0.0.0", PORT)) {
      System.out.println("Toxiproxy's API listens at " + server.address());
      new CountDownLatch(1).await();
    }
  }
}
